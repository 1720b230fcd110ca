// The holder's rounds of requests (docs/internals/safety-addresses.md): when to start the spare timer, whom to ask, and
// when the timers may be swapped. Pure.
#pragma once

#include "actors/address/plants.hpp"
#include "messages/address/lease.hpp"
#include "messages/types/time.hpp"

#include <map>
#include <optional>
#include <set>

namespace troupe::address {

struct requests {
  std::vector<node_name> to;
  lease_request what;
};

class renewal {
public:
  renewal(std::uint64_t first_round, planted_bugs bugs)
    : last_round_(first_round)
    , bugs_(bugs) {}

  void follow(const lease_record* lease, instant now); // nullptr: this node has no lease

  // The length of the spare timer to start now, if a round is due. The caller then calls timer_started() or fail().
  [[nodiscard]] std::optional<duration> begin(instant now);
  void timer_started(instant now);
  [[nodiscard]] std::optional<requests> to_send(instant now);
  // Returns whether this voter had been silent for a long time, as behind a partition.
  bool answered(const node_name& voter, const lease_answer& answer, instant now);

  [[nodiscard]] bool is_granted() const; // the timers may be swapped
  void swap_begun();                     // followed by swapped() or fail()
  void swapped();
  void fail(instant retry_at);
  void timer_replaced(instant now); // by one that no voter has granted

  [[nodiscard]] bool is_running(instant now) const; // the active timer, for the present lease id
  [[nodiscard]] bool uses_newest_terms(instant now) const { return is_running(now) && active_->terms == goal_->terms; }
  [[nodiscard]] std::optional<instant> runs_until() const {
    return active_ ? std::optional(active_->began + active_->terms.length) : std::nullopt;
  }
  [[nodiscard]] std::optional<instant> overdue_at() const; // half of the active timer has run
  [[nodiscard]] bool reaches_voters() const { return goal_ && !tests_; }
  // `can_begin`: no call of the host is in progress. Otherwise its end is the next event.
  [[nodiscard]] std::optional<instant> next_deadline(bool can_begin) const;

private:
  struct goal {
    log_index lease;
    lease_terms terms;
    bool expired = false;
    bool operator==(const goal&) const = default;
  };
  struct timer {
    log_index lease;
    lease_terms terms;
    instant began{};
  };
  struct round {
    std::uint64_t number = 0;
    instant began{};
    std::optional<instant> send_at; // unset: the timer is being started
    std::set<node_name> agreed{};
  };

  [[nodiscard]] duration length() const { return goal_->terms.length; }
  [[nodiscard]] bool has_enough_answers() const;
  void end_overdue_round(instant now);

  std::uint64_t last_round_;
  planted_bugs bugs_;
  std::optional<goal> goal_;
  std::optional<round> round_;
  std::optional<timer> active_, swapping_;
  bool tests_ = false; // too few voters have granted, so rounds only test whether they answer
  instant next_round_{}, last_success_{};
  std::map<node_name, instant> last_answer_; // of each voter of the goal
};

} // namespace troupe::address

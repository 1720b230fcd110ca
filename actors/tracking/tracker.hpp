// Schedules the tests of this node's conditions, and applies `fall` and `rise` to their results. Pure.
#pragma once

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/tracking/network_watch.hpp"

#include <map>
#include <set>

namespace troupe::tracking {

inline constexpr std::size_t max_running_checks = 32;
// The first placement of an address waits for all nodes. After this time a condition is reported as unknown.
inline constexpr duration max_first_result_wait = std::chrono::seconds{3};
inline constexpr duration inspection_retry = std::chrono::seconds{5};

struct due_check {
  address::condition_id id{};
  config::track check{};
  bool left_processes = false; // an earlier run did
};

class tracker {
public:
  // Replaces the conditions. One that is new here continues from its result in `logged`, so that a single failure
  // after a daemon restart moves no address.
  void configure(const std::vector<cluster::address_condition>& conditions, const address::tracking_results& logged,
                 instant now);

  // Call check_ended() for each. A condition has one check at a time.
  std::vector<due_check> start_checks(instant now);
  void check_ended(address::condition_id id, const std::optional<std::string>& failure, bool left_processes = false);

  void links_changed() { inspect_at_ = instant{}; }
  // Call inspection_ended() or inspection_unsupported() for each. One runs at a time.
  std::optional<agents::address::question> start_inspection(instant now);
  void inspection_ended(const result<agents::address::survey>& found, instant now);
  void inspection_unsupported(); // this daemon has no env.addresses

  [[nodiscard]] address::tracking_results results(instant now) const;
  // The failures that the log does not have yet. Those that go with a report are forgotten when it is accepted.
  void add_spells(address::tracking_results& to, instant now, stamp date) const;
  void spells_sent(const address::tracking_results& report);
  void spells_accepted();
  // The same failures as a text for the next daemon. It changes only with them, and is empty if there are none.
  [[nodiscard]] const std::string& saved_spells(instant now, stamp date);
  // Leaves out what is unreadable, and the conditions that have been tested since the start.
  void restore_spells(const std::string& text, instant now, stamp date);
  [[nodiscard]] std::vector<own_network> networks() const;
  [[nodiscard]] std::optional<instant> next_deadline(instant now) const;

private:
  struct spell {
    std::optional<instant> passed_at;
    instant failed_at{};
    std::optional<instant> recovered_at{};
    bool operator==(const spell&) const = default;
  };
  using spells_by_id = std::map<address::condition_id, std::vector<spell>>;
  struct row {
    cluster::address_condition what;
    address::verdict is = address::verdict::unknown;
    std::string cause{};
    std::uint32_t streak = 0; // consecutive results that contradict the verdict
    instant due{};
    instant reported_from{}; // while it is unknown
    bool left_processes = false;
    std::optional<own_network> network{};
    instant started{}; // the latest check
    std::optional<instant> passed_at{}, failing_since{};
    std::vector<spell> spells{};
    std::size_t spells_sent = 0;
    bool lacks_interface = false;
  };
  static void note_result(row& r, address::verdict next, instant tested_at);
  void set_link(address::condition_id id, const agents::address::link_status& link, instant now);

  std::map<address::condition_id, row> rows_;
  spells_by_id restored_; // of conditions that have no row yet
  spells_by_id saved_;
  std::string saved_text_;
  std::set<address::condition_id> running_;
  std::optional<instant> inspect_at_;
  struct inspection { // in the order of the question
    std::vector<address::condition_id> addresses, interfaces;
  };
  std::optional<inspection> inspecting_;
};

} // namespace troupe::tracking

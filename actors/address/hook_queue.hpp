// Decides when the hooks of one address run on this node (docs/guide/hooks.md). Pure.
//
// A *round* is the hooks of one state, in list order. There is at most one round, and one state waits behind it: the
// newest. Rejected: a queue of all states. After a flapping link it would act on states that are long over.
#pragma once

#include "messages/config/config.hpp"

#include <deque>
#include <optional>
#include <variant>

namespace troupe::address {

using config::hook_state;

inline constexpr duration old_round_limit = std::chrono::seconds{3}; // from a change of state
inline constexpr duration first_retry_pause = std::chrono::seconds{1};
inline constexpr duration max_retry_pause = std::chrono::seconds{30};

struct failed_hook {
  std::size_t position = 0; // in hooks()
  std::string cause;        // one line
  bool operator==(const failed_hook&) const = default;
};

// What a restarted daemon needs to know.
struct hook_record {
  hook_state state{}; // of the last round that began
  bool is_complete = false;
  std::optional<failed_hook> failure{};
  bool operator==(const hook_record&) const = default;
};

struct start_hook {
  config::hook what;
  hook_state state{};
  std::optional<hook_state> previous{};
};
struct kill_hook {};
using hook_step = std::variant<start_hook, kill_hook>;

class hook_queue {
public:
  explicit hook_queue(std::vector<config::hook> hooks = {}, const std::optional<hook_record>& saved = {});

  // A new hook waits for the next round. One that is gone is not started again, and its failure is forgotten.
  void configure(std::vector<config::hook> hooks);
  // The first state, if its hooks are not to run.
  void assume(hook_state state);
  // `again`: run a round even if the state has not changed.
  void observe(hook_state state, bool again, instant now);
  void set_paused(bool paused) { is_paused_ = paused; } // no hook starts meanwhile
  void end_retries();                                   // from now on
  // After `troupe cleanup`: a failed hook of the present state runs again, and other failures are forgotten.
  void clean_up();

  // Call it after each input, and at next_deadline(). Save record() before a start.
  [[nodiscard]] std::optional<hook_step> next(instant now);
  // Once for each start, when the run is over or has been killed.
  void ended(std::optional<std::string> failure, instant now);

  [[nodiscard]] std::optional<instant> next_deadline() const;
  [[nodiscard]] bool is_idle() const; // nothing runs, and nothing will without an input
  [[nodiscard]] std::optional<hook_record> record() const;
  [[nodiscard]] std::optional<failed_hook> failure() const; // the newest one that no success has cleared
  [[nodiscard]] const std::vector<config::hook>& hooks() const { return hooks_; }

private:
  struct waiting_state {
    hook_state state{};
    instant begins_by{};
  };
  struct past_failure {
    config::hook of;
    std::string cause;
    bool is_of_this_round = false;
  };

  [[nodiscard]] std::optional<std::size_t> position_of(const config::hook& h) const;
  void drop_retry();
  void begin_round();

  std::vector<config::hook> hooks_;
  std::optional<hook_state> state_, previous_;
  std::optional<waiting_state> waiting_;
  std::deque<config::hook> to_run_; // of the round
  std::optional<config::hook> running_;
  std::uint32_t retries_done_ = 0;     // of the running hook, or of the first in to_run_
  std::optional<instant> retry_at_;    // set: the first in to_run_ has failed
  std::vector<past_failure> failures_; // at most one for each hook; the newest is last
  bool was_interrupted_ = false;       // an earlier daemon did not complete its round
  bool is_being_killed_ = false;
  bool is_paused_ = false;
  bool may_retry_ = true;
};

} // namespace troupe::address

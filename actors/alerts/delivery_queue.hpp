// The events that one recipient has not accepted yet, and which of them to send next. Pure.
//
// A failed call can mean that the recipient is down, or that it rejects this one event. A program's exit code does not
// say which, so the queue serves both cases:
//   - Every new event is tried once without waiting for earlier ones. The oldest failed event is tried just before it,
//     so that a recipient that has recovered gets its events in order.
//   - While calls fail, only the oldest and the most severe event are retried, with growing pauses.
//   - Any success makes all failed events due again, oldest first.
//   - An event that is still refused after later ones were accepted is dropped soon. Others are kept for retry_for.
//   - No fault follows its all-clear: it is tried once more just before that, and is dropped if only the all-clear is
//   accepted.
#pragma once

#include "agents/alert/call.hpp"

#include <deque>
#include <optional>

namespace troupe::alerts {

using agents::alert::call_result;
using agents::alert::event;
using agents::alert::event_position;
using agents::alert::event_ptr;

inline constexpr std::size_t max_kept = 4096; // waiting events; beyond this the oldest is dropped
inline constexpr duration retry_for = std::chrono::hours{24};
inline constexpr duration first_pause = std::chrono::seconds{1}; // doubles with each round of retries
inline constexpr duration longest_pause = std::chrono::minutes{5};
inline constexpr std::uint32_t max_refusals = 3; // each of them after a later event was accepted
inline constexpr duration retry_refused_for = std::chrono::minutes{10};

class delivery_queue {
public:
  void push(event_ptr e);
  // The event to send now, or null. No other is returned until ended().
  event_ptr next(instant now);
  void ended(instant now, const call_result& result);
  [[nodiscard]] const event_ptr& open_call() const { return open_; }
  void retry_now();                  // the alert's configuration has changed
  void forget_up_to(event_position); // local events stay

  std::uint64_t take_dropped(); // since the last call
  [[nodiscard]] std::optional<instant> next_deadline() const;
  [[nodiscard]] std::optional<event_position> first_logged() const; // of those that are not local
  [[nodiscard]] std::vector<event_position> logged() const;         // likewise; sorted
  [[nodiscard]] bool has_failed() const;
  [[nodiscard]] std::string lasting_failure() const; // empty unless several rounds have failed

private:
  struct entry {
    event_ptr what;
    bool due = true;
    std::optional<instant> expires{}; // set by the first failure
    bool overtaken = false;           // a later event was accepted since the last try
    bool failed_alone = false;        // it has failed after being overtaken
    std::uint32_t refusals = 0;
    bool had_last_try = false; // before its all-clear
  };
  [[nodiscard]] const entry* choose() const;
  event_ptr fault_before(const event_ptr& end);
  void failed(instant now, entry& e, const call_result& result);

  std::deque<entry> entries_;
  event_ptr open_;
  bool oldest_first_ = true; // false after a failure: untried events go first
  bool round_begins_ = false;
  std::uint32_t rounds_ = 0; // failed retries of the oldest event since the last success
  instant retry_at_{};
  std::string failure_;
  std::uint64_t dropped_ = 0;
};

} // namespace troupe::alerts

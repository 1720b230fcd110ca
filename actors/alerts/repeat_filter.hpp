// Folds repeated events (`fold-repeats`). Pure.
//
// The first event about a subject (a resource, node, device or attribute) opens a window. Within it, a repeat of an
// earlier event is held back and counted. When the window closes, the last repeat of each event is released with its
// count. Held events are released in log order, and before any new event about the same subject, so the last event that
// a recipient gets about a subject is also the last that happened.
//
// No failure follows its all-clear. An all-clear is sent at once if the recipient has last heard of the fault.
// Otherwise it is held too, and its summary stands for the failures that it has ended.
#pragma once

#include "actors/alerts/delivery_queue.hpp"

#include <map>
#include <vector>

namespace troupe::alerts {

inline constexpr std::size_t max_folded_subjects = 4096; // events about further subjects are not folded
inline constexpr std::size_t max_folded_variants = 64;   // different events about one subject

class repeat_filter {
public:
  using events = std::vector<event_ptr>;

  events take(instant now, duration window, const event_ptr& e); // what to send now; a window of 0 folds nothing
  void hold(instant now, const event_ptr& e);                    // that an earlier leader was holding
  events close_due(instant now, duration window);
  [[nodiscard]] std::optional<instant> next_deadline(duration window) const;
  [[nodiscard]] std::optional<event_position> first_held() const;
  [[nodiscard]] std::vector<event_position> held() const; // sorted

private:
  using key = std::vector<std::string>;
  struct repeats {
    event_ptr last{}; // null: none is held
    std::uint64_t count = 0;
  };
  struct subject {
    instant opened{};
    std::map<key, repeats> seen{};
    event_ptr told{}; // the last fault that was sent, until its all-clear is
  };
  static events release(subject& s);
  static void drop_ended(subject& s, const event& end);
  static void note_sent(subject& s, const event_ptr& e);
  events end_outage(const event_ptr& end);

  std::map<key, subject> subjects_;
};

} // namespace troupe::alerts

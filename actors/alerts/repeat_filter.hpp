// Folds repeated events (`fold-repeats`). Pure.
//
// The first event about a subject (a resource, node, device or attribute) opens a window. Within it, a repeat of an
// earlier event is held back and counted. When the window closes, the last repeat of each event is released with its
// count. Held events are released in log order, and before any new event about the same subject, so the last event that
// a recipient gets about a subject is also the last that happened.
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
  events close_due(instant now, duration window);
  [[nodiscard]] std::optional<instant> next_deadline(duration window) const;
  [[nodiscard]] std::optional<event_position> first_held() const;

private:
  using key = std::vector<std::string>;
  struct repeats {
    event_ptr last{}; // null: none is held
    std::uint64_t count = 0;
  };
  struct subject {
    instant opened{};
    std::map<key, repeats> seen{};
  };
  static events release(subject& s);

  std::map<key, subject> subjects_;
};

} // namespace troupe::alerts

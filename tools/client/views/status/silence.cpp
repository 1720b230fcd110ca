#include "tools/client/views/status/silence.hpp"

#include <utility>

namespace troupe::cli {

std::vector<console::answer> silence_watch::hear(std::vector<console::answer> came, instant now) {
  if (came.empty()) {
    if (now >= heard_ + max_silence && !std::exchange(told_, true)) came.emplace_back(console::failed{silence_text});
    return came;
  }
  heard_ = now;
  std::erase_if(came, [](const console::answer& a) { return std::holds_alternative<console::noted>(a); });
  bool fresh = false;
  for (const auto& a : came) {
    if (std::holds_alternative<console::event_list>(a)) continue;
    last_ = a;
    fresh = true;
  }
  if (std::exchange(told_, false) && !fresh && last_) came.push_back(*last_);
  return came;
}

std::optional<instant> silence_watch::deadline() const {
  if (told_) return std::nullopt;
  return heard_ + max_silence;
}

} // namespace troupe::cli

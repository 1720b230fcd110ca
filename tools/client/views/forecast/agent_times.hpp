// How long things take in this cluster: what its history has seen, else the most that is allowed. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <map>
#include <string>
#include <vector>

namespace troupe::cli {

struct length_of_time {
  duration is{};
  bool assumed = false; // nobody has measured it
  bool operator==(const length_of_time&) const = default;
};
length_of_time operator+(length_of_time a, length_of_time b);
length_of_time longer(length_of_time a, length_of_time b);

class agent_times {
public:
  // Events as answers have them, oldest first.
  agent_times(const config::cluster& c, const std::vector<console::event>& history);

  [[nodiscard]] length_of_time noticed() const; // from a node's death until it counts as lost
  [[nodiscard]] length_of_time proved() const;  // from there until it is proved dead
  [[nodiscard]] length_of_time of(config::action what, const resource_name& r) const;

private:
  struct seen_act {
    config::action what;
    resource_name of;
    auto operator<=>(const seen_act&) const = default;
  };

  const config::cluster& config_;
  std::map<seen_act, duration> acts_; // the longest of each
  std::optional<duration> proof_;
};

} // namespace troupe::cli

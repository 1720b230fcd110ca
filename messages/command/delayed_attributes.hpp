// A change of an attribute that waits for its delay. See
// actors/attributes/dampening.hpp.
#pragma once

#include "messages/types/ids.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace troupe::command {

inline constexpr std::chrono::milliseconds max_attribute_delay = std::chrono::hours{24};

struct delayed_value {
  std::optional<std::string> value{}; // unset: the attribute is to be deleted
  std::chrono::milliseconds delay{};
  bool operator==(const delayed_value&) const = default;
};

struct attribute_delayed {
  node_name node{};
  std::string name{};                    // of an attribute of lifetime `reboot`
  std::optional<delayed_value> change{}; // unset: the record is removed
  bool operator==(const attribute_delayed&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

struct delayed_key {
  node_name node{};
  std::string name{};
  auto operator<=>(const delayed_key&) const = default;
};

} // namespace troupe::cluster

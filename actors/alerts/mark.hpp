// How far an alert has come, as it stands in the log. Pure.
//
// Recipients that are further than the slowest one have positions of their own, so that a new leader does not tell them
// again what only a broken one has missed.
#pragma once

#include "messages/types/ids.hpp"

#include <map>
#include <optional>
#include <string>

namespace troupe::alerts {

struct mark {
  log_index all{};                          // every recipient was told of all up to this command
  bool waits = false;                       // and somebody could not be told of the next one
  std::map<std::string, log_index> ahead{}; // by key_of
  [[nodiscard]] log_index of(const std::string& recipient) const;
  bool operator==(const mark&) const = default;
};

std::string key_of(const std::string& recipient); // short, whatever its name

} // namespace troupe::alerts

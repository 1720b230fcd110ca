// What the pure cores of fencing want done.
#pragma once

#include "actors/env/log_signal.hpp"
#include "actors/fencing/device_work.hpp"
#include "messages/command/command.hpp"

namespace troupe::fencing::orders {

struct order { // to the device's actor; then over()
  device_name device;
  job what;
  bool operator==(const order&) const = default;
};
struct withdraw { // orders of this attempt; their over() comes all the same
  device_name device;
  log_index attempt;
  bool operator==(const withdraw&) const = default;
};
struct say { // into the log; causes and principal are set
  command::command what;
};
struct remark { // for people
  bool trouble = false;
  std::string text;
  env::log_kind kind{};
};
struct listen { // whether the target still answers; then duties::listened()
  log_index attempt;
  node_name target;
  duration off_took{};
  bool plugs_proven = false; // and the target is lost
};
using output = std::variant<order, withdraw, say, remark, listen>;

inline say report_of(const node_name& self, command::plug_report what) {
  return {command::from_node(self, std::move(what))};
}

using outputs = std::vector<output>;

} // namespace troupe::fencing::orders

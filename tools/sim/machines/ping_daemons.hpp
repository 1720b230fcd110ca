// What a ping daemon says of its machine, in one world of three: how well it reaches the world outside. Now and then
// that changes, and mostly it is as before a moment later, perhaps while the first word is still on its way to the log.
#pragma once

#include "tools/sim/kernel.hpp"

#include <functional>
#include <string>

namespace troupe::sim {

inline constexpr std::string_view reach_attribute = "pingd";

class ping_daemons {
public:
  using note_taker = std::function<void(machine_index, std::string value)>;
  ping_daemons(kernel& k, note_taker note);

private:
  void wait(machine_index m);
  void change(machine_index m);

  kernel& kernel_;
  note_taker note_;
  random_source random_;
};

} // namespace troupe::sim

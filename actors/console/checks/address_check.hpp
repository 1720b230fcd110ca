// The checks of an address on this node. They run no program: the host's answer decides. Pure.
#pragma once

#include "agents/address/host.hpp"
#include "messages/console/checks.hpp"

namespace troupe::console::checks {

class address_check {
public:
  // `task` is check_task::resource or check_task::probe.
  address_check(const config::resource& r, check_task task);

  [[nodiscard]] agents::address::question to_inspect() const;
  [[nodiscard]] std::vector<check_line> judge(const result<agents::address::survey>& found) const;

private:
  result<config::virtual_ip> address_;
  std::vector<config::track> tracked_interfaces_;
  check_task task_;
};

} // namespace troupe::console::checks

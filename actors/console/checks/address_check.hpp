// The checks of an address on this node. They run no program: the host's answer decides. Pure.
#pragma once

#include "agents/address/host.hpp"
#include "messages/console/checks.hpp"

namespace troupe::console::checks {

// The result of probing an instance without monitors, for check_task::stability.
inline check_line stability_line(bool runs) {
  if (runs) return {check_kind::monitor, check_result::passed};
  return {check_kind::monitor, check_result::failed, {}, "it is not running"};
}

class address_check {
public:
  // `task` is check_task::resource, probe, stability or new_address. `is_held`: the cluster has started the address
  // somewhere.
  address_check(const config::resource& r, check_task task, const node_name& self = {}, bool is_held = false);

  [[nodiscard]] agents::address::question to_inspect() const;
  [[nodiscard]] std::vector<check_line> judge(const result<agents::address::survey>& found) const;

  // Who else answers for the address? Empty if that cannot be asked here, or if the holder would answer.
  [[nodiscard]] std::vector<agents::address::neighbour_question>
  to_ask(const result<agents::address::survey>& found) const;
  [[nodiscard]] std::vector<check_line> judge(const result<agents::address::neighbour_answers>& answers) const;

private:
  result<config::virtual_ip> address_;
  std::vector<config::track> tracked_interfaces_;
  check_task task_;
  bool is_held_;
};

} // namespace troupe::console::checks

#include "actors/console/checks/address_check.hpp"

#include "conf/toml/units.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console::checks {

static check_line interface_line(const agents::address::link_status& link, check_result if_down) {
  using agents::address::link_state;
  if (link.state == link_state::up) return {check_kind::interface, check_result::passed, link.interface};
  if (link.state == link_state::no_carrier)
    return {check_kind::interface, if_down, link.interface, "it is down or has no carrier"};
  return {check_kind::interface, if_down, link.interface,
          link.interface.empty() ? "no interface is in the network of the address. Set the parameter `interface`"
                                 : "it does not exist. Run `ip link` to list the interfaces"};
}

address_check::address_check(const config::resource& r, check_task task, const node_name& self, bool is_held)
  : address_(config::virtual_ip_of(r))
  , task_(task)
  , is_held_(is_held) {
  for (const auto& t : r.tracks)
    if (!t.interface.empty() && (t.nodes.empty() || std::ranges::count(t.nodes, self) > 0))
      tracked_interfaces_.push_back(t);
}

// Reading the gates fails where nftables cannot be used.
agents::address::question address_check::to_inspect() const {
  agents::address::question out{.with_gates = task_ == check_task::resource,
                                .with_refusals = task_ == check_task::resource};
  if (address_) out.addresses = {*address_};
  for (const auto& t : tracked_interfaces_) out.interfaces.push_back(t.interface);
  return out;
}

std::vector<check_line> address_check::judge(const result<agents::address::survey>& found) const {
  const bool is_probe = task_ != check_task::resource;
  const auto agent = conf::text_of(config::address_agent());
  if (!address_ || !found)
    return {check_line{is_probe ? check_kind::probe : check_kind::agent,
                       is_probe ? check_result::unchecked : check_result::failed, agent,
                       address_ ? found.error().text : address_.error().text}};
  const auto& own = found->addresses.at(0);
  if (task_ == check_task::stability) return {stability_line(own.present)};
  if (is_probe) return {check_line{check_kind::probe, own.present ? check_result::failed : check_result::passed}};

  std::vector<check_line> out{check_line{check_kind::agent, check_result::passed, agent},
                              interface_line(own.link, check_result::failed)};
  if (!own.refusal.empty()) out.back() = {check_kind::interface, check_result::failed, own.link.interface, own.refusal};
  constexpr std::string_view ethernet_mac = "00:00:00:00:00:00";
  if (!address_->is_v6() && !own.mac.empty() && own.mac.size() != ethernet_mac.size() &&
      out.back().result == check_result::passed)
    out.back() = {check_kind::interface, check_result::warning, own.link.interface,
                  "the interface is not Ethernet: after a failover, the old holder can answer ARP for 5 more seconds. "
                  "Prefer an IPv6 address, or the agent ocf:heartbeat:IPaddr2 with fencing"};
  for (std::size_t i = 0; i < tracked_interfaces_.size(); ++i) {
    const bool rules_out = tracked_interfaces_[i].weight == 0;
    out.push_back(interface_line(found->interfaces.at(i), rules_out ? check_result::failed : check_result::warning));
  }
  return out;
}

std::vector<agents::address::neighbour_question>
address_check::to_ask(const result<agents::address::survey>& found) const {
  if (task_ == check_task::probe || task_ == check_task::stability || !address_ || !found) return {};
  const auto& own = found->addresses.at(0);
  if (own.mac.empty() || own.link.state != agents::address::link_state::up || (is_held_ && !own.present)) return {};
  return {{own.link.interface, address_->ip}};
}

std::vector<check_line> address_check::judge(const result<agents::address::neighbour_answers>& answers) const {
  if (!answers) return {{check_kind::interface, check_result::unchecked, address_->ip, answers.error().text}};
  if (answers->at(0).empty()) return {};
  return {{check_kind::interface, check_result::failed, address_->ip,
           fmt::format("another machine answers for it: MAC address {}", answers->at(0))}};
}

} // namespace troupe::console::checks

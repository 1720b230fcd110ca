#include "tools/sim/requests/typing_mistakes.hpp"

#include "tools/sim/scenarios/aimed/stage.hpp"

#include <algorithm>

namespace troupe::sim {

config::cluster with_typing_mistake(config::cluster c, random_source& random) {
  auto add = [&](const char* name, const char* agent, config::parameters params) {
    auto& r = ensure_resource(c, std::string(mistyped_prefix) + name);
    r.agent.type = agent;
    r.params = std::move(params);
  };
  const auto kind = random.below(4);
  if (kind == 0 && c.nodes.size() > 1 && !c.devices.empty()) {
    for (const auto& node : {c.nodes.front().name, c.nodes.back().name}) {
      auto bmc = c.devices.front();
      bmc.name.text = std::string(mistyped_prefix) + node.text;
      bmc.agent = "fence_ipmilan";
      bmc.proves = config::proof_kind::power;
      bmc.targets = {node};
      bmc.plugs.clear();
      bmc.params = {{one_in(random, 2) ? "ip" : "ipaddr", "192.0.2.101"}};
      c.devices.push_back(std::move(bmc));
    }
  } else if (const auto& addresses = pick(random, c.nodes).addresses; kind == 1 && !addresses.empty()) {
    add("vip", "IPaddr2", {{"ip", addresses.back().host}});
  } else if (kind == 2) {
    add("vip", "IPaddr2", {{"ip", "2001:db8::a"}});
    add("vip2", "IPv6addr", {{"ipv6addr", "2001:DB8:0::A"}});
  } else {
    add("fs", "Filesystem", {{"device", "/dev/vg/data"}, {"fstype", "ext4"}});
    add("fs2", "Filesystem", {{"device", "/dev/mapper/vg-data"}, {"fstype", "ext4"}});
  }
  std::ranges::sort(c.resources, {}, &config::resource::name);
  std::ranges::sort(c.devices, {}, &config::fence_device::name);
  return c;
}

} // namespace troupe::sim

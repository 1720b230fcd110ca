#include "tools/sim/requests/typing_mistakes.hpp"

#include "conf/validate/validate.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

#include <algorithm>

namespace troupe::sim {

config::cluster with_typing_mistake(config::cluster c, random_source& random) {
  auto add = [&](const char* name, const char* agent, config::parameters params) {
    auto& r = ensure_resource(c, std::string(mistyped_prefix) + name);
    r.agent.type = agent;
    r.params = std::move(params);
  };
  const auto kind = random.below(5);
  if (kind == 0 && c.nodes.size() > 1 && !c.devices.empty()) {
    for (const auto& node : {c.nodes.front().name, c.nodes.back().name}) {
      auto bmc = c.devices.front();
      bmc.name.text = std::string(mistyped_prefix) + node.text;
      bmc.agent = "fence_ipmilan";
      bmc.proves = config::proof_kind::power;
      bmc.targets = {node};
      bmc.plugs.clear();
      bmc.shared_plugs = false;
      bmc.params = {{one_in(random, 2) ? "ip" : "ipaddr", "192.0.2.101"}};
      c.devices.push_back(std::move(bmc));
    }
  } else if (const auto& addresses = pick(random, c.nodes).addresses; kind == 1 && !addresses.empty()) {
    add("vip", "IPaddr2", {{"ip", addresses.back().host}});
  } else if (kind == 2) {
    add("vip", "IPaddr2", {{"ip", "2001:db8::a"}});
    add("vip2", "IPv6addr", {{"ipv6addr", "2001:DB8:0::A"}});
  } else if (kind == 3) {
    add("fs", "Filesystem", {{"device", "/dev/sdb"}, {"fstype", "ext4"}});
    ensure_resource(c, std::string(mistyped_prefix) + "fs").clone.emplace();
  } else {
    add("fs", "Filesystem", {{"device", "/dev/vg/data"}, {"fstype", "ext4"}});
    add("fs2", "Filesystem", {{"device", "/dev/mapper/vg-data"}, {"fstype", "ext4"}});
  }
  std::ranges::sort(c.resources, {}, &config::resource::name);
  std::ranges::sort(c.devices, {}, &config::fence_device::name);
  return c;
}

static void declare_as_intended(config::cluster& c) {
  for (auto& d : c.devices) d.shared_plugs = d.shared_plugs || d.name.text.starts_with(mistyped_prefix);
  for (auto& r : c.resources)
    if (r.name.text.starts_with(mistyped_prefix)) r.shared = {r.params.begin()->first};
}

void make_typing_mistakes(stage& s) {
  using namespace std::chrono_literals;
  s.repeat(20s, 40s, [&s] {
    command::config_set change{s.log().config_version(), with_typing_mistake(s.log().config(), s.random())};
    if (!s.outside().options().drawn.has("raise-level") && one_in(s.random(), 3)) {
      declare_as_intended(change.configuration);
      change.replaces = unknown_version;
      const auto found = conf::validate(change.configuration);
      if (std::ranges::count(found, conf::severity::error, &conf::finding::level) > 0) return;
    }
    s.outside().ask({s.outside().inside().find(s.any_host()), console::order{std::move(change)}}, {});
  });
}

} // namespace troupe::sim

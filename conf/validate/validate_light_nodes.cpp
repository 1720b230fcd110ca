// Light nodes and guests: what they cannot be besides, and what a guest's machine must be like.
#include "conf/validate/validation.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::conf::validation {

static void check_guest(subject& s, const config::node& n) {
  key_path at{"node", n.name.text, "runs-in"};
  if (!n.light) s.error(at, "a guest is a light node", "remove light = false");
  if (!s.find(n.runs_in.text)) return s.unknown_resource(at, n.runs_in.text);
  if (auto why = config::unfit_machine(s.c, n); !why.empty())
    s.error(at, why, "give each guest its own virtual machine resource, which runs once and is off after fencing");
  for (const auto& d : s.c.devices)
    if (std::ranges::find(d.targets, n.name) != d.targets.end())
      s.error(key_path{"fence", d.name.text, "targets"},
              "'" + n.name.text + "' is a guest: it is fenced by stopping '" + n.runs_in.text + "'", "remove it here");
}

static void check_always_fence(subject& s, const config::node& n) {
  key_path at{"node", n.name.text, n.always_fence ? "always-fence" : "evacuate"};
  if (n.witness)
    s.error(at, "a witness is never fenced", "remove it");
  else if (n.runs_in.empty() && !config::can_be_proved_dead(s.c, n.name))
    s.warning(at, "no fence device can power off " + n.name.text,
              "add the node to the targets of a power fence device");
}

void check_light_nodes(subject& s) {
  auto full = static_cast<std::size_t>(std::ranges::count(s.c.nodes, false, &config::node::light));
  if (full > config::max_full_nodes)
    s.error({"node"},
            std::to_string(full) + " nodes are not light, and the limit is " + std::to_string(config::max_full_nodes),
            "set light = true on nodes that only run resources");
  for (const auto& n : s.c.nodes) {
    if (!n.runs_in.empty()) check_guest(s, n);
    if (n.is_always_fenced()) check_always_fence(s, n);
    if (n.light && (n.voter || n.witness))
      s.error(key_path{"node", n.name.text, n.witness ? "witness" : "voter"}, "a light node cannot vote", "remove it");
  }
}

} // namespace troupe::conf::validation

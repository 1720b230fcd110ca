// The hooks of addresses. A mistake in one would show only at the next failover.
#include "conf/validate/validation.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/virtual_ip.hpp"

namespace troupe::conf::validation {

static void check_hook(subject& s, const key_path& at, const config::hook& h) {
  if (h.on.empty()) s.error(at / "on", "names no state", R"(write a list such as ["active"] or ["backup", "fault"])");
  check_test_target(s, at, {{}, {}, h.command, h.timeout, {}});
  check_user_name(s, at / "user", h.user);
  for (const auto& node : h.nodes)
    if (config::find_node(s.c, node) == nullptr)
      s.warning(at / "nodes", "there is no node '" + node.text + "'", "correct the name, or remove it");
}

void check_hooks(subject& s) {
  for (const auto& r : s.c.resources) {
    if (r.hooks.empty() || (r.numbered && r.numbered->number > 0)) continue;
    const auto at = key_path{"resource", config::written_name(r)} / "hook";
    if (!config::is_address(r)) {
      s.error(at, "only the agent troupe:address supports it", "use an [alert.NAME] to run a program on events");
      continue;
    }
    for (std::size_t i = 0; i < r.hooks.size(); ++i) check_hook(s, r.hooks.size() == 1 ? at : at[i], r.hooks[i]);
  }
}

} // namespace troupe::conf::validation

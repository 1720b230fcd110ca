#include "tools/troupe/setup/replacement.hpp"

#include "conf/membership/join_conflict.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::setup {

// None: the node has left or is fenced, and holds nothing.
static std::optional<no_answer> replacement_obstacle(const console::cluster_status& status, const node_name& node) {
  using enum console::presence;
  const auto member = std::ranges::find(status.members, node, &console::member_line::node);
  if (member == status.members.end()) return std::nullopt;
  if (member->here == joined)
    return no_answer{bad, fmt::format("{0} is online. Run `troupe leave` on {0} first.", node.text),
                     because(refusal_kind::node_online, {{"node", node.text}})};
  const bool is_away = member->here == left || member->here == down || member->here == never_seen;
  if (is_away && member->not_probed == 0 && std::ranges::count(status.holders, node, &console::holder_line::node) == 0)
    return std::nullopt;
  return no_answer{bad,
                   fmt::format("{0} is not yet fenced, so resources may still run on it. Run `troupe fence {0}`. If no "
                               "device can fence it, power it off and run `troupe fence {0} --confirmed-off --reason "
                               "TEXT`.",
                               node.text),
                   because(refusal_kind::wrong_state, {{"node", node.text}})};
}

std::vector<std::string> devices_of(const config::cluster& c, const node_name& node) {
  std::vector<std::string> out;
  for (const auto& d : c.devices)
    if (std::ranges::count(d.targets, node) > 0) out.push_back(d.name.text);
  return out;
}

std::string unknown_node_text(const config::cluster& c, const node_name& node) {
  std::vector<std::string> names;
  for (const auto& n : c.nodes) names.push_back(n.name.text);
  return "unknown node '" + node.text + "'; " + conf::suggestion(node.text, names, "nodes");
}

std::expected<command::token_grant, no_answer> replacement_grant(const console::cluster_status& status,
                                                                 const config::cluster& c, const node_name& node) {
  const auto* old = config::find_node(c, node);
  if (old == nullptr)
    return std::unexpected(
        no_answer{bad, unknown_node_text(c, node), because(refusal_kind::unknown_node, {{"node", node.text}})});
  if (auto obstacle = replacement_obstacle(status, node)) return std::unexpected(std::move(*obstacle));
  return command::token_grant{conf::role_of(*old), node, 1};
}

std::string replacement_advice(const config::cluster& c, const node_name& node) {
  auto text = fmt::format("The new machine keeps the settings and locations of {}. The old machine's key stops working "
                          "when it joins.\n",
                          node.text);
  if (const auto devices = devices_of(c, node); !devices.empty())
    text += fmt::format("It also keeps these fence devices: {}. If it has another BMC or plug, correct them with "
                        "`troupe set` before it joins. Otherwise fencing would switch the old machine.\n",
                        fmt::join(devices, ", "));
  return text;
}

} // namespace troupe::cli::setup

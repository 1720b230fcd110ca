// troupe cleanup: forget failures, so that what they kept away may come back.
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace cleanup_detail {

struct options : talk_options {
  std::vector<std::string> resources{""};
  std::string node;
};

// Other tools take the node as a second argument. Empty: each name may be a resource.
std::string misplaced_node(const options& o) {
  if (o.resources.size() < 2) return {};
  const auto s = answer_to<console::node_status>(o, console::ask_status{});
  if (!s || !s->cluster) return {};
  const auto& last = o.resources.back();
  const bool is_resource =
      std::ranges::any_of(s->cluster->services, [&](const auto& line) { return settle::is_named(line, last); });
  const bool is_node = std::ranges::count(s->cluster->members, node_name{last}, &console::member_line::node) > 0;
  return is_node && !is_resource ? last : std::string();
}

int run(const options& o) {
  if (const auto node = misplaced_node(o); !node.empty())
    return fail(o, node + " is a node. Write --node " + node + ".", usage);
  std::vector<named_order> orders;
  for (const auto& resource : o.resources)
    orders.push_back({resource, {command::cleanup{resource_name{resource}, node_name{o.node}}},
                      "Fail counts of " + (resource.empty() ? "all resources" : resource) +
                          (o.node.empty() ? "" : " on " + o.node) + " cleared"});
  const settle::goal wanted{.names = o.resources, .repairs_all = o.resources.front().empty()};
  return with_settle(o, wanted, [&] { return give_orders(o, orders); });
}

} // namespace cleanup_detail

void add_cleanup(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "cleanup", "Clear fail counts and retry failed resources",
                      "  troupe cleanup db\n"
                      "  troupe cleanup db --node n2\n"
                      "  troupe cleanup\n\n"
                      "Fix the cause of the failure first. Cleaning up a group cleans up all its\n"
                      "members. Without a resource, the command also clears the flapping penalty of a\n"
                      "node that was lost three times within an hour.");
  auto o = std::make_shared<cleanup_detail::options>();
  add_names(sub, "RESOURCE", o->resources, "The resources or groups (default: all)");
  sub.add_option("--node", o->node, "Clear only the failures on this node")->type_name("NODE");
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return cleanup_detail::run(*o); }; });
}

} // namespace troupe::cli

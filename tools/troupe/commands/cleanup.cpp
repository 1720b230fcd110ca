// troupe cleanup: forget failures, so that what they kept away may come back.
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace cleanup_detail {

struct options : talk_options {
  std::string resource, node;
};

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
  sub.add_option("RESOURCE", o->resource, "The resource or group (default: all)");
  sub.add_option("--node", o->node, "Clear only the failures on this node")->type_name("NODE");
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      command::cleanup what{resource_name{o->resource}, node_name{o->node}};
      auto done = "Fail counts of " + (o->resource.empty() ? "all resources" : o->resource) +
                  (o->node.empty() ? "" : " on " + o->node) + " cleared";
      settle::goal wanted{.names = {o->resource}, .repairs_all = o->resource.empty()};
      return with_settle(*o, wanted, [&] { return give_order(*o, what, done); });
    };
  });
}

} // namespace troupe::cli

// troupe promote: let an instance become the primary although it may lack confirmed commits.
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace promote_detail {

struct options : talk_options {
  std::string resource;
  std::string node;
  bool lose_data = false;
};

int run(const options& o) {
  if (!o.lose_data)
    return fail(o,
                fmt::format("The cluster promotes a complete replica by itself. To change a running primary, run "
                            "`troupe switchover {} --to {}`. To accept the loss of confirmed commits, add --lose-data.",
                            o.resource, o.node),
                usage);
  const command::loss_accepted request{resource_name{o.resource}, node_name{o.node}};
  const auto question =
      fmt::format("Commits that {} lacks on {} will be lost. Type yes to promote it: ", o.resource, o.node);
  if (!confirmed(o, question)) return fail_unconfirmed(o);
  const auto done = fmt::format("Promotion of {} on {} requested", o.resource, o.node);
  return with_settle(o, {.names = {o.resource}}, [&] { return give_order(o, request, done); });
}

} // namespace promote_detail

void add_promote(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "promote", "Promote a replica that may lack confirmed commits",
                      "  troupe promote db n2 --lose-data\n\n"
                      "Use this only if the resource has no primary, and the node with the newest data\n"
                      "will not return. `troupe status` names that node, and the best replica. Commits\n"
                      "that only other nodes have are lost. Those nodes may need a new copy of the data.");
  auto o = std::make_shared<promote_detail::options>();
  sub.add_option("RESOURCE", o->resource, "The promotable resource")->required();
  sub.add_option("NODE", o->node, "The node whose running replica becomes the primary")->required();
  sub.add_flag("--lose-data", o->lose_data, "Accept the loss of confirmed commits (required)");
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return promote_detail::run(*o); }; });
}

} // namespace troupe::cli

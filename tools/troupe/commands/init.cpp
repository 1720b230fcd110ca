// troupe init FILE: form a cluster, once, with all its voters reachable.
#include "messages/config/node_kinds.hpp"
#include "messages/types/bytes.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/takeover/guard.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace init_detail {

// Only the formation asks the other nodes, so a dry run cannot know their answers.
int try_init(const file_options& o, const cluster_file& file, const console::node_status& s) {
  if (s.cluster) return fail(o, "this node already belongs to a cluster");
  if (config::find_node(*file.cluster, s.node) == nullptr)
    return fail(o, fmt::format("this node is {0}, but {1} has no [node.{0}]", s.node.text, file.path));
  if (!o.json)
    fmt::print("Cluster {} would be created with {} nodes and {} resources. The other nodes were not asked.\n",
               file.cluster->name, file.cluster->nodes.size(), file.cluster->resources.size());
  return end_dry_run(o, true, {{"cluster", file.cluster->name}, {"diagnostics", json_of(file.found)}});
}

int run(const file_options& o) {
  auto file = read_to_run(o);
  if (!file.cluster) return refuse(o, file);
  if (auto alone = takeover::check_pacemaker_inactive(); !alone) return fail(o, alone.error().text);
  auto name = file.cluster->name;
  if (o.if_needed || o.dry_run) {
    const auto s = answer_to<console::node_status>(o, console::ask_status{});
    if (!s) return fail(o, s.error());
    if (o.if_needed && s->cluster && s->cluster->name == name)
      return unchanged(o, "this node already belongs to cluster " + name, {{"cluster", name}});
    if (o.dry_run) return try_init(o, file, *s);
  }
  return ask_for<console::formed>(o, console::init{std::move(*file.cluster)}, [&](const console::formed& done) {
    auto lineage = to_hex(done.lineage.bytes);
    if (o.json)
      print({{"cluster", name}, {"lineage", lineage}, {"diagnostics", json_of(file.found)}, {"changed", true}});
    else
      std::printf("Cluster %s created. Run `troupe status` to check it.\n", name.c_str());
    return good;
  });
}

} // namespace init_detail

void add_init(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "init", "Create a new cluster from a cluster.toml",
                      "  troupe init cluster.toml\n\n"
                      "Run this once, on one node. Every voting node must be running trouped and must\n"
                      "list this node as a seed in its node.toml. If any configured node answers that it\n"
                      "belongs to a cluster, the command fails and no cluster is created.");
  auto o = std::make_shared<file_options>();
  sub.add_option("FILE", o->file, "The cluster.toml")->required();
  add_no_agents(sub, *o);
  add_change_flags(sub, *o);
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return with_settle(*o, {}, [&] { return init_detail::run(*o); });
    };
  });
}

} // namespace troupe::cli

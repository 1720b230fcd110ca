// troupe init FILE: form a cluster, once, with all its voters reachable.
#include "messages/types/bytes.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/takeover/guard.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace init_detail {

int run(const file_options& o) {
  auto file = read_to_run(o);
  if (!file.cluster) return refuse(o, file);
  if (auto alone = takeover::check_pacemaker_inactive(); !alone) return fail(o, alone.error().text);
  auto name = file.cluster->name;
  return ask_for<console::formed>(o, console::init{std::move(*file.cluster)}, [&](const console::formed& done) {
    auto lineage = to_hex(done.lineage.bytes);
    if (o.json)
      print({{"cluster", name}, {"lineage", lineage}, {"diagnostics", json_of(file.found)}});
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
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return with_settle(*o, {}, [&] { return init_detail::run(*o); });
    };
  });
}

} // namespace troupe::cli

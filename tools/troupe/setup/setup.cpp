// troupe setup: create a cluster with this machine as its first node.
#include "conf/membership/join_conflict.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/setup/daemon_control.hpp"
#include "tools/troupe/setup/new_token.hpp"
#include "tools/troupe/setup/node_files.hpp"
#include "tools/troupe/setup/options.hpp"
#include "tools/troupe/takeover/guard.hpp"
#include "tools/troupe/virtual_machine.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace setup::setup_command {

constexpr const char* default_cluster_name = "troupe";
constexpr duration virtual_machine_tolerate = std::chrono::seconds{10}; // a snapshot pauses it for seconds

struct options : node_options {
  std::string cluster;
  duration lifetime = default_token_lifetime;
  bool no_token = false;
  bool force = false;
};

// A node that has lost its data must not form a second cluster beside its first one.
result<void> check_is_new(const options& o, const local_node& node) {
  if (node.settings.seeds.empty() || node.removed || o.force) return {};
  return failure(node.file + " has seeds, so this node was configured for an existing cluster. To return to that "
                             "cluster, run `troupe join`. To create a new cluster instead, add --force.");
}

// A daemon refuses `init` until it has read its data directory.
result<void> form(const options& o, const local_node& node, const public_key& key) {
  config::cluster c;
  c.name = o.cluster.empty() ? default_cluster_name : o.cluster;
  if (is_virtual_machine()) c.tolerate = virtual_machine_tolerate;
  auto& self = c.nodes.emplace_back();
  self.name = node.settings.name;
  self.key = key;
  self.addresses = node.addresses;
  self.site = o.site;
  result<console::formed> done;
  poll_until(std::chrono::seconds{o.wait}, [&] {
    done = query<console::formed>(node.daemon, console::init{c});
    return done.has_value();
  });
  return done.transform([](const console::formed&) {});
}

result<void> check_can_create(const options& o, const local_node& node) {
  return check_is_new(o, node)
      .and_then([] { return takeover::check_pacemaker_inactive(); })
      .and_then([&] { return check_seeds_replaceable(node); })
      .and_then([&] { return check_can_start(node); });
}

result<void> create_cluster(const options& o, local_node& node) {
  auto lock = check_can_create(o, node).and_then([&] { return lock_node(node); });
  if (!lock) return std::unexpected(lock.error());
  auto key = ensure_key(node);
  if (!key) return std::unexpected(key.error());
  const auto& own_key = key->identity.public_key();
  bool stale_daemon = node.removed || key->is_new || node.text != node.old_text || !node.settings.seeds.empty();
  return (stale_daemon ? stop_daemon(node) : result<void>())
      .and_then([&] { return write_node_file(node, {}); })
      .and_then([&] { return node.removed ? clear_removal(node, false) : result<void>(); })
      .and_then([&] { return start_daemon(node); })
      .and_then([&] { return form(o, node, own_key); })
      .and_then([&] { // this seed is what check_is_new() finds
        return write_node_file(node, {{node.settings.name, node.addresses, own_key}});
      });
}

std::string tolerate_text() {
  if (!is_virtual_machine()) return {};
  return fmt::format("This is a virtual machine, so `tolerate` is {0}: a node may pause for that long, as during a\n"
                     "snapshot, and a failover begins after {0}. Change it with `troupe set cluster.tolerate TIME`.\n",
                     conf::text_of(virtual_machine_tolerate));
}

int report(const options& o, const local_node& node, const console::node_status& status, const config::cluster& c,
           bool changed) {
  const auto* self = config::find_node(c, status.node);
  if (self == nullptr) return fail(o, status.node.text + " was removed from the cluster. Run `troupe join`.");
  if (!o.cluster.empty() && o.cluster != c.name)
    return fail(o, because(refusal_kind::already_exists),
                fmt::format("this node already belongs to cluster {}. Omit --cluster, or rename the cluster with "
                            "`troupe set cluster.name {}`.",
                            c.name, o.cluster));
  auto wanted = *self;
  wanted.site = o.site;
  if (auto conflict = conf::join_conflict(*self, wanted); !conflict.empty())
    return fail(o, because(refusal_kind::conflict), conflict);
  auto out = node_json(node, c.name, *self, changed);
  out["tolerate_ms"] = std::chrono::duration_cast<std::chrono::milliseconds>(c.tolerate).count();
  out["token"] = nullptr;
  out["join_command"] = nullptr;
  auto text =
      fmt::format("Cluster {} {}. Node {} is online at {}.\n", c.name, node.is_member() ? "already exists" : "created",
                  self->name.text, conf::text_of(self->addresses.front()));
  if (!node.is_member()) text += tolerate_text();
  if (o.dry_run) return end_dry_run(o, changed, out);
  if (!o.no_token) {
    auto token = create_token(node.daemon, status, {}, o.lifetime);
    if (!token) return fail(o, "the cluster is running, but no token was created: " + token.error().text);
    out["token"] = token->text;
    out["join_command"] = token->join_command;
    text += token->instructions;
  }
  if (c.fencing == config::fencing_policy::none)
    text += "When three nodes have joined, add a virtual IP with `troupe address add`.\n"
            "With two nodes, also give it the option --pair-failover.\n"
            "Other resources need fencing to fail over: run `troupe device add`.\n";
  o.json ? print(out) : fmt::print("{}", text);
  return good;
}

int preview(const options& o, const local_node& node) {
  if (auto possible = node.is_member() ? check_can_start(node) : check_can_create(o, node); !possible)
    return fail(o, possible.error().text);
  const auto& name = node.settings.name.text;
  if (!o.json && node.is_member())
    fmt::print("trouped would be started as node {} of cluster {}.\n", name, node.cluster);
  else if (!o.json)
    fmt::print("Cluster {} would be created, with node {} at {}.\n{}",
               o.cluster.empty() ? std::string(default_cluster_name) : o.cluster, name,
               conf::text_of(node.addresses.at(0)), tolerate_text());
  return end_dry_run(o, true, {{"node", name}});
}

int run(const options& o) {
  auto node = inspect_node(o, {});
  if (!node) return fail(o, node.error().text);
  bool changed = !node->is_member() || !is_running(*node);
  if (o.dry_run && changed) return preview(o, *node);
  auto started = o.dry_run ? result<void>() : node->is_member() ? resume_member(*node) : create_cluster(o, *node);
  auto status = started.and_then([&] { return wait_until_online(*node); });
  if (!status) return fail(o, status.error().text);
  auto active = query_config(node->daemon);
  return active ? report(o, *node, *status, active->configuration, changed) : fail(o, active.error().text);
}

} // namespace setup::setup_command

void add_setup(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "setup", "Create a cluster with this machine as its first node",
                      "  troupe setup\n"
                      "  troupe setup --cluster shop --name n1 --address 10.0.0.1 --address 10.1.0.1\n\n"
                      "The command creates the key and node.toml, starts trouped, and prints the\n"
                      "`troupe join` command for the other nodes. Open port 5410 between the nodes, for\n"
                      "UDP and TCP. It is safe to run the command again.\n\n"
                      "On a virtual machine, `tolerate` is set to 10s, so that a snapshot causes no\n"
                      "failover.");
  auto o = std::make_shared<setup::setup_command::options>();
  setup::add_name_option(sub, "--cluster", o->cluster, "The cluster's name (default: troupe)");
  auto* lifetime = setup::add_ttl_option(sub, o->lifetime);
  sub.add_flag("--no-token", o->no_token, "Do not create a join token")->excludes(lifetime);
  sub.add_flag("--force", o->force, "Create a cluster although node.toml has seeds");
  setup::add_node_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return setup::setup_command::run(*o); }; });
}

} // namespace troupe::cli

// troupe join TOKEN: add this machine to a cluster.
//
// The key is written first, then the cluster adds the node, and only then node.toml is written and the daemon started.
// The cluster recognizes the key, so the command can be repeated after any of these steps.
#include "conf/membership/join_conflict.hpp"
#include "conf/saved_text.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/configured_pair.hpp"
#include "tools/troupe/setup/daemon_control.hpp"
#include "tools/troupe/setup/network.hpp"
#include "tools/troupe/setup/node_files.hpp"
#include "tools/troupe/setup/options.hpp"
#include "tools/troupe/setup/queries.hpp"
#include "tools/troupe/setup/replacement.hpp"
#include "tools/troupe/takeover/guard.hpp"
#include "tools/troupe/terminal.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace setup::join_command {

namespace protocol = transport::enrollment;

constexpr std::size_t max_token_file = 4096;
constexpr std::chrono::seconds max_wait_of_member{3}; // for a sponsor, which a member does not need
constexpr std::chrono::seconds max_wait_for_election{10};

struct options : node_options {
  std::string token, token_file;
  command::node_role role{};
  bool no_start = false;
};

result<protocol::join_token> read_token(const options& o) {
  if (o.token == "-" || o.token_file == "-") return protocol::parse_token(hidden_line("Join token: "));
  if (o.token_file.empty()) return protocol::parse_token(o.token);
  return conf::read_text_file(o.token_file, max_token_file).and_then([](const conf::file_content& file) {
    return protocol::parse_token(file.text);
  });
}

config::address address_of(const transport::endpoint& at) {
  return conf::parse_address(to_text(at)).value();
}

config::node wanted_node(const options& o, const local_node& node) {
  config::node n;
  n.name = node.settings.name;
  n.witness = o.role == command::node_role::witness;
  n.light = o.role == command::node_role::light;
  n.site = o.site;
  return n;
}

result<void> check_can_join(const options& o, const local_node& node, const protocol::join_token& token) {
  for (const auto& a : node.addresses)
    if (conf::is_loopback(a.host) && !conf::is_loopback(address_of(token.contacts.front().address).host))
      return failure("other nodes cannot reach " + conf::text_of(a) + ". Choose another address with --address.");
  // A witness runs nothing, so it may share a machine with Pacemaker.
  return (o.role == command::node_role::witness ? result<void>() : takeover::check_pacemaker_inactive())
      .and_then([&] { return check_seeds_replaceable(node); })
      .and_then([&] { return check_can_start(node); });
}

protocol::client ask_to_join(const options& o, const local_node& node, const protocol::join_token& token,
                             const conf::identity& key) {
  protocol::applicant who{{node.settings.name, key.public_key(), {}}, o.role, o.site, known_level};
  for (const auto& a : node.addresses) who.node.addresses.push_back(endpoint_of(a));
  transport::seed_bytes seed;
  std::ranges::copy(key.seed(), seed.bytes().begin());
  protocol::client client(token, who, {who.node.name, seed},
                          [](std::span<std::byte> out) { env::posix_entropy().fill(out); });
  run_exchange(client, node.is_member() ? max_wait_of_member : std::chrono::seconds{o.wait});
  return client;
}

int report_refusal(const options& o, const protocol::join_token& token, const std::optional<protocol::reply>& reply) {
  std::vector<std::string> asked;
  for (const auto& each : token.contacts) asked.push_back(to_text(each.address));
  auto why = reply ? "cannot join: " + reply->detail
                   : fmt::format("no answer from {} within {} s. Check that trouped is running there, that the port is "
                                 "open for UDP and TCP, and that `troupe token list` there shows token {}.",
                                 fmt::join(asked, ", "), o.wait, command::id_of_token(token.key_pair().key()).text);
  if (o.json)
    print(with_cause({{"error", why}, {"reason", reply ? name_of(reply->result) : "no-answer"}},
                     because(reply ? refusal_kind::join_refused : refusal_kind::no_answer)));
  return fail(why);
}

// A daemon that is in no cluster must be restarted to read its seeds.
result<void> configure(local_node& node, const protocol::reply& admission, bool same_cluster) {
  std::vector<conf::seed> seeds;
  for (const auto& each : admission.seeds) {
    seeds.push_back({each.name, {}, each.key});
    for (const auto& at : each.addresses) seeds.back().addresses.push_back(address_of(at));
  }
  std::ranges::sort(seeds, {}, &conf::seed::name);
  bool restart = node.removed || (!node.is_member() && seeds != node.settings.seeds);
  return (restart ? stop_daemon(node) : result<void>())
      .and_then([&] { return write_node_file(node, seeds); })
      .and_then([&] { return node.removed ? clear_removal(node, same_cluster) : result<void>(); });
}

// So that `status` shows the final quorum right after the last join. An offline node can delay the election for good.
void wait_for_election(const local_node& node, const config::cluster& c) {
  auto wanted = config::electors(c);
  if (std::ranges::count(wanted, node.settings.name) == 0) return;
  poll_until(max_wait_for_election, [&] {
    auto s = query_status(node.daemon);
    return is_online(s) && std::ranges::includes(s->cluster->voters, wanted, {}, &console::voter_line::node);
  });
}

// A new machine that has fence devices already has inherited them from the machine that it replaces.
void print_fencing_advice(const config::cluster& c, const config::node& self, bool is_new_machine) {
  const auto devices = devices_of(c, self.name);
  const bool is_pair = is_configured_as_plain_pair(c);
  if (is_pair && !c.resources.empty() && std::ranges::all_of(c.resources, &config::resource::pair_failover))
    return fmt::print("The addresses survive the loss of either node. Changes of the configuration need the voter.\n");
  if (devices.empty() && !self.witness && c.fencing != config::fencing_policy::off)
    fmt::print(
        "{} has no fence device yet, so its resources cannot fail over automatically. See `troupe device --help`.\n",
        self.name.text);
  if (devices.empty() && is_pair && c.fencing != config::fencing_policy::off)
    std::puts(std::ranges::any_of(c.resources, &config::resource::pair_failover)
                  ? "Addresses with pair-failover need none: they survive the loss of either node."
                  : "A virtual IP needs none if you add it with `troupe address add --pair-failover`.");
  if (!devices.empty() && is_new_machine)
    fmt::print("Fence devices of {}: {}. If this machine has another BMC or plug, correct them now with `troupe set`.\n"
               "Then run `troupe device test`.\n",
               self.name.text, fmt::join(devices, ", "));
}

int report_online(const options& o, const local_node& node, bool changed) {
  auto active =
      wait_until_online(node).and_then([&](const console::node_status&) { return query_config(node.daemon); });
  if (!active) return fail(o, active.error().text);
  const auto& c = active->configuration;
  const auto* self = config::find_node(c, node.settings.name);
  if (self == nullptr)
    return fail(o, "the running trouped has another node name than " + node.file + ". Fix the file.");
  if (auto conflict = conf::join_conflict(*self, wanted_node(o, node)); !conflict.empty())
    return fail(o, because(refusal_kind::conflict), conflict);
  if (o.dry_run) return end_dry_run(o, changed, node_json(node, c.name, *self, changed));
  if (changed) wait_for_election(node, c);
  if (o.json) {
    print(node_json(node, c.name, *self, changed));
    return good;
  }
  fmt::print("Node {} {} cluster {} and is online at {}.\n", self->name.text, changed ? "joined" : "is already in",
             c.name, conf::text_of(self->addresses.front()));
  if (changed && self->opt_in)
    fmt::print("{0} runs only the resources that a location assigns to it. On a full node, run `troupe constraint add "
               "location RESOURCE {0} score=0`.\n",
               self->name.text);
  print_fencing_advice(c, *self, changed && !node.is_member());
  return good;
}

int report_not_started(const options& o, const local_node& node, const public_key& key, bool changed) {
  auto self = wanted_node(o, node);
  self.key = key;
  self.addresses = node.addresses;
  auto out = node_json(node, {}, self, changed);
  out["cluster"] = nullptr;
  o.json ? print(out)
         : fmt::print("Node {} is configured. Start `trouped --config {}` to bring it online.\n", self.name.text,
                      node.file);
  return good;
}

// The cluster has no way to judge a token without using it, so only this machine is checked.
int preview(const options& o, const local_node& node, const protocol::join_token& token) {
  if (auto possible = check_can_join(o, node, token); !possible) return fail(o, possible.error().text);
  if (!o.json)
    fmt::print("This machine would ask {} to join as node {}. The cluster has not checked the token or the name.\n",
               to_text(token.contacts.front().address), node.settings.name.text);
  return end_dry_run(o, true, {{"node", node.settings.name.text}});
}

int enroll(const options& o, local_node& node, const protocol::join_token& token, bool same_cluster) {
  auto lock = check_can_join(o, node, token).and_then([&] { return lock_node(node); });
  if (!lock) return fail(o, lock.error().text);
  auto key = ensure_key(node);
  if (!key) return fail(o, key.error().text);
  auto client = ask_to_join(o, node, token, key->identity);
  if (node.is_member() && !client.finished() && !o.no_start) { // the cluster may need this node for quorum
    auto resumed = resume_member(node);
    return resumed ? report_online(o, node, true) : fail(o, resumed.error().text);
  }
  if (!client.finished() || client.last_reply()->result != protocol::verdict::admitted) {
    if (key->is_new && !client.may_be_admitted()) ::unlink(node.settings.identity.c_str());
    return report_refusal(o, token, client.last_reply());
  }
  auto before = node.old_text;
  auto done = configure(node, *client.last_reply(), same_cluster);
  if (done && !o.no_start) done = start_daemon(node);
  if (!done)
    return fail(o,
                fmt::format("{} was added to the cluster, but is not online: {}\nFix the cause, and run this command "
                            "again.",
                            node.settings.name.text, done.error().text));
  if (!o.no_start) return report_online(o, node, true);
  return report_not_started(o, node, key->identity.public_key(), node.removed || node.text != before);
}

int run(const options& o) {
  auto token = read_token(o);
  if (!token) return fail(o, because(refusal_kind::invalid_argument), token.error().text);
  auto node = inspect_node(o, token->contacts);
  if (!node) return fail(o, node.error().text);
  bool same_cluster = node->lineage && protocol::tag_of(*node->lineage) == token->cluster;
  if (node->is_member() && !same_cluster)
    return fail(o, because(refusal_kind::already_exists),
                fmt::format("this machine already belongs to another cluster, named {}. Run `troupe node remove {}` "
                            "on another node of that cluster. If it has no other node or no longer lists this one, "
                            "stop trouped and empty {}.",
                            node->cluster, node->settings.name.text, node->settings.data));
  if (node->is_member() && is_online(query_status(node->daemon))) return report_online(o, *node, false);
  return o.dry_run ? preview(o, *node, *token) : enroll(o, *node, *token, same_cluster);
}

} // namespace setup::join_command

void add_join(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "join", "Add this machine to a cluster",
                      "  troupe join TOKEN\n"
                      "  troupe join TOKEN --witness\n"
                      "  troupe join --token-file /root/token --name n2 --address 10.0.0.2\n\n"
                      "Get the token from `troupe setup` or `troupe token create`. The command creates\n"
                      "the key and node.toml, starts trouped, and waits until the node is online. It is\n"
                      "safe to run it again. Witnesses and light nodes join as restricted nodes.\n\n"
                      "To replace a node and keep its fence devices and locations, shut it down or\n"
                      "fence it. Then use a new token from `troupe token create --replace NAME`.\n\n"
                      "Other users of this machine can see a token on the command line. Use `-` or\n"
                      "--token-file to avoid that.");
  auto o = std::make_shared<setup::join_command::options>();
  auto* token = sub.add_option("TOKEN", o->token, "The token, or - to read it from standard input");
  sub.add_option("--token-file", o->token_file, "Read the token from a file")->type_name("FILE")->excludes(token);
  setup::add_role_flags(sub, o->role, "Join as");
  sub.add_flag("--no-start", o->no_start, "Do not start trouped");
  setup::add_node_options(sub, *o);
  setup::add_name_option(sub, "--instance", o->instance, "Use the unit troupe-witness@NAME")
      ->needs("--witness")
      ->excludes("--directory");
  sub.callback([o, &chosen] {
    if (o->token.empty() && o->token_file.empty()) throw CLI::RequiredError("TOKEN or --token-file");
    chosen = [o] { return setup::join_command::run(*o); };
  });
}

} // namespace troupe::cli

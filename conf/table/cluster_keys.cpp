// The keys of [cluster], [node.NAME] and [access].
#include "conf/keys.hpp"
#include "conf/table/sections.hpp"
#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/token_access.hpp"

namespace troupe::conf::rows {

static row<config::cluster> health_key() {
  using scores = config::health_scores;
  return key_group(
      "health", &config::cluster::health, "Add each node's `#health` attributes to all scores on that node.",
      {
          key("red", &scores::red, any_score(), "Score of an attribute with the value `red`.").always_written(),
          key("yellow", &scores::yellow, any_score(), "Score of an attribute with the value `yellow`."),
          key("green", &scores::green, any_score(), "Score of an attribute with the value `green`."),
          key("base", &scores::base, any_score(), "Score that is added once for each node."),
      });
}

section_spec cluster_section() {
  using config::cluster;
  using quorum = config::no_quorum_policy;
  using loss = config::mass_loss_policy;
  using placement = config::placement_policy;
  using removal = config::removal_policy;
  row_list<cluster> keys{
      key("name", &cluster::name, name({"shop"}), "Name of the cluster.").required(R"("shop")"),
      key("tolerate", &cluster::tolerate, time_span(min_tolerate, max_tolerate),
          "How long a node may be unresponsive without being declared lost. Most timers are derived from this value."),
      key("restart-grace", &cluster::restart_grace, time_span(100ms, 10min),
          "How long the daemon may be down while its machine still responds, before the node is declared lost."),
      key("boot-grace", &cluster::boot_grace, time_span(1s, 1h),
          "How long the cluster waits for a node that has not been seen since the cluster was formed or restarted as a "
          "whole. Also how long a sole voter waits for its peer after a boot."),
      key("late-margin", &cluster::late_margin, time_span(100ms, 1h),
          "How long a node gets no actions after an attempt to power it off, because the power may still go off. If "
          "the "
          "fence agent may still be running, the device's `timeout` is added."),
      key("no-quorum", &cluster::no_quorum, one_of<quorum>({{"stop", quorum::stop}, {"freeze", quorum::freeze}}),
          "What a node without quorum does. `stop`: stop its resources. `freeze`: keep them running and start nothing. "
          "Exactly half of the voters, and a node that can reach a stalled quorum, keep their resources in both "
          "cases."),
      key("mass-loss", &cluster::mass_loss, one_of<loss>({{"wait", loss::wait}, {"fence", loss::fence}}),
          "How to treat further unresponsive nodes after two (in a large cluster, a quarter) were lost within 10 x "
          "`tolerate`. `wait`: no fencing or failover until they respond. `fence`: like any lost node."),
      key("stickiness", &cluster::stickiness, any_score(),
          "Default for how strongly a resource prefers its current node. A high value prevents failback.")
          .always_written(),
      key("fencing", &cluster::fencing, one_of<config::fencing_policy>({{"off", config::fencing_policy::off}}),
          "Disable fencing and assume that a lost node is off. This risks split brain: if the node is only "
          "disconnected, its resources run twice until it reconnects, stops them and rejoins."),
      key("placement", &cluster::placement,
          one_of<placement>(
              {{"spread", placement::spread}, {"balanced", placement::balanced}, {"packed", placement::packed}}),
          "How to choose among nodes with equal scores. `spread`: fewest resources. `balanced`: most free capacity. "
          "`packed`: the first node."),
      key("shutdown-lock", &cluster::shutdown_lock, time_span(1s, config::longest_shutdown_lock),
          "How long resources stay stopped and wait for a node that was shut down gracefully, instead of moving."),
      key("on-removal", &cluster::on_removal, one_of<removal>({{"stop", removal::stop}, {"release", removal::release}}),
          "What happens to a resource that is removed from the configuration. `release` leaves healthy instances "
          "running; those that have failed, are in transition or are on a lost node are still stopped."),
      key("max-operations", &cluster::max_operations,
          count(config::lowest_max_operations, config::highest_max_operations),
          "How many agent calls a node runs at a time, including those that only wait. Lower it if many simultaneous "
          "starts overload the memory or the storage."),
      health_key(),
      key("attributes", &cluster::attributes, parameters(),
          "Initial values of cluster attributes, which agents read with `crm_attribute --type crm_config`. A value "
          "that "
          "an agent sets overrides them. `hold-level = true` prevents the automatic raise of the cluster level after "
          "an upgrade, so that a downgrade stays possible. Any value but `false` counts as `true`."),
  };
  auto out = single_section("cluster", "Settings for the whole cluster.", keys);
  out.required = true;
  return out;
}

static format<public_key> node_key() {
  return {string_type("public key", config::max_name, "^troupe-ed25519:[A-Za-z0-9+/]{43}=$", {}), as_public_key(),
          [](const public_key& k) { return value{{}, text_of(k)}; }};
}

static format<config::address> node_address() {
  return {string_type("address", config::max_text,
                      R"(^(([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]+)?|[0-9A-Fa-f:.]+)$)", {"10.0.0.1:5410"}),
          as_address(), [](const config::address& a) { return value{{}, text_of(a)}; }};
}

section_spec node_section() {
  using config::node;
  auto is_guest = [](const node& n, const config::cluster&) { return value{{}, !n.runs_in.empty()}; };
  row_list<node> keys{
      key("key", &node::key, node_key(), "The node's public key, as printed by `troupe keygen`. Each node has its own.")
          .required(R"("troupe-ed25519:...")"),
      key("addresses", &node::addresses, list_of(node_address(), 1, config::max_addresses),
          "Where other nodes reach this node, one address for each network. They are tried in this order.")
          .required(R"(["10.0.0.1:5410"])"),
      key("voter", &node::voter, boolean(), "Whether the node has a quorum vote.").if_unset("chosen automatically"),
      key("witness", &node::witness, boolean(), "The node only votes and never runs resources, like a qdevice."),
      key("light", &node::light, boolean(), "The node runs resources, but does not vote or store the replicated log.")
          .by_default("`false`; with `runs-in`, `true`", is_guest),
      key("runs-in", &node::runs_in, typed<resource_name>(name_of_resource()),
          "Makes the node a guest. Names the resource that is its virtual machine."),
      key("site", &node::site, name({"a", "b"}),
          "The data centre that the node is in. It is also the attribute `site`."),
      key("restricted", &node::restricted, boolean(),
          "The node may report on itself but not change the cluster, and gets only the secrets that it needs."),
      key("always-fence", &node::always_fence, boolean(),
          "Fence the node when it is lost, even if it runs no resource. Use it for hypervisors."),
      key("evacuate", &node::evacuate, boolean(),
          "After the node is fenced, start nothing on it until its instances are evacuated. Implies `always-fence`."),
      key("opt-in", &node::opt_in, boolean(),
          "The node runs and probes only the resources that a location assigns to it."),
      key("attributes", &node::attributes, parameters(),
          "Up to 64 node attributes for conditions and agents. Values from an agent or from `troupe attribute set` "
          "override them."),
      key("capacity", &node::capacity, amounts(),
          "What the node offers to resources with `uses`, such as CPUs or memory."),
  };
  return section_by_name("node", &config::cluster::nodes, config::max_nodes, name_of_node(), "A cluster node.", keys);
}

// passwd(5) excludes ':' and control characters. Directory services allow spaces.
static std::optional<std::string> read_user(const slot& s, config::right right) {
  auto user = as_text(config::max_user_name + 1)(s);
  if (!user) return std::nullopt;
  auto forbidden = [](char c) { return c == ':' || static_cast<unsigned char>(c) < ' '; };
  if (user->empty() || *user == "%" || std::ranges::any_of(*user, forbidden))
    return s.wrong("invalid user or group name", R"(write "alice" for a user or "%ops" for a group)");
  if (!user->starts_with(config::api_token_mark)) return user;
  if (!config::is_open_to_tokens(right))
    return s.wrong("an API token cannot have this right", "remove " + *user + "; list only users and groups here");
  if (auto fault = name_fault(user->substr(1)); !fault.empty())
    return s.wrong("invalid token name: " + fault, R"(write "@ci" for a token from `troupe token create --api ci`)");
  return user;
}

static row<config::cluster> right_key(config::right right, const char* description) {
  using users = std::set<std::string>;
  auto get = [right](const config::cluster& c) {
    auto found = c.access.find(right);
    return found == c.access.end() ? users{} : users(found->second.begin(), found->second.end());
  };
  auto set = [right](config::cluster& c, const users& all) {
    if (!all.empty()) c.access[right].assign(all.begin(), all.end());
  };
  const auto* type = config::is_open_to_tokens(right) ? "user, %group or @token" : "user or %group";
  auto user = checked_text(string_type(type, config::max_user_name + 1, "^[^:]+$", {"alice", "%ops"}),
                           [right](const slot& s) { return read_user(s, right); });
  return computed_key<config::cluster>(name_of(right), get, set, collection_of<users>(user, 0, config::max_granted),
                                       description);
}

section_spec access_section() {
  using config::right;
  row_list<config::cluster> keys{
      right_key(right::standby, "Allows `troupe standby`, `troupe unstandby` and `troupe rolling`."),
      right_key(right::maintenance, "Allows `troupe maintenance`."),
      right_key(right::move,
                "Allows `troupe switchover`, `troupe move`, `troupe unmove`, `troupe ban` and `troupe unban`."),
      right_key(right::start, "Allows `troupe start`, `troupe stop` and `troupe restart`."),
      right_key(right::cleanup, "Allows `troupe cleanup`."),
      right_key(right::fence, "Allows `troupe fence`, including the confirmation that a node is off."),
      right_key(right::attributes, "Allows `troupe attribute` and the attribute commands of agents."),
      right_key(right::values, "Shows the parameter values, arguments and agent output that read-only users do not "
                               "see. Recognized passwords stay "
                               "masked.")
          .since(feature::value_access),
  };
  return single_section("access", "Permissions for users other than root, and for API tokens.", keys);
}

} // namespace troupe::conf::rows

// The whole, the cluster's options, its nodes, and the mending of what validate() refuses.
#include "tools/pacemaker/import/draft.hpp"

#include "conf/conflicts/conflicts.hpp"
#include "conf/toml/units.hpp"
#include "tools/pacemaker/cib/digests.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/agent_data.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

namespace {

// What the import understands, or what does not matter to us; anything else is told by name.
constexpr std::string_view known_options =
    " cluster-infrastructure cluster-name cluster-recheck-interval concurrent-fencing dc-deadtime dc-version"
    " default-resource-stickiness default_resource_stickiness enable-startup-probes expected-quorum-votes"
    " fencing-action fencing-enabled fencing-timeout fencing-watchdog-timeout have-watchdog is-managed-default"
    " last-lrm-refresh maintenance-mode no-quorum-policy no_quorum_policy node-health-strategy placement-strategy"
    " node-health-base node-health-green node-health-red node-health-yellow"
    " shutdown-lock-limit start-failure-is-fatal stop-removed-resources"
    " shutdown-lock startup-fencing startup_fencing stonith-action stonith_action stonith-enabled stonith_enabled"
    " stonith-timeout stonith_timeout stop-all-resources stop-orphan-actions stop_orphan_actions"
    " stop-orphan-resources stop_orphan_resources symmetric-cluster symmetric_cluster stonith-watchdog-timeout ";

} // namespace

std::string usable_name(std::string_view name) {
  std::string out;
  for (char c : name.substr(0, config::max_name)) {
    bool word = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    bool good = word || (!out.empty() && (c == '.' || c == '_' || c == '-'));
    out += good ? c : out.empty() ? 'x' : '-';
  }
  return out.empty() ? "x" : out;
}

conf::abilities all_abilities(const cib::contents& from) {
  conf::abilities can{.standards = {"ocf", "systemd", "lsb"}, .promotable = true, .notify = true, .many_on_a_node = true};
  auto visit = [&](auto& self, const cib::resource& r) -> void {
    std::string standard{r.standard};
    bool listed = std::find(can.standards.begin(), can.standards.end(), standard) != can.standards.end();
    if (!standard.empty() && !listed) can.standards.push_back(standard);
    for (auto& c : r.children) self(self, c);
  };
  for (auto& r : from.resources) visit(visit, r);
  return can;
}

drafter::drafter(const cib::contents& from, const sched::input& in, const conf::abilities& can,
                 const proof_judge& no_proof, const service_lookup& find_service)
  : from_(from)
  , in_(in)
  , can_(can)
  , no_proof_(no_proof)
  , find_service_(find_service) {
  for (auto r : ids_of(in.resources)) ids_.emplace(in.resources[r].name, r);
}

draft draft_of(const cib::contents& from, const sched::input& in, const conf::abilities& can,
               const proof_judge& no_proof, const service_lookup& find_service) {
  return drafter{from, in, can, no_proof, find_service}.run();
}

draft drafter::run() {
  options();
  nodes();
  resources();
  devices();
  storage();
  guests();
  stickiness();
  booth();
  constraints();
  alerts();
  unsaid(cib::cib_element(from_.owner->xml).child("configuration"), "");
  mend();
  priorities();
  return std::move(out_);
}

void drafter::options() {
  auto& c = out_.cluster;
  auto& o = in_.settings;
  auto options = cib::evaluate(
      from_.options, {.now = in_.now, .attribute = {}, .standard = {}, .provider = {}, .agent = {}, .op_name = {}});
  if (std::ranges::any_of(from_.options, [](auto& set) { return set.when.has_value(); }))
    differs("option rule", "rule-based cluster options were fixed at their current values");
  auto name = options.find("cluster-name");
  c.name = name == options.end() ? "imported" : usable_name(name->second);
  c.fencing = o.fencing ? config::fencing_policy::none : config::fencing_policy::off;
  c.no_quorum =
      o.without_quorum == sched::no_quorum::freeze ? config::no_quorum_policy::freeze : config::no_quorum_policy::stop;
  if (o.without_quorum != sched::no_quorum::freeze && o.without_quorum != sched::no_quorum::stop)
    out_.notes.push_back({!o.quorate, "no-quorum-policy",
                          "no-quorum-policy: only \"stop\" and \"freeze\" are supported; using \"stop\""});
  auto set_to = [&](cib::text option) {
    auto found = options.find(option);
    return found != options.end() && cib::to_interval_ms(found->second).value_or(1) != 0;
  };
  bool relied_on = o.watchdog && (set_to("stonith-watchdog-timeout") || set_to("fencing-watchdog-timeout"));
  by_watchdog_ = relied_on && c.no_quorum == config::no_quorum_policy::stop;
  if (by_watchdog_)
    remark("watchdog",
           "stonith-watchdog-timeout: resources accept watchdog fencing; add [watchdog] to each node.toml");
  else if (relied_on)
    differs("watchdog", "stonith-watchdog-timeout: watchdog fencing cannot be combined with no-quorum = \"freeze\"");
  if (!o.startup_fencing && o.fencing)
    differs("startup-fencing", "startup-fencing=false: a node that was never seen is not assumed to be off");
  if (!o.concurrent_fencing) remark("concurrent-fencing", "concurrent-fencing=false: nodes are always fenced in parallel");
  if (!o.startup_probes)
    differs("enable-startup-probes", "enable-startup-probes=false: every node probes its resources");
  if (!o.stop_orphans) c.on_removal = config::removal_policy::release;
  if (o.shutdown_lock) shutdown_lock();
  placement();
  if (o.maintenance) remark("maintenance-mode", "maintenance-mode=true: not stored in this file; run `troupe "
                                                "maintenance on`");
  if (o.stop_all) remark("stop-all-resources", "stop-all-resources=true: not stored in this file; run `troupe stop` "
                                               "for each resource");
  for (auto& [option, value] : options)
    if (!is_cluster_option(option))
      cluster_attribute(option, value);
    else if (known_options.find(fmt::format(" {} ", option)) == std::string_view::npos)
      remark("option", fmt::format("option {}={}: not supported", option, value));
}

void drafter::shutdown_lock() {
  std::chrono::seconds limit{in_.settings.shutdown_lock_limit};
  bool fits = limit.count() > 0 && limit <= config::longest_shutdown_lock;
  out_.cluster.shutdown_lock = fits ? limit : config::longest_shutdown_lock;
  if (!fits) remark("shutdown-lock", "shutdown-lock: resources wait at most one week for their node");
}

// The cluster's is what most resources have, so that few have to say it.
void drafter::stickiness() {
  std::map<std::int32_t, std::size_t> count;
  for (auto& r : out_.cluster.resources) ++count[r.stickiness->value()];
  auto most = std::max_element(count.begin(), count.end(), [](auto& a, auto& b) { return a.second < b.second; });
  out_.cluster.stickiness = score{most == count.end() ? in_.settings.stickiness : most->first};
  for (auto& r : out_.cluster.resources)
    if (r.stickiness == out_.cluster.stickiness) r.stickiness.reset();
}

void drafter::nodes() {
  std::set<sched::node_id> containers; // what the peer takes for nodes, and we do not
  for (auto& b : in_.bundles)
    for (auto& part : b.parts) containers.insert(part.guest);
  for (auto id : ids_of(in_.nodes)) {
    auto& n = in_.nodes[id];
    if (containers.contains(id)) continue;
    if (n.ping) {
      differs("ping node", fmt::format("node {}: type \"ping\" is not supported; left out", n.name));
      continue;
    }
    bool full = n.kind == sched::node_kind::cluster;
    auto most = full ? config::max_full_nodes : config::max_nodes;
    if (out_.cluster.nodes.size() >= most) {
      differs("number of nodes", fmt::format("node {}: more than {} nodes; left out", n.name, most));
      continue;
    }
    config::node to;
    to.name = node_name{usable_name(n.name)};
    bool taken =
        std::any_of(out_.cluster.nodes.begin(), out_.cluster.nodes.end(), [&](auto& x) { return x.name == to.name; });
    if (taken) {
      differs("name", fmt::format("node {}: the converted name {} is already in use; left out", n.name, to.name.text));
      continue;
    }
    if (to.name.text != n.name) differs("name", fmt::format("node {}: invalid name; renamed to {}", n.name, to.name.text));
    auto stand_in = simulate::md5_hex(n.name); // 32 characters: as long as a key
    for (std::size_t i = 0; i < to.key.bytes.size(); ++i) to.key.bytes[i] = static_cast<std::byte>(stand_in[i]);
    constexpr std::size_t hosts = 254; // of the network that is for examples; more take further ports
    auto place = out_.cluster.nodes.size();
    to.addresses = {{fmt::format("192.0.2.{}", place % hosts + 1), static_cast<std::uint16_t>(5410 + place / hosts)}};
    if (!full) light_node(n, to);
    if (n.base.value() != 0) differs("node score", fmt::format("node {}: node scores are not supported", n.name));
    if (n.standby)
      remark("standby",
             fmt::format("node {}: standby is not stored in this file; run `troupe standby {}`", n.name, to.name.text));
    if (n.maintenance)
      remark("maintenance",
             fmt::format("node {}: maintenance is not stored in this file; run `troupe maintenance on {}`",
                         n.name, to.name.text));
    attributes(n, to);
    out_.sections.push_back({conf::named_kind::node, to.name.text});
    out_.cluster.nodes.push_back(std::move(to));
  }
}

// Also what agents have noted there for ever: they find it again.
void drafter::attributes(const sched::node& n, config::node& to) {
  auto from = std::ranges::find(from_.nodes, cib::text{n.name}, &cib::node::uname);
  if (from == from_.nodes.end()) return;
  to.capacity = amounts(from->utilization, "node " + n.name);
  for (auto& [name, value] : cib::evaluate(from->attributes, at(in_.now))) {
    if (name == "standby" || name == "maintenance") continue; // operators' words
    if (name.starts_with("#health"))
      remark("health", fmt::format("node {0}: health is not stored in this file; run `troupe attribute set {1} '{2}' "
                                   "{3}`", n.name, to.name.text, name, value));
    else if (!conf::name_fault(name).empty() || to.attributes.size() == config::max_attributes)
      differs("node attribute", fmt::format("{} of {}: invalid name, or too many attributes; left out", name, n.name));
    else
      to.attributes.emplace(name, value);
  }
}

// --- what validate() still refuses is left out, and said ---

void drafter::mend() {
  auto sorted = [](config::cluster c) {
    auto by_name = [](auto& list) {
      std::sort(list.begin(), list.end(), [](auto& a, auto& b) { return a.name < b.name; });
    };
    by_name(c.nodes), by_name(c.resources), by_name(c.groups), by_name(c.devices);
    return c;
  };
  if (out_.cluster.fencing != config::fencing_policy::off && !out_.cluster.devices.empty())
    out_.cluster.fencing = config::fencing_policy::devices;
  for (bool again = true; again;) { // each turn removes something
    again = false;
    auto found = conf::validate(sorted(out_.cluster), can_);
    // Positions in a list stay true while they are removed from behind.
    std::stable_sort(found.begin(), found.end(), [](auto& a, auto& b) { return b.key < a.key; });
    for (auto& f : found)
      if (f.level == conf::severity::error) again = mend_one(f) || again;
  }
  // Pacemaker accepts these, so the converted file must too.
  for (const auto& found : conf::find_conflicts(sorted(out_.cluster))) {
    conf::allow(out_.cluster, found);
    remark("conflict", fmt::format("{}: {}; allowed with `{}`, so check that it is intended", found.key.text(), found.what,
                                   found.second.is == conf::party::kind::plug ? "shared-plugs" : "shared"));
  }
}

namespace {

template <class List>
bool remove_at(List& list, const conf::key_path& key, std::size_t& last) {
  if (key.steps().size() < 2) return false;
  auto* index = std::get_if<std::size_t>(&key.steps()[1]);
  if (!index || *index >= list.size() || *index == last) return false;
  last = *index;
  list.erase(list.begin() + static_cast<std::ptrdiff_t>(*index));
  return true;
}

} // namespace

bool drafter::mend_one(const conf::finding& f) {
  auto& path = f.key.steps();
  if (path.empty() || !std::holds_alternative<std::string>(path[0])) return false;
  auto& kind = std::get<std::string>(path[0]);
  auto& c = out_.cluster;
  std::size_t none = static_cast<std::size_t>(-1);
  bool done = kind == "location"     ? remove_at(c.locations, f.key, none)
              : kind == "colocation" ? remove_at(c.colocations, f.key, none)
              : kind == "order"      ? remove_at(c.orders, f.key, none)
                                     : false;
  if (!done && kind == "resource" && path.size() > 2) {
    auto& name = std::get<std::string>(path[1]);
    auto& key = std::get<std::string>(path[2]);
    for (auto& r : c.resources) {
      if (r.name.text != name) continue;
      if (key == "monitor" && !r.monitors.empty()) r.monitors.pop_back(), done = true;
      if (key == "target" && r.target == config::role::promoted) r.target = config::role::started, done = true;
      if (key == "promotable" && r.promotable)
        r.promotable->max = r.clone && r.clone->max ? *r.clone->max : 1, done = true;
    }
  }
  if (done) differs("refused", fmt::format("{}: {}; left out", f.key.text(), f.what));
  return done;
}

} // namespace troupe::pacemaker::import_cib

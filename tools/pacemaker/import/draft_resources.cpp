// Primitives, groups, clones.
#include "conf/cluster/defaults.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/clone_id.hpp"
#include "messages/config/numbered.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/containers.hpp"
#include "tools/pacemaker/import/draft.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::pacemaker::import_cib {

namespace {

constexpr std::uint32_t every_failure = config::max_failures;

// Units of systemd, and init scripts.
bool takes_no_more_than_a_name(cib::text standard) {
  return standard == "systemd" || standard == "lsb" || standard == "service";
}

} // namespace

bool is_in_clone(const sched::input& in, const sched::resource& r) {
  return sched::is_clone_like(r.kind) || (r.parent.valid() && is_in_clone(in, in.resources[r.parent]));
}

const sched::resource& drafter::known(cib::text id) const {
  return in_.resources[ids_.find(id)->second];
}

void drafter::resources() {
  for (auto& r : from_.resources)
    if (ids_.contains(r.id)) top(r);
  std::set<cib::text> told;
  for (auto& set : from_.operation_defaults)
    for (auto& [name, value] : set.values)
      if (name != "timeout" && name != "on-fail" && told.insert(name).second)
        remark("op_defaults", fmt::format("op_defaults {}={}: not supported", name, value));
}

void drafter::leave_out(const cib::resource& from, const std::string& feature, const std::string& why) {
  differs(feature, fmt::format("{}: {}; left out", from.id, why));
  left_out_.emplace(from.id);
  for (auto& c : from.children) left_out_.emplace(c.id);
}

void drafter::top(const cib::resource& from) {
  switch (from.kind) {
  case cib::resource_kind::primitive:
    if (from.standard == "stonith")
      device(from);
    else if (primitive(from))
      out_.sections.push_back({conf::named_kind::resource, out_.cluster.resources.back().name.text});
    break;
  case cib::resource_kind::group: group(from, {}); break;
  case cib::resource_kind::clone: clone(from); break;
  case cib::resource_kind::bundle: bundle(from); break;
  }
}

// Under which name ours will know it; nothing if another one has it already.
std::optional<std::string> drafter::name_for(const cib::resource& from, std::set<std::string>& taken) {
  if (!met_.emplace(from.id).second) return {}; // defined twice: the first counts, which was said
  auto name = usable_name(from.id);
  if (!taken.insert(name).second)
    return leave_out(from, "name", "the converted name " + name + " is already in use"), std::nullopt;
  if (name != from.id) differs("name", fmt::format("{}: invalid name; renamed to {}", from.id, name));
  return name;
}

config::parameters drafter::parameters(const cib::resource& from) {
  config::parameters known;
  for (auto& [name, value] : parameter_values(from))
    if (conf::name_fault(name).empty())
      known.emplace(name, value);
    else
      differs("parameter name", fmt::format("{}: invalid parameter name '{}'; left out", from.id, name));
  return known;
}

// With the wrong class, a probe does not find what Pacemaker has started, and the service runs twice.
std::string drafter::standard_of(const cib::resource& from) {
  if (from.standard != "service" && from.standard != "lsb") return std::string{from.standard};
  const auto found = find_service_ ? find_service_(std::string{from.agent}) : service_kind::missing;
  const auto text = [&](const char* format) { return fmt::format(fmt::runtime(format), from.id, from.agent); };
  if (from.standard == "lsb") {
    if (found != service_kind::redirected_script) return "lsb";
    // Troupe would run the script itself, and the unit that Pacemaker has started would stay active after a stop.
    differs("init script", text("{0}: lsb:{1} converted to systemd:{1}, because on this machine the init script passes "
                                "its actions to systemd"));
    return "systemd";
  }
  switch (found) {
  case service_kind::script:
    remark("service", text("{0}: service:{1} converted to lsb:{1}, because this machine has that init script; check "
                           "that all nodes have it"));
    return "lsb";
  case service_kind::unit:
    remark("service", text("{0}: service:{1} converted to systemd:{1}, because this machine has that unit; check that "
                           "no node has an init script of that name"));
    break;
  case service_kind::redirected_script:
    differs("service", text("{0}: service:{1} converted to systemd:{1}; Pacemaker runs the init script, which on this "
                            "machine passes its actions to systemd"));
    break;
  case service_kind::missing:
    differs("service", text("{0}: service:{1} is not installed on this machine, so systemd:{1} is a guess; use lsb:{1} "
                            "if the nodes have that init script, or the service can run twice"));
    break;
  }
  return "systemd";
}

bool drafter::primitive(const cib::resource& from) {
  if (known(from.id).remote_connection) return connection(from), false;
  if (replaced_by_evacuation(from)) return false;
  auto name = name_for(from, names_);
  if (!name) return false;
  auto& r = known(from.id);
  config::agent_ref agent{standard_of(from), std::string{from.provider}, std::string{from.agent}};
  bool run = std::find(can_.standards.begin(), can_.standards.end(), agent.standard) != can_.standards.end();
  if (!run)
    return leave_out(from, "agent standard", fmt::format("agent class '{}' is not supported", agent.standard)),
           false;
  auto readable = conf::parse_agent(conf::text_of(agent));
  if (!readable || *readable != agent)
    return leave_out(from, "agent standard", fmt::format("invalid agent name: {}", conf::text_of(agent))), false;
  if (r.container.valid())
    differs("container",
            fmt::format("{}: a failure restarts this resource instead of its container {}",
                        from.id, in_.resources[r.container].name));
  config::resource to;
  to.name = resource_name{*name};
  to.agent = agent;
  to.params = parameters(from);
  lock_manager(from, to);
  evacuation(from, to);
  if (takes_no_more_than_a_name(agent.standard) && !std::exchange(to.params, {}).empty())
    remark("parameters of a unit", fmt::format("{}: a unit or an init script takes no parameters; left out", from.id));
  for (auto& set : from.params)
    if (set.when) {
      differs("parameter rule", fmt::format("{}: rule-based parameters were fixed at their current values", from.id));
      break;
    }
  if (std::ranges::any_of(from.meta, [](auto& set) { return set.when.has_value(); }))
    differs("meta attribute rule", fmt::format("{}: rule-based meta attributes were fixed at their current values",
                                               from.id));
  operations(from, to);
  meta(r, to);
  migration(from, to);
  borrowed_timeouts(from, to);
  to.uses = amounts(from.utilization, from.id);
  unsaid_meta(r);
  name_of_.emplace(from.id, to.name.text);
  out_.cluster.resources.push_back(std::move(to));
  return true;
}

void drafter::meta(const sched::resource& r, config::resource& to) {
  using namespace std::chrono_literals;
  to.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
  if (by_watchdog_) to.accepts.insert(config::proof_kind::watchdog);
  if (!in_.settings.fencing) to.accepts.insert(config::proof_kind::assumed);
  to.priority = r.priority;
  to.managed = r.managed && !r.maintenance;
  to.any_health = r.allows_unhealthy;
  to.critical = r.critical;
  if (!is_in_clone(in_, r))
    to.on_twice = r.on_multiple == sched::multiple_active::stop_start  ? config::twice_policy::restart
                  : r.on_multiple == sched::multiple_active::block     ? config::twice_policy::block
                  : r.on_multiple == sched::multiple_active::stop_only ? config::twice_policy::stop
                                                                       : config::twice_policy::keep;
  if (r.maintenance) remark("maintenance", fmt::format("{}: maintenance=true converted to managed = false", r.name));
  to.stickiness = score{r.stickiness.value_or(in_.settings.stickiness)};
  if (r.target == sched::role::stopped) to.target = config::role::stopped;
  auto threshold = r.migration_threshold.value_or(0);
  if (threshold >= score::limit) threshold = 0;
  if (threshold > static_cast<std::int32_t>(every_failure))
    remark("migration-threshold",
           fmt::format("{}: migration-threshold {} changed to {}", r.name, threshold, every_failure));
  to.failure_threshold = std::min(static_cast<std::uint32_t>(threshold), every_failure);
  to.failure_timeout = within(r.failure_timeout_ms, 1s, conf::longest);
  if (to.failure_timeout && *to.failure_timeout != std::chrono::milliseconds{r.failure_timeout_ms})
    remark("failure-timeout", fmt::format("{}: failure-timeout {}ms changed to {}ms", r.name, r.failure_timeout_ms,
                                          std::chrono::floor<std::chrono::milliseconds>(*to.failure_timeout).count()));
}

void drafter::unsaid_meta(const sched::resource& r) {
  if (r.on_multiple != sched::multiple_active::stop_start && is_in_clone(in_, r))
    differs("multiple-active", fmt::format("{}: multiple-active: not supported in a clone", r.name));
  bool unfenced = std::ranges::any_of(in_.resources, [](auto& other) { return other.fence_device && other.unfences; });
  if (r.needs == sched::requirement::nothing || (r.needs == sched::requirement::unfencing && !unfenced) ||
      (r.needs == sched::requirement::quorum && in_.settings.fencing))
    differs("requires", fmt::format("{}: requires: not supported; recovery always waits for fencing", r.name));
}

// --- containers ---

std::string drafter::clone_id(const cib::resource& from, const std::string& name) {
  if (from.id == config::default_clone_id(name)) return {};
  if (usable_name(from.id) == from.id) return std::string{from.id};
  remark("clone id", fmt::format("{}: invalid name; Pacemaker's commands use {}", from.id, config::default_clone_id(name)));
  return {};
}

void drafter::bundle(const cib::resource& from) {
  using namespace std::chrono_literals;
  auto name = name_for(from, names_);
  if (!name) return;
  auto& b = *from.bundle;
  if (b.engine == "rkt") return leave_out(from, "bundle", "rkt is not supported");
  const auto* inner = from.children.empty() ? nullptr : &from.children.front();
  if (inner && inner->standard == "stonith") device(*std::exchange(inner, nullptr)); // it needs no place
  if (inner && inner->standard != "ocf")
    return leave_out(from, "bundle", "only OCF agents can run inside a container");
  std::vector<node_name> nodes;
  for (auto& n : out_.cluster.nodes) nodes.push_back(n.name);
  // An agent that speaks to the cluster goes by the name that the cluster knows: the container takes the agent's.
  bool speaks = inner && (b.promoted_max > 0 || calls_the_cluster(inner->agent)) &&
                usable_name(inner->id) == inner->id && names_.emplace(inner->id).second;
  auto is = container_of(b, *name, inner, inner ? parameters(*inner) : config::parameters{}, nodes, speaks);
  if (speaks) name = inner->id;
  for (auto& what : is.differs) differs("bundle", fmt::format("{}: {}", from.id, what));
  config::resource to;
  to.name = resource_name{*name};
  if (speaks) to.clone_id = clone_id(from, *name);
  to.agent = {"ocf", "troupe", "container"};
  to.params = std::move(is.params);
  operations(inner ? *inner : from, to);
  if (inner) borrowed_timeouts(*inner, to);
  if (to.monitors.empty()) to.monitors.push_back({60s, 20s, {}, 0});        // as often as there
  meta(known(inner && ids_.contains(inner->id) ? inner->id : from.id), to); // which has those of its bundle
  to.priority = known(from.id).priority;
  to.clone = config::clone_options{.max = std::min(b.replicas, config::max_instances), .interleave = true};
  for (const auto* each : {&from, inner})
    if (auto said = each && speaks ? cib::evaluate_one(each->meta, "notify", at(in_.now)) : std::nullopt)
      to.clone->notify = cib::to_bool(*said).value_or(false);
  to.uses = amounts(inner ? inner->utilization : from.utilization, from.id);
  if (inner && b.promoted_max > 0) {
    to.promotable = config::promotable_options{.max = std::min(b.promoted_max, config::max_instances)};
    to.target = to.target == config::role::stopped ? to.target : config::role::promoted;
  }
  if (inner) name_of_.emplace(inner->id, to.name.text);
  name_of_.emplace(from.id, to.name.text);
  out_.sections.push_back({is.numbered ? conf::named_kind::group : conf::named_kind::resource, to.name.text});
  if (!is.numbered) return out_.cluster.resources.push_back(std::move(to));
  to.clone->node_max = std::clamp(b.replicas_per_host, 1U, config::max_instances);
  config::add_numbered(out_.cluster, to);
}

// --- collections ---

void drafter::group(const cib::resource& from, std::optional<config::clone_options> cloned) {
  auto name = name_for(from, names_);
  if (!name) return;
  auto& r = known(from.id);
  config::group g;
  g.name = config::group_name{*name};
  g.clone = std::move(cloned);
  if (!r.members_together || !r.members_in_order)
    differs("loose group", fmt::format("{}: group members are always ordered and colocated", from.id));
  for (auto& m : from.children) {
    if (!ids_.contains(m.id)) continue;
    if (m.standard == "stonith") {
      device(m);
      continue;
    }
    if (!primitive(m)) continue;
    auto& member = out_.cluster.resources.back();
    if (std::exchange(member.priority, r.priority) != r.priority)
      remark("priority", fmt::format("{}: uses the priority of its group {} instead of its own", m.id, from.id));
    g.members.push_back(member.name);
  }
  if (g.members.empty()) return void(left_out_.emplace(from.id));
  name_of_.emplace(from.id, g.name.text);
  out_.sections.push_back({conf::named_kind::group, g.name.text});
  out_.cluster.groups.push_back(std::move(g));
}

// Of a group each member.
void drafter::promotable(const cib::resource& clone, const cib::resource& inner, config::resource& to) {
  auto& r = known(clone.id);
  to.promotable = config::promotable_options{std::max(1u, std::min(r.promoted_max, config::max_instances)),
                                             std::max(1u, std::min(r.promoted_node_max, config::max_instances))};
  auto target = to.target == config::role::stopped ? sched::role::stopped : known(inner.id).target;
  if (r.promoted_max == 0 && target != sched::role::stopped) target = sched::role::unpromoted;
  to.target = target == sched::role::stopped      ? config::role::stopped
              : target == sched::role::unpromoted ? config::role::started
                                                  : config::role::promoted;
}

bool drafter::can_be_numbered(const cib::resource& clone) const {
  auto& r = known(clone.id);
  auto& inner = clone.children.front();
  return r.unique && !r.promotable && inner.kind == cib::resource_kind::primitive && inner.standard == "ocf" &&
         inner.id.size() + std::string_view{":127"}.size() <= config::max_name;
}

// The resource that was written last becomes its instances.
void drafter::number_last(const sched::resource& clone) {
  auto& c = out_.cluster;
  auto written = std::move(c.resources.back());
  c.resources.pop_back();
  if (!written.clone->max)
    written.clone->max = static_cast<std::uint32_t>(std::min<std::size_t>(c.nodes.size(), config::max_instances));
  if (clone.ordered || clone.notify)
    differs("globally-unique",
            fmt::format("{}: numbered clones support neither ordered nor notify", clone.name));
  if (clone.interleave)
    remark("interleave", fmt::format("{}: numbered clones are not interleaved; they wait for all instances of their "
                                     "dependencies", clone.name));
  config::add_numbered(c, written);
  out_.sections.back().kind = conf::named_kind::group;
}

void drafter::clone(const cib::resource& from) {
  if (!met_.emplace(from.id).second) return;
  auto& r = known(from.id);
  if (from.children.empty()) return leave_out(from, "clone", "it has no member");
  auto& inner = from.children.front();
  if (inner.standard == "stonith") return device(inner); // it needs no place, and so no second one
  if (r.promotable && !can_.promotable)
    return leave_out(from, "promotable", "promotable resources are not supported by this version");
  bool of_units = takes_no_more_than_a_name(inner.standard) ||
                  std::ranges::any_of(inner.children, [](auto& m) { return takes_no_more_than_a_name(m.standard); });
  if (r.promotable && of_units)
    return leave_out(from, "promotable unit", "a unit or an init script cannot be promoted");
  if (!ids_.contains(inner.id)) return leave_out(from, "clone", "its member cannot be used");
  config::clone_options c;
  // None at all is a way to stop it. Left out, it would no longer hold back what needs it.
  bool none = r.clone_max == 0u;
  if (none) remark("clone-max", fmt::format("{}: clone-max=0 converted to target = \"stopped\"", from.id));
  if (r.promotable && r.promoted_max == 0)
    remark("promoted-max", fmt::format("{}: promoted-max=0 converted to target = \"started\"", from.id));
  if (r.clone_max && !none) c.max = std::min(*r.clone_max, config::max_instances);
  c.interleave = r.interleave;
  c.ordered = r.ordered;
  c.notify = r.notify && !takes_no_more_than_a_name(inner.standard); // whose agent has nothing that could be told
  bool numbered = can_be_numbered(from);
  if (r.unique && !numbered)
    differs("globally-unique", fmt::format("{}: globally-unique is not supported for this clone; its instances are "
                                           "anonymous", from.id));
  if (r.clone_node_max > 1 && (numbered || can_.many_on_a_node))
    c.node_max = std::min(r.clone_node_max, config::max_instances);
  if (r.clone_node_max > 1 && !numbered && !can_.many_on_a_node)
    differs("clone-node-max",
            fmt::format("{}: more than one instance on a node: not supported by this version", from.id));
  if (r.notify && !can_.notify) {
    c.notify = false;
    remark("notify", fmt::format("{}: notifications are not supported by this version", from.id));
  }
  auto written = out_.cluster.resources.size();
  if (inner.kind == cib::resource_kind::group) {
    group(inner, c);
  } else if (primitive(inner)) {
    auto& to = out_.cluster.resources.back();
    if (!r.promotable || c != config::clone_options{}) to.clone = c; // a promotable one is a clone anyhow
    out_.sections.push_back({conf::named_kind::resource, to.name.text});
  }
  for (auto i = written; none && i < out_.cluster.resources.size(); ++i)
    out_.cluster.resources[i].target = config::role::stopped;
  for (auto i = written; r.promotable && i < out_.cluster.resources.size(); ++i)
    promotable(from, inner, out_.cluster.resources[i]);
  for (auto i = written; i < out_.cluster.resources.size(); ++i)
    if (std::exchange(out_.cluster.resources[i].priority, r.priority) != r.priority)
      remark("priority", fmt::format("{}: uses the priority of its clone {} instead of its own", inner.id, from.id));
  if (auto found = name_of_.find(inner.id); found != name_of_.end() && out_.cluster.resources.size() > written)
    name_of_.emplace(from.id, found->second);
  else
    left_out_.emplace(from.id);
  if (out_.cluster.resources.size() == written) return;
  auto keep_id = [&](auto& to) { to.clone_id = clone_id(from, to.name.text); };
  if (inner.kind != cib::resource_kind::group)
    keep_id(out_.cluster.resources.back());
  else if (auto& groups = out_.cluster.groups; !groups.empty() && groups.back().name.text == usable_name(inner.id))
    keep_id(groups.back());
  if (numbered) number_last(r);
}

} // namespace troupe::pacemaker::import_cib

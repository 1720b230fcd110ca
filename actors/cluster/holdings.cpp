#include "actors/cluster/holdings.hpp"

#include "actors/cluster/attributes/leaving_mark.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/failures/stop_retries.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/model.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::cluster {

const member* member_of(const state& s, const node_name& node) {
  auto* found = s.find(member_key{node});
  return found ? &found->value : nullptr;
}

bool is_present(const member& m) {
  return is_trusted(m) || std::holds_alternative<under_suspicion>(m.here);
}

bool is_away(const member& m) {
  return std::holds_alternative<left>(m.here) || std::holds_alternative<down>(m.here) ||
         std::holds_alternative<never_seen>(m.here);
}

bool is_trusted(const member& m) {
  return std::holds_alternative<joined>(m.here) || std::holds_alternative<detached>(m.here);
}

bool is_lost_or_dead(const member& m) {
  return std::holds_alternative<lost>(m.here) || std::holds_alternative<down>(m.here);
}

bool is_written_off(const member& m) {
  return is_lost_or_dead(m) || std::holds_alternative<left>(m.here);
}

std::optional<session_id> acting_session(const state& s, const node_name& node) {
  auto* m = member_of(s, node);
  if (!m || !std::holds_alternative<joined>(m->here)) return std::nullopt;
  return m->session;
}

const standing* standing_of(const state& s, const resource_name& resource) {
  auto& resources = s.config().resources;
  auto found = resources.find(resource);
  return found == resources.end() ? nullptr : &found->second;
}

const definition* configured_definition(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr ? definition_of(s, resource, configured->defined_at) : nullptr;
}

const config::group* find_group(const state& s, const std::string& name) {
  const auto& groups = s.config().value.groups;
  const auto found = std::ranges::find(groups, config::group_name{name}, &config::group::name);
  return found == groups.end() ? nullptr : &*found;
}

const holder* holder_on(const state& s, const resource_name& resource, const node_name& node) {
  const auto* m = member_of(s, node);
  const auto* found = m != nullptr ? s.find(holder_key{resource, 0, node, m->boot}) : nullptr;
  return found != nullptr ? &found->value : nullptr;
}

bool is_configured_node(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m != nullptr && m->configured;
}

config::role wanted_role(const state& s, const config::resource& r, const std::string& group) {
  for (auto& subject : {r.name.text, group}) {
    if (subject.empty()) continue;
    if (auto* said = s.find(directive_key{command::directive_kind::target_role, subject})) return said->value.role;
  }
  return r.target;
}

const definition* definition_of(const state& s, const resource_name& resource, log_index defined_at) {
  auto* found = s.find(definition_key{resource, defined_at});
  if (found) return &found->value;
  auto* configured = standing_of(s, resource);
  found = configured ? s.find(definition_key{resource, configured->defined_at}) : nullptr;
  return found ? &found->value : nullptr;
}

bool not_inventoried(const state& s, const resource_name& resource, const node_name& node) {
  auto* found = s.find(inventory_key{node});
  return found && std::binary_search(found->value.pending.begin(), found->value.pending.end(), resource);
}

namespace {

// What an uninventoried node may hold of the resource beside its known holders.
head_count unseen_on(const state& s, const resource_name& resource, const node_name& node, std::uint32_t known) {
  auto* configured = standing_of(s, resource);
  auto most = configured ? configured->may.node_max : 1;
  if (known >= most) return {};
  auto promoted = configured ? configured->may.promoted_node_max : 0;
  return not_inventoried(s, resource, node) ? head_count{most - known, promoted} : head_count{};
}

} // namespace

head_count may_be_active_on(const state& s, const resource_name& resource, const node_name& node) {
  head_count sum;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    if (key.node != node) return;
    ++sum.active;
    if (h.role == config::role::promoted) ++sum.promoted;
  });
  auto unseen = unseen_on(s, resource, node, sum.active);
  return {sum.active + unseen.active, sum.promoted + unseen.promoted};
}

head_count may_be_active(const state& s, const resource_name& resource) {
  head_count sum;
  std::map<node_name, std::uint32_t> known; // on nodes that have yet to look for something
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    if (s.find(inventory_key{key.node})) ++known[key.node];
    ++sum.active;
    if (h.role == config::role::promoted) ++sum.promoted;
  });
  for (auto& [key, found] : s.all<inventory_key>()) {
    auto unseen = unseen_on(s, resource, key.node, known.contains(key.node) ? known.at(key.node) : 0);
    sum.active += unseen.active;
    sum.promoted += unseen.promoted;
  }
  return sum;
}

bool is_held(const state& s, const resource_name& resource) {
  auto at = s.all<holder_key>().lower_bound({resource, 0, node_name{}, log_index{}});
  return at != s.all<holder_key>().end() && at->first.resource == resource;
}

static bool is_promoted_beyond(const state& s, const holder_key& key, std::uint32_t most) {
  auto leads = [](const holder& h) { return h.role == config::role::promoted && std::holds_alternative<running>(h.now); };
  auto* assigned = s.find(assignment_key{key.resource});
  if (most == 0 || !assigned || !leads(s.find(key)->value)) return false;
  std::uint32_t all = 0;
  for_each_holder_of(s, key.resource, [&](const holder_key&, const holder& h) { all += leads(h); });
  return all > most && std::ranges::none_of(assigned->value.places, [&](auto& p) {
           return p.node == key.node && p.role == config::role::promoted;
         });
}

bool is_stray(const state& s, const holder_key& key) {
  auto* here = s.find(key);
  auto* configured = here && here->value.found ? standing_of(s, key.resource) : nullptr;
  if (!configured) return false;
  std::uint32_t all = 0, started = 0;
  for_each_holder_of(s, key.resource, [&](const holder_key&, const holder& h) {
    ++all;
    if (!h.found) ++started;
  });
  if (all <= configured->may.max) return is_promoted_beyond(s, key, configured->may.promoted_max);
  if (started >= configured->may.max) return true;
  auto* assigned = s.find(assignment_key{key.resource});
  return assigned && std::ranges::find(assigned->value.places, key.node, &command::placement::node) ==
                         assigned->value.places.end();
}

bool is_news(const state& s, const command::assignment& a) {
  if (auto* before = s.find(assignment_key{a.resource})) return before->value.places != a.places;
  return !a.places.empty() || is_held(s, a.resource);
}

bool needs_death(const holder& h) {
  auto* f = std::get_if<stop_failed>(&h.now);
  return f && f->instead != config::consequence::block;
}

bool holds_anything(const state& s, const node_name& node) {
  if (s.find(inventory_key{node})) return true;
  bool any = false;
  for_each_holder_on(s, node, [&](const holder_key&, const holder&) { any = true; });
  return any;
}

bool is_unclean_if_lost(const state& s, const node_name& node) {
  auto* configured = config::find_node(s.config().value, node);
  return (configured && configured->is_always_fenced()) || holds_anything(s, node);
}

bool fencing_rests(const state& s, stamp now) {
  auto* all = s.find(directive_key{command::directive_kind::maintenance, ""});
  return all && (!all->value.expires || now < *all->value.expires);
}

bool is_braked(const state& s, const member& m) {
  const auto* gone = std::get_if<lost>(&m.here);
  if (gone == nullptr) return std::holds_alternative<under_suspicion>(m.here);
  return gone->braked && s.config().value.mass_loss == config::mass_loss_policy::wait;
}

bool may_be_revived(const state& s, const node_name& node) {
  auto* m = member_of(s, node);
  if (!m || !std::holds_alternative<lost>(m->here)) return false;
  if (is_unclean_if_lost(s, node) || is_braked(s, *m)) return false;
  if (config::is_witness(s.config().value, node)) return false; // other clusters may need its machine
  if (m->dead_up_to && m->boot <= *m->dead_up_to) return false;
  using kind = command::directive_kind;
  bool out_of_service = s.find(directive_key{kind::standby, node.text}) ||
                        s.find(directive_key{kind::maintenance, node.text}) || s.find(directive_key{kind::maintenance, ""});
  if (is_guest(s, node)) return !out_of_service;
  auto& devices = s.config().value.devices;
  auto is_target = [&](auto& d) { return config::switches_power_of(d, node); };
  bool fences = s.config().value.fencing == config::fencing_policy::devices;
  return fences && !out_of_service && std::ranges::any_of(devices, is_target) &&
         std::ranges::all_of(devices, [&](auto& d) { return d.reboot || !is_target(d); });
}

std::optional<stamp> rests_until(const state& s, const node_name& node) {
  std::vector<stamp> lost; // in their order
  for (auto& l : s.constitution().recent_losses)
    if (l.node == node) lost.push_back(l.at);
  if (lost.size() < losses_until_rest) return std::nullopt;
  auto ends = lost.back() + rest_for;
  bool often = lost.back() - lost[lost.size() - losses_until_rest] <= rest_for;
  return often && s.now() < ends ? std::optional<stamp>(ends) : std::nullopt;
}

bool needs_proof(const state& s, const node_name& node) {
  auto* m = member_of(s, node);
  if (!m || is_braked(s, *m)) return false;
  if (m->dead_up_to && m->boot <= *m->dead_up_to) return false;
  if (std::holds_alternative<lost>(m->here)) return is_unclean_if_lost(s, node);
  return any_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    return key.boot == m->boot && needs_death(h);
  });
}

const entry<directive>* fencing_ordered(const state& s, const node_name& node) {
  return s.find(directive_key{command::directive_kind::fence, node.text});
}

bool is_told_to_go(const state& s, const member& m) {
  return is_present(m) && m.session.value < s.version_of(directive_key{command::directive_kind::shutdown, ""}).value;
}

bool has_own_standby(const state& s, const node_name& node) {
  return find_claim(s, {command::directive_kind::standby, node.text}, {command::origin_kind::node_shutdown}) != nullptr;
}

bool leaves_alone(const state& s, const node_name& node) {
  const auto* standby = s.find(directive_key{command::directive_kind::standby, node.text});
  const auto* m = member_of(s, node);
  if (standby == nullptr || m == nullptr || is_told_to_go(s, *m)) return false;
  if (has_own_standby(s, node)) return true;
  auto mark = leaving_mark(node, m->session); // an operator's standby stands in place of its own
  const auto* found = s.find(attribute_key{mark.node, mark.lasts, mark.name});
  return found != nullptr && found->value.value == mark.value;
}

bool is_shutdown_lock(const directive_key& key, const directive& d) {
  return key.kind == command::directive_kind::target_role && d.origin.kind == command::origin_kind::shutdown_lock;
}

std::optional<log_index> unstopped_since(const state& s, const resource_name& r, const node_name& node) {
  std::optional<log_index> first;
  auto& all = s.all<holder_key>();
  for (auto at = all.lower_bound({r, 0, node_name{}, log_index{}}); at != all.end(); ++at) {
    auto& [key, found] = *at;
    if (key.resource != r) break;
    bool failed_there = key.node == node && std::holds_alternative<stop_failed>(found.value.now);
    if (!failed_there) continue;
    auto* failure = s.find(failure_key{r, node}); // a retry changes the holder, and not this record
    auto since = failure ? std::min(failure->version, found.version) : found.version;
    first = std::min(first.value_or(since), since);
  }
  return first;
}

std::string group_of(const state& s, const resource_name& r) {
  return s.model().group_of(r);
}

// That it is nowhere may also mean that no node is left for it.
bool is_to_run(const state& s, const resource_name& r) {
  auto* found = s.model().named(r.text).as_resource;
  return found && wanted_role(s, *found, group_of(s, r)) != config::role::stopped;
}

namespace {

constexpr auto not_installed = static_cast<std::int32_t>(agents::ocf::code::installed);

bool same_agent(const state& s, const resource_name& a, const resource_name& b) {
  auto *one = definition_of(s, a, {}), *other = definition_of(s, b, {});
  return one && other && one->agent == other->agent;
}

bool within_breakage(stamp a, stamp b) {
  return std::chrono::abs(a - b) <= same_breakage;
}

// A lost node does not show that the configuration is broken.
bool agent_failed_start(const failures& f) {
  return f.failed_starts > losses_during(f, config::action::start);
}

std::optional<broken_resource> failed_to_start_elsewhere(const state& s, const resource_name& r, const node_name& node,
                                                         const failures& here) {
  if (!agent_failed_start(here)) return std::nullopt;
  auto& all = s.all<failure_key>();
  for (auto at = all.lower_bound({r, node_name{}}); at != all.end() && at->first.resource == r; ++at) {
    auto& there = at->second.value;
    if (at->first.node != node && agent_failed_start(there) && within_breakage(there.last, here.last))
      return broken_resource{r, breakage::start_elsewhere, at->first.node, r};
  }
  return std::nullopt;
}

std::optional<broken_resource> failed_to_stop_elsewhere(const state& s, const resource_name& r, const node_name& node,
                                                        const failures& here) {
  auto since = unstopped_since(s, r, node);
  for (auto& [key, found] : s.all<failure_key>()) {
    auto& there = found.value;
    if (key.node == node) continue;
    bool agent_gone = there.exit_code == not_installed && here.exit_code == not_installed;
    if (key.resource != r && !(agent_gone && same_agent(s, key.resource, r))) continue;
    // One of them is the first, by the log: stamps may be equal, and the later one is seen when that is being fenced.
    auto first = unstopped_since(s, key.resource, key.node);
    bool waits = first && since && *first < *since && within_breakage(there.last, here.last);
    if (waits || (there.died_with_it && within_breakage(*there.died_with_it, here.last)))
      return broken_resource{r, breakage::stop_elsewhere, key.node, key.resource};
  }
  return std::nullopt;
}

// The cluster did not start it there, and wants it neither there nor anywhere where there is no room for it.
std::optional<broken_resource> unneeded(const state& s, const resource_name& r, const node_name& node) {
  auto* m = member_of(s, node);
  auto* here = m ? s.find(holder_key{r, 0, node, m->boot}) : nullptr;
  auto* assigned = s.find(assignment_key{r});
  if (!here || !here->value.found || !assigned) return std::nullopt;
  if (assigned->value.places.empty() && is_to_run(s, r)) return std::nullopt;
  broken_resource out{r, breakage::not_ours, {}, r};
  for (auto& p : assigned->value.places) {
    if (p.node == node || may_be_active_on(s, r, p.node).active == 0) return std::nullopt;
    out.elsewhere = p.node;
  }
  return out;
}

// No other node has shown that the agent can look at all.
bool is_doubtful_everywhere(const state& s, const resource_name& r) {
  return std::ranges::all_of(s.all<member_key>(), [&](auto& row) {
    auto& [key, m] = row;
    if (!is_present(m.value) || config::is_witness(s.config().value, key.node)) return true;
    auto* there = s.find(holder_key{r, 0, key.node, m.value.boot});
    return there ? there->value.doubtful : not_inventoried(s, r, key.node);
  });
}

std::optional<broken_resource> never_seen_running(const state& s, const resource_name& r, const node_name& node) {
  auto* m = member_of(s, node);
  auto* here = m ? s.find(holder_key{r, 0, node, m->boot}) : nullptr;
  if (!here || !here->value.doubtful) return std::nullopt;
  if (here->value.definition < m->boot && !is_doubtful_everywhere(s, r)) return std::nullopt;
  return broken_resource{r, breakage::never_seen, {}, r};
}

std::optional<broken_resource> broken(const state& s, const resource_name& r, const node_name& node,
                                      const failures& here) {
  auto* m = member_of(s, node);
  if (auto* held = m ? s.find(holder_key{r, 0, node, m->boot}) : nullptr; held && held->value.debug)
    return broken_resource{r, breakage::debug_start, {}, r};
  if (auto spared = unneeded(s, r, node)) return spared;
  if (auto spared = never_seen_running(s, r, node)) return spared;
  if (here.died_with_it && here.last - *here.died_with_it <= boot_mends_within)
    return broken_resource{r, breakage::stop_again, node, r};
  auto start = failed_to_start_elsewhere(s, r, node, here);
  return start ? start : failed_to_stop_elsewhere(s, r, node, here);
}

} // namespace

// Calls `visit(resource)` for each stop that failed on the node's present boot, if it is here. True: there is one, and
// visit() was true of all.
template <class Visit>
static bool all_failed_stops(const state& s, const node_name& node, Visit visit) {
  auto* m = member_of(s, node);
  if (!m || !std::holds_alternative<joined>(m->here)) return false;
  bool any = false, all = true;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    if (!all || key.boot != m->boot || !needs_death(h)) return;
    any = true;
    all = visit(key.resource);
  });
  return any && all;
}

std::vector<broken_resource> broken_beyond_node(const state& s, const node_name& node) {
  std::vector<broken_resource> found;
  bool all = all_failed_stops(s, node, [&](const resource_name& r) {
    auto* here = s.find(failure_key{r, node});
    if (!here) return true; // is tried again
    auto why = broken(s, r, node, here->value);
    if (why && std::ranges::find(found, r, &broken_resource::resource) == found.end()) found.push_back(*why);
    return why.has_value();
  });
  if (!all) found.clear();
  return found;
}

bool is_spared(const state& s, const resource_name& resource, const node_name& node) {
  auto* here = s.find(failure_key{resource, node});
  return here && broken(s, resource, node, here->value);
}

bool failed_stops_are_tried_again(const state& s, const node_name& node) {
  return all_failed_stops(s, node, [&](const resource_name& r) { return s.find(failure_key{r, node}) == nullptr; });
}

std::optional<log_index> dead_but_held(const state& s, const node_name& node) {
  auto* m = member_of(s, node);
  if (!m || !m->dead_up_to) return std::nullopt;
  std::optional<log_index> newest;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder&) {
    if (key.boot <= *m->dead_up_to) newest = std::max(newest.value_or(log_index{}), key.boot);
  });
  return newest;
}

bool in_maintenance(const state& s, const resource_name& resource, const node_name& node, const std::string& group) {
  if (s.all<directive_key>().empty()) return false;
  auto said = [&](const std::string& of) {
    return s.find(directive_key{command::directive_kind::maintenance, of}) != nullptr;
  };
  return in_maintenance(said, resource, node, group);
}

bool left_alone(const state& s, const resource_name& resource, const node_name& node, const std::string& group) {
  auto* configured = standing_of(s, resource);
  auto* d = configured ? definition_of(s, resource, configured->defined_at) : nullptr;
  return (d && !d->managed) || in_maintenance(s, resource, node, group);
}

bool left_alone(const state& s, const config::resource& resource, const node_name& node, const std::string& group) {
  return !resource.managed || in_maintenance(s, resource.name, node, group);
}

bool holds_only_what_is_left_alone(const state& s, const node_name& node) {
  bool all = true;
  auto consider = [&](const resource_name& r) { all = all && left_alone(s, r, node, group_of(s, r)); };
  if (auto* looked = s.find(inventory_key{node}))
    for (auto& r : looked->value.pending) consider(r);
  for_each_holder_on(s, node, [&](const holder_key& key, const holder&) { consider(key.resource); });
  return all;
}

bool failed_stops_are_left_alone(const state& s, const node_name& node) {
  return all_failed_stops(s, node, [&](const resource_name& r) { return left_alone(s, r, node, group_of(s, r)); });
}

log_index version_of(const state& s, const command::relies_on& what) {
  using kind = command::relies_on::what;
  switch (what.kind) {
  case kind::assignment: return s.version_of(assignment_key{what.resource});
  case kind::standby: return s.version_of(directive_key{command::directive_kind::standby, what.node.text});
  case kind::session: {
    // The member's record also counts its reports, on which nobody relies: the session itself is the version.
    auto session = acting_session(s, what.node);
    return session ? log_index{session->value} : log_index{};
  }
  case kind::cell: {
    log_index newest;
    auto& all = s.all<holder_key>();
    for (auto at = all.lower_bound({what.resource, what.ordinal, what.node, log_index{}}); at != all.end(); ++at) {
      auto& key = at->first;
      if (key.resource != what.resource || key.ordinal != what.ordinal || key.node != what.node) break;
      newest = std::max(newest, at->second.version);
    }
    return newest;
  }
  }
  return log_index{};
}

} // namespace troupe::cluster

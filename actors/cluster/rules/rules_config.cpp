// What should run: configuration, assignments of the planner; the level; deadlines.
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/cluster/failures/failure_pauses.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/retired_settings.hpp"
#include "actors/cluster/rules/lasting_stops.hpp"
#include "actors/cluster/rules/orphans.hpp"
#include "actors/cluster/rules/outdated_failures.hpp"
#include "actors/cluster/rules/double_runs.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/rules/start_probes.hpp"
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_directives.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace {

// The node has never joined, and no fence attempt is open for it.
bool is_only_configured(const state& s, const node_name& node) {
  const auto* last = s.find(attempt_key{node});
  return has_never_joined(s, node) && (last == nullptr || last->value.ended != attempt::end::open);
}

// The change also removes every resource that may be active on the node. So an addition can always be rolled back.
bool removes_all_on(const state& s, const config::cluster& next, const node_name& node) {
  return std::ranges::none_of(next.resources, [&](const auto& r) { return not_inventoried(s, r.name, node); }) &&
         std::ranges::none_of(s.all<holder_key>(), [&](const auto& h) { return h.first.node == node; });
}

// A node may leave the configuration when it can no longer run anything.
refusal check_removal(const state& s, const config::cluster& next, const node_name& node) {
  if (is_only_configured(s, node) && removes_all_on(s, next, node)) return refusal::none;
  if (is_lost_and_removable(s, node)) return refusal::none;
  return !is_away(*member_of(s, node)) || holds_anything(s, node) ? refusal::still_holds : refusal::none;
}

// Whoever is here proves the key that we know. With another one it would be turned away, and so might be a majority.
refusal check_key(const state& s, const config::node& next) {
  auto* m = member_of(s, next.name);
  if (!m || is_away(*m) || has_never_joined(s, next.name)) return refusal::none;
  auto& nodes = s.config().value.nodes;
  bool another = std::any_of(nodes.begin(), nodes.end(), [&](auto& n) { return n.name == next.name && n.key != next.key; });
  return another ? refusal::key_in_use : refusal::none;
}

// Who is thought dead may vote all the same, and be needed for it. So of those who are cut off, by a removal or by
// another key, there are never so many that the others could not elect new ones.
refusal check_voters(const state& s, const config::cluster& next) {
  auto find = [](const config::cluster& c, const node_name& name) {
    auto it = std::ranges::find(c.nodes, name, &config::node::name);
    return it == c.nodes.end() ? nullptr : &*it;
  };
  std::size_t stay = 0, stay_lost = 0;
  bool cut = false, cuts_lost = false;
  auto& voters = s.constitution().voters;
  for (auto& v : voters) {
    auto *before = find(s.config().value, v.node), *after = find(next, v.node);
    bool same = before && after && before->key == after->key;
    cut = cut || (before && !same);
    if (same && !is_away(*member_of(s, v.node))) ++stay;
    if (same && std::holds_alternative<lost>(member_of(s, v.node)->here)) ++stay_lost;
    cuts_lost = cuts_lost || (before && !after && is_lost_and_removable(s, v.node));
  }
  if (cuts_lost) stay -= stay_lost; // the removed voter may be alive, and part of the present quorum
  return cut && 2 * stay <= voters.size() ? refusal::few_voters : refusal::none;
}

allowance allowance_of(const config::cluster& c, const config::resource& r) {
  auto clone = r.clone;
  for (auto& g : c.groups)
    if (g.clone && std::find(g.members.begin(), g.members.end(), r.name) != g.members.end()) clone = g.clone;
  if (!clone && !r.promotable) return {};
  auto options = clone.value_or(config::clone_options{});
  allowance may;
  may.max = options.max.value_or(static_cast<std::uint32_t>(c.nodes.size()));
  may.node_max = options.node_max;
  if (r.promotable) {
    may.promoted_max = r.promotable->max;
    may.promoted_node_max = r.promotable->node_max;
  }
  return may;
}

// A definition that neither the configuration nor a holder refers to is forgotten.
void forget_definition(transaction& t, const resource_name& resource, log_index defined_at) {
  auto* configured = standing_of(t.now(), resource);
  if (configured && configured->defined_at == defined_at) return;
  bool needed = false;
  for_each_holder_of(t.now(), resource,
                     [&](const holder_key&, const holder& h) { needed = needed || h.definition == defined_at; });
  if (!needed) t.erase(definition_key{resource, defined_at});
}

// Who runs goes on under the new definition if only its supervision changed: time-outs, monitors, thresholds. With other
// parameters it keeps the old one, which its stop needs.
void move_holders(transaction& t, const resource_name& resource, log_index before, log_index now) {
  std::vector<holder_key> kept;
  for_each_holder_of(t.now(), resource, [&](const holder_key& key, const holder& h) {
    if (h.definition == before) kept.push_back(key);
  });
  for (auto& key : kept) t.update(key, [&](holder& h) { h.definition = now; });
}

// `on-removal = "release"`. Only where it is known to run well: what has failed, is under way, or is on a lost node keeps
// its place [K1], and is stopped.
void release(transaction& t, const resource_name& resource) {
  std::vector<holder_key> well;
  for_each_holder_of(t.now(), resource, [&](const holder_key& key, const holder& h) {
    auto* m = member_of(t.now(), key.node);
    auto* up = std::get_if<running>(&h.now);
    if (m && is_trusted(*m) && m->boot == key.boot && up && up->healthy && !h.open) well.push_back(key);
  });
  for (auto& key : well) free_holder(t, key);
}

std::optional<log_index> reloadable_from(const state& s, const standing& before, config::resource was,
                                         const config::resource& now, bool reloadable) {
  if (config::is_same_service(was, now)) return before.reloadable_from;
  was.params = now.params;
  if (reloadable && s.has(feature::extended_agents)) was.agent = now.agent;
  if (!reloadable || !config::is_same_service(was, now)) return std::nullopt;
  return before.reloadable_from.value_or(before.defined_at);
}

void install_resources(transaction& t, const config::cluster& next, const std::set<resource_name>& reloadable) {
  auto* before = t.now().find(configuration_key{});
  const auto replaced = before ? before->shared : std::make_shared<const configuration>();
  const auto& old = replaced->resources;
  std::set<node_name> witnesses; // before; nobody has ever looked there
  std::map<node_name, std::set<resource_name>> unsought;
  if (before)
    for (auto& n : before->value.value.nodes) {
      if (n.witness) witnesses.insert(n.name);
      unsought[n.name] = config::never_on(before->value.value, n.name);
    }
  configuration record{next, {}};
  std::vector<redefinition> redefined;
  for (auto& r : next.resources) {
    auto found = old.find(r.name);
    auto* same = found == old.end() ? nullptr : t.now().find(definition_key{r.name, found->second.defined_at});
    auto defined_at = same && same->value == r ? found->second.defined_at : t.at();
    if (defined_at == t.at()) t.put(definition_key{r.name, defined_at}, r);
    if (same && defined_at == t.at() && config::is_same_service(same->value, r))
      move_holders(t, r.name, found->second.defined_at, defined_at);
    if (same && defined_at == t.at())
      redefined.push_back({r.name, !config::is_same_service(same->value, r), r.managed && !same->value.managed});
    record.resources[r.name] = {defined_at, allowance_of(next, r)};
    if (same)
      record.resources[r.name].reloadable_from =
          reloadable_from(t.now(), found->second, same->value, r, reloadable.contains(r.name));
  }
  const auto replaced_version = t.now().version_of(configuration_key{});
  t.put(configuration_key{}, std::move(record));
  retire_settings(t, *replaced, replaced_version);
  const auto& configured = t.now().config().resources;
  for (auto& [key, waits] : std::map(t.now().all<untold_key>())) {
    if (notifies(t.now(), key.resource)) continue;
    end_announcement(t, key.resource);
    t.erase(key);
  }
  for (auto& [key, waits] : std::map(t.now().all<succession_key>()))
    if (!notifies(t.now(), key.resource)) t.erase(key);
  for (auto& [name, was] : old) {
    forget_definition(t, name, was.defined_at);
    if (configured.contains(name)) continue;
    t.erase(assignment_key{name});
    if (next.on_removal == config::removal_policy::release) release(t, name);
    if (!keeps_notifications(t.now(), name)) t.erase(notices_key{name});
  }
  // What is new may run wherever somebody has not looked yet. Who is lost looks for everything when it joins again.
  for (auto& [key, m] : std::map(t.now().all<member_key>())) {
    bool offline = is_unfenced_offline(t.now(), key.node) && config::find_node(next, key.node);
    if (!offline && !is_present(m.value)) continue;
    if (config::is_witness(next, key.node)) continue;
    auto* open = t.now().find(inventory_key{key.node});
    auto pending = open && !offline ? open->value.pending : std::vector<resource_name>{};
    bool only_new = has_never_joined(t.now(), key.node);
    for (auto& [name, standing] : configured)
      if (!old.contains(name) || (!only_new && (witnesses.contains(key.node) || unsought[key.node].contains(name))))
        pending.push_back(name);
    if (offline)
      await_offline_probes(t, key.node, std::move(pending));
    else
      put_inventory(t, key.node, m.value.boot, std::move(pending));
  }
  after_redefinitions(t, redefined);
}

void add_members(transaction& t, const config::cluster& next) {
  for (auto& n : next.nodes) {
    if (!t.now().find(member_key{n.name})) t.put(member_key{n.name}, member{});
  }
}

void remove_members(transaction& t, const config::cluster& next) {
  for (auto& [key, m] : std::map(t.now().all<member_key>())) {
    bool kept = std::any_of(next.nodes.begin(), next.nodes.end(), [&key = key](auto& n) { return n.name == key.node; });
    if (kept) continue;
    if (has_never_joined(t.now(), key.node)) t.erase(inventory_key{key.node});
    t.erase(attempt_key{key.node});
    t.erase(lease_key{key.node});
    t.erase(directive_key{command::directive_kind::standby, key.node.text});
    t.erase(directive_key{command::directive_kind::maintenance, key.node.text});
    t.erase(directive_key{command::directive_kind::fence, key.node.text});
    forget_bans(t, key.node);
    forget_attributes(t, key.node);
    forget_copies_on(t, key.node);
    t.erase(member_key{key.node});
  }
}

} // namespace

// Removes what the configuration keeps off the node, unless the node has an instance of it.
static void drop_needless_probes(transaction& t, const node_name& node, std::vector<resource_name>& pending) {
  if (pending.empty()) return t.note_allowed_on(node, {});
  if (std::ranges::includes(t.allowed_on(node), pending)) return;
  auto unsought = config::never_on(t.now().config().value, node);
  const auto is_unsought = [&](const resource_name& r) { return unsought.contains(r); };
  auto allowed = pending;
  std::erase_if(allowed, is_unsought);
  t.note_allowed_on(node, std::move(allowed));
  if (unsought.empty()) return;
  for_each_holder_on(t.now(), node, [&](const holder_key& key, const holder&) { unsought.erase(key.resource); });
  std::erase_if(pending, is_unsought);
}

void put_inventory(transaction& t, const node_name& node, log_index boot, std::vector<resource_name> pending) {
  if (!std::is_sorted(pending.begin(), pending.end())) std::sort(pending.begin(), pending.end());
  pending.erase(std::unique(pending.begin(), pending.end()), pending.end());
  drop_needless_probes(t, node, pending);
  if (pending.empty()) t.erase(inventory_key{node});
  else t.put(inventory_key{node}, {boot, std::move(pending)});
}

void free_holder(transaction& t, const holder_key& key) {
  auto* found = t.now().find(key);
  if (!found) return;
  auto defined_at = found->value.definition;
  const bool kept_notifications = keeps_notifications(found->value);
  t.erase(key);
  if (kept_notifications) end_kept_notifications(t, key.resource);
  expire_failures_of_instance(t, key, defined_at);
  forget_definition(t, key.resource, defined_at);
  forget_outdated_scores(t, key.resource);
}

void set_definition(transaction& t, const holder_key& key, log_index defined_at) {
  auto before = t.now().find(key)->value.definition;
  t.update(key, [&](holder& h) { h.definition = defined_at; });
  forget_definition(t, key.resource, before);
}

void install_configuration(transaction& t, const config::cluster& next, const std::set<resource_name>& reloadable) {
  const auto removed = prepare_removals(t, next);
  add_members(t, next); // first, so that a new node must probe the new resources
  install_resources(t, next, reloadable);
  remove_members(t, next);
  share_distrust(t);
  forget_outdated_proofs(t);
  finish_removals(t, removed);
  trim_tracking(t);
  configure_sync_sets(t);
}

refusal check(const state& s, const provenance& from, const command::config_set& c) {
  if (c.replaces != s.version_of(configuration_key{})) return refusal::stale_config;
  if (!c.token.empty() && !is_valid_token(s, c.token)) return refusal::not_allowed;
  if (c.patch || !unsound(c.configuration).empty()) return refusal::bad_config;
  if (!beyond_limits(c.configuration).empty()) return refusal::bad_config;
  for (auto& n : c.configuration.nodes) {
    if (auto bad = check_key(s, n); bad != refusal::none) return bad;
    bool becomes_witness = n.witness && !config::is_witness(s.config().value, n.name);
    if (becomes_witness && holds_anything(s, n.name)) return refusal::still_holds; // nobody would look there any more
  }
  for (auto& [key, m] : s.all<member_key>()) {
    auto& nodes = c.configuration.nodes;
    if (std::any_of(nodes.begin(), nodes.end(), [&key = key](auto& n) { return n.name == key.node; })) continue;
    if (auto bad = check_removal(s, c.configuration, key.node); bad != refusal::none) return bad;
  }
  if (auto bad = check_voters(s, c.configuration); bad != refusal::none) return bad;
  if (!keeps_a_leader(s, c.configuration)) return refusal::few_voters;
  return check_restored(s, from, c);
}

// Another key is another machine, which takes the place of one that is away.
static std::vector<node_name> replaced_machines(const state& s, const config::cluster& next) {
  std::vector<node_name> list;
  for (auto& before : s.config().value.nodes)
    for (auto& n : next.nodes)
      if (n.name == before.name && n.key != before.key) list.push_back(n.name);
  return list;
}

void effect(transaction& t, const provenance& from, const command::config_set& c) {
  auto replaced = replaced_machines(t.now(), c.configuration);
  keep_version(t, from, c);
  const auto stops = find_stops(t.now(), from, c);
  install_configuration(t, c.configuration, {c.reloadable.begin(), c.reloadable.end()});
  keep_stops(t, stops);
  end_unconfigured_locks(t);
  if (!c.token.empty()) t.update(token_key{c.token}, [](token_record& token) { ++token.uses; });
  for (auto& node : replaced) t.update(member_key{node}, [](member& m) { m.machine = {}; });
  for (auto& node : replaced) forget_secrets(t, node);
  for (auto& node : replaced) forget_scores_of_machine(t, node);
  for (auto& node : replaced) forget_copies_on(t, node);
  install_restored(t, from, c.restored);
}

// Also of what is no longer configured: it may have failed to stop.
refusal check(const state& s, const provenance&, const command::cleanup& c) {
  auto& failed = s.all<failure_key>();
  bool known = c.resource.empty() || standing_of(s, c.resource) ||
               std::any_of(failed.begin(), failed.end(), [&](auto& f) { return f.first.resource == c.resource; });
  if (!known) return refusal::unknown_resource;
  return c.node.empty() || member_of(s, c.node) ? refusal::none : refusal::unknown_node;
}

void effect(transaction& t, const provenance&, const command::cleanup& c) {
  for (auto& [key, found] : std::map(t.now().all<failure_key>())) {
    bool meant = (c.resource.empty() || key.resource == c.resource) && (c.node.empty() || key.node == c.node);
    if (meant) t.erase(key);
  }
  forget_aborted_restarts(t, c.resource);
  note_cleanup_during_stops(t, c);
  forget_double_runs(t, c);
  probe_before_retry(t, c.resource);
  set_record(t, cleanup_key{}, last_cleanup{t.at(), c.resource});
  if (!c.resource.empty()) return;
  // A node that was lost too often rests no more. Its last loss still counts for the brake [K8].
  std::vector<loss> kept;
  auto& all = t.now().constitution().recent_losses;
  for (std::size_t i = 0; i < all.size(); ++i) {
    bool meant = c.node.empty() || all[i].node == c.node;
    bool last = std::none_of(all.begin() + static_cast<std::ptrdiff_t>(i) + 1, all.end(), [&](auto& l) { return l.node == all[i].node; });
    if (!meant || last) kept.push_back(all[i]);
  }
  t.update(charter_key{}, [&](charter& ch) { ch.recent_losses = kept; });
}

// The adoption of a stand-in changes only the holder if the address was assigned to that node before its reboot.
static bool has_changed_since(const state& s, const resource_name& resource, log_index planned_at) {
  return s.version_of(assignment_key{resource}) > planned_at ||
         any_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
           return !h.open && std::holds_alternative<running>(h.now) && s.version_of(key) > planned_at;
         });
}

refusal check(const state& s, const provenance&, const command::assigned& c) {
  for (auto& item : c.items) {
    if (!standing_of(s, item.resource)) return refusal::unknown_resource;
    if (item.replaces && has_changed_since(s, item.resource, item.replaces->version)) return refusal::stale_if;
    if (!std::is_sorted(item.places.begin(), item.places.end())) return refusal::bad_config;
    for (auto& place : item.places)
      if (!is_configured_node(s, place.node)) return refusal::unknown_node;
  }
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::assigned& c) {
  assign(t, c.items);
}

refusal check(const state& s, const provenance&, const command::level_set& c) {
  // Not by what this program knows: whether it was raised, all replicas must agree, also one that cannot follow.
  if (c.level <= s.constitution().level) return refusal::bad_level;
  for (auto& [key, m] : s.all<member_key>())
    if (m.value.configured && m.value.max_level < c.level) return refusal::bad_level;
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::level_set& c) {
  t.update(charter_key{}, [&](charter& ch) { ch.level = c.level; });
  t.erase(cluster_attribute_key(level_raise_attribute));
}

// The consensus has gone over to them already: whatever the level is by now, or who said it.
refusal check(const state&, const provenance&, const command::voters_elected&) {
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::voters_elected& c) {
  t.update(charter_key{}, [&](charter& ch) { ch.voters = c.voters; });
}

// To forget that promotions failed there would have who is well demoted for the next try.
static bool promoted_elsewhere(const state& s, const failure_key& key) {
  return any_holder_of(s, key.resource, [&](const holder_key& at, const holder& h) {
    return at.node != key.node && h.role == config::role::promoted && std::holds_alternative<running>(h.now);
  });
}

// Otherwise the node would count as untried after each expiry, and healthy resources would move there again and again.
static bool keeps_failed_starts(const state& s, const failure_key& key, const failures& f) {
  if (f.failed_starts == 0 || !f.unrecovered) return false;
  bool serves = false;
  for_each_holder_of(s, key.resource, [&](const holder_key&, const holder& h) { serves = serves || is_ready(h); });
  return !serves;
}

std::optional<stamp> forgotten_at(const state& s, const failure_key& key, const failures& f) {
  if (has_expired(f)) return keeps_failed_starts(s, key, f) ? std::nullopt : std::optional(f.last);
  auto* configured = standing_of(s, key.resource);
  auto* defined = configured ? definition_of(s, key.resource, configured->defined_at) : nullptr;
  if (!defined || !defined->failure_timeout) return std::nullopt;
  auto ends = f.last + std::chrono::ceil<std::chrono::milliseconds>(*defined->failure_timeout);
  if (unstopped_since(s, key.resource, key.node)) return std::nullopt;
  if (f.failed_promotes > 0 && promoted_elsewhere(s, key)) return std::nullopt;
  return f.died_with_it ? std::max(ends, stamp{*f.died_with_it + boot_mends_within}) : ends;
}

refusal check(const state&, const provenance&, const command::tick&) { return refusal::none; }

void effect(transaction& t, const provenance&, const command::tick&) {
  auto now = t.now().now();
  end_expired_claims(t);
  for (auto& [key, found] : std::map(t.now().all<failure_key>())) {
    const auto& f = found.value;
    if (auto ends = forgotten_at(t.now(), key, f); !ends || *ends > now) continue;
    if (!keeps_failed_starts(t.now(), key, f))
      t.erase(key);
    else
      t.put(key, {.last = f.last,
                  .exit_code = f.exit_code,
                  .note = f.note,
                  .failed_starts = f.failed_starts,
                  .operation = f.operation,
                  .output = f.output,
                  .unrecovered = true});
  }
}

} // namespace troupe::cluster::rules

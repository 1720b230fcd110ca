#include "tools/sim/plants/kernel_plants.hpp"

#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/env/plant.hpp"

namespace troupe::cluster::kernel_plants {

namespace {

constexpr std::uint64_t too_long = 60; // commands

void free_all(transaction& t, const node_name& node) {
  std::vector<holder_key> held;
  for_each_holder_on(t.now(), node, [&](const holder_key& key, const holder&) { held.push_back(key); });
  for (auto& key : held) rules::free_holder(t, key);
  if (auto* m = member_of(t.now(), node)) rules::put_inventory(t, node, m->boot, {});
}

template <class Which>
void free_where(transaction& t, Which which) {
  std::vector<holder_key> held;
  for (auto& [key, found] : t.now().all<holder_key>())
    if (which(key, found.value)) held.push_back(key);
  for (auto& key : held) rules::free_holder(t, key);
}

void free_what_was_not_found(transaction& t, const command::report& r) {
  constexpr std::int32_t not_running = 7; // OCF
  for (auto& item : r.items) {
    auto* m = std::get_if<command::monitored>(&item);
    if (!m || m->healthy || m->exit_code != not_running) continue;
    free_where(t, [&](auto& key, auto& h) { return key.resource == m->resource && key.node == r.node && !h.open; });
  }
}

template <class Key>
std::vector<Key> keys_of(const state& s) {
  std::vector<Key> keys;
  for (auto& [key, found] : s.all<Key>()) keys.push_back(key);
  return keys;
}

void let_look(transaction& t, const node_name& node) {
  std::vector<resource_name> all;
  for (auto& r : t.now().config().value.resources) all.push_back(r.name);
  rules::put_inventory(t, node, member_of(t.now(), node)->boot, std::move(all));
}

// Each resource that this command has given new parameters has a failure on the nodes that do not run it.
void add_outdated_failures(transaction& t) {
  const auto& s = t.now();
  for (const auto& [key, h] : s.all<holder_key>()) {
    const auto* configured = standing_of(s, key.resource);
    if (configured == nullptr || configured->defined_at != s.index() || h.value.definition == s.index()) continue;
    for (const auto& n : s.config().value.nodes)
      if (n.name != key.node) t.put(failure_key{key.resource, n.name}, {.count = 1, .last = s.now()});
  }
}

void prove_all_plugs(transaction& t) {
  const auto& c = t.now().config().value;
  for (const auto& d : c.devices)
    for (const auto& target : d.targets)
      if (const plug_key key{target, d.name}; t.now().find(key) == nullptr)
        t.put(key, plug_record{.proven = level_identity(c, target, d.level)});
}

void open_all_gates(transaction& t) {
  for (auto& key : keys_of<member_key>(t.now()))
    if (t.now().find(key)->value.acts_from > t.now().now()) t.update(key, [](member& m) { m.acts_from = {}; });
}

void request_start_of_removed(transaction& t) {
  const auto& versions = t.now().all<kept_version_key>();
  if (versions.size() < 2) return;
  for (const auto& r : std::next(versions.rbegin())->second.value.what->resources)
    if (!standing_of(t.now(), r.name))
      t.put(directive_key{command::directive_kind::target_role, r.name.text}, {config::role::started});
}

void request_start_of_member(transaction& t, const command::directive& d) {
  if (d.kind != command::directive_kind::target_role || d.lifted || d.role != config::role::stopped) return;
  for (const auto& g : t.now().config().value.groups)
    if (g.name.text == d.subject) t.put(directive_key{d.kind, g.members.front().text}, {config::role::started});
}

void delay_all_nodes(transaction& t) {
  const auto opens = t.now().now() + std::chrono::minutes{1};
  for (auto& key : keys_of<member_key>(t.now())) t.update(key, [&](member& m) { m.acts_from = opens; });
}

void add_missing_lapse(transaction& t, const address::lease_lapsed& lapse) {
  if (lapse.withdrawn || t.now().find(address_lease_key{lapse.holder}) == nullptr) return;
  t.update(address_lease_key{lapse.holder}, [](address::lease_record& lease) {
    auto& lapsed = lease.lapsed_at;
    for (const auto& voter : lease.terms.back().voters)
      if (!lease.expired && !std::ranges::binary_search(lapsed, voter))
        return void(lapsed.insert(std::ranges::upper_bound(lapsed, voter), voter));
  });
  rules::follow_addresses(t);
}

} // namespace

void spoil_state(state& s, const command::command& c, applied& done, const plant_set& planted) {
  // spoil_operations() stores records again, which must not affect a run with other plants.
  if (planted.lower_bound(env::first_kernel_plant) == planted.end()) return;
  auto has = [&](plant p) { return planted.contains(p); };
  transaction t(s, s.index(), s.now(), {c.from.why, done.answer.index});
  bool good = done.answer.refused == refusal::none && !done.repeated;
  if (auto* lost = std::get_if<command::node_lost>(&c.what); lost && good && has(plant::skip_fence_wait))
    if (std::holds_alternative<cluster::lost>(member_of(s, lost->node)->here)) free_all(t, lost->node);
  if (auto* lost = std::get_if<command::node_lost>(&c.what); lost && good && has(plant::trust_lease))
    rules::free_leased(t, lost->node);
  if (auto* a = std::get_if<command::act>(&c.what); a && good && has(plant::stop_voids_lease))
    if (lease_key key{a->at.node}; a->action == config::action::stop && s.version_of(key) == s.index())
      t.update(key, [](lease& l) { --l.seen.value; });
  if (auto* join = std::get_if<command::node_joined>(&c.what); join && good && has(plant::session_for_boot))
    free_all(t, join->node);
  if (auto* proof = std::get_if<command::fence_proof>(&c.what); proof && good && has(plant::storage_for_death))
    if (proof->kind == config::proof_kind::storage) free_all(t, proof->target);
  if (auto* join = std::get_if<command::node_joined>(&c.what); join && good && has(plant::forget_shut_out))
    if (access_of(t.now(), join->node).is == access::out) t.erase(storage_key{join->node});
  if (auto* proof = std::get_if<command::fence_proof>(&c.what); proof && good && has(plant::watchdog_for_death))
    if (proof->kind == config::proof_kind::watchdog) free_all(t, proof->target);
  if (auto* join = std::get_if<command::node_joined>(&c.what); join && good && has(plant::witness_looks))
    if (config::is_witness(s.config().value, join->node)) let_look(t, join->node);
  if (auto* a = std::get_if<command::fence_attempt>(&c.what); a && !done.repeated && has(plant::fence_each_other))
    if (done.answer.refused == refusal::attempt_open && !is_being_fenced(s, a->target)) {
      rules::effect(t, c.from, *a);
      done.answer.refused = refusal::none;
    }
  if (auto* join = std::get_if<command::node_joined>(&c.what); join && good && has(plant::skip_boot_probes))
    if (join->replaces.value != 0 && member_of(t.now(), join->node)->boot == s.index())
      rules::put_inventory(t, join->node, s.index(), {});
  if (has(plant::free_by_deadline))
    free_where(t, [&](auto&, auto& h) { return h.open && h.open->id.value + too_long < s.index().value; });
  if (auto* proof = std::get_if<command::fence_proof>(&c.what); proof && !done.repeated && has(plant::proof_by_name))
    if (auto* m = member_of(s, proof->target)) rules::prove_dead(t, proof->target, m->boot, proof->kind);
  if (auto* r = std::get_if<command::report>(&c.what); r && good && has(plant::monitor_frees))
    free_what_was_not_found(t, *r);
  if (auto* w = std::get_if<command::withdraw>(&c.what); w && good && has(plant::withdraw_frees))
    free_where(t, [&](auto&, auto& h) { return h.open && h.open->id == w->act; });
  if (auto* a = std::get_if<command::act>(&c.what); a && good && has(plant::demote_frees))
    if (a->action == config::action::demote)
      t.update(holder_key{a->at.resource, a->at.ordinal, a->at.node, member_of(s, a->at.node)->boot},
               [](holder& h) { h.role = config::role::started; });
  if (has(plant::lost_is_probed))
    for (auto& key : keys_of<inventory_key>(s))
      if (s.version_of(key) == s.index() && is_lost_or_dead(*member_of(s, key.node))) t.erase(key);
  if (has(plant::new_is_probed))
    for (auto& key : keys_of<inventory_key>(s))
      if (s.version_of(key) == s.index() && member_of(s, key.node)->session == session_id{}) t.erase(key);
  if (has(plant::keep_outdated_failures) && std::holds_alternative<command::config_set>(c.what))
    add_outdated_failures(t);
  if (has(plant::forget_operator_changes)) t.update(charter_key{}, [](charter& ch) { ch.last_change = {}; });
  if (has(plant::forget_lost_starts))
    for (auto& key : keys_of<failure_key>(s))
      if (s.find(key)->value.lost_starts > 0) t.erase(key);
  if (auto* report = std::get_if<command::plug_report>(&c.what)) {
    plug_key key{report->target, report->device};
    auto* plug = s.find(key);
    if (plug && plug->value.distrust && has(plant::trust_wrong_plug)) t.erase(key);
  }
  if (has(plant::trust_untested_plug)) prove_all_plugs(t);
  if (has(plant::forget_power_on))
    for (auto& key : keys_of<plug_key>(s))
      if (s.find(key)->value.power_on) t.update(key, [](plug_record& plug) { plug.power_on.reset(); });
  if (has(plant::trust_swapped_plug))
    for (auto& key : keys_of<plug_key>(s))
      if (auto& distrust = s.find(key)->value.distrust; distrust && !distrust->went_down_with.empty()) t.erase(key);
  if (has(plant::erase_other_claims))
    for (auto& key : keys_of<directive_key>(s)) t.update(key, [](directive& d) { d.other_claims.clear(); });
  if (has(plant::keep_removed_requests) && s.version_of(configuration_key{}) == s.index()) request_start_of_removed(t);
  if (auto* d = std::get_if<command::directive>(&c.what); d && good && has(plant::keep_older_requests))
    request_start_of_member(t, *d);
  if (has(plant::forget_stops) && std::holds_alternative<command::config_set>(c.what))
    for (auto& key : keys_of<directive_key>(s))
      if (key.kind == command::directive_kind::target_role && s.version_of(key) == s.index()) t.erase(key);
  if (has(plant::retry_on_one_node))
    for (auto& key : keys_of<failure_key>(s))
      if (s.find(key)->value.lost_starts == 0) t.update(key, [](failures& f) { f.failed_starts = 0; });
  if (std::holds_alternative<command::fence_proof>(c.what) && good && has(plant::wait_after_fencing)) delay_all_nodes(t);
  if (auto* r = std::get_if<command::address_report>(&c.what); r && good && has(plant::expire_without_majority))
    if (auto* lapse = std::get_if<address::lease_lapsed>(&r->what)) add_missing_lapse(t, *lapse);
  if (has(plant::forget_quorum_gaps))
    for (auto& key : keys_of<absence_key>(s)) t.erase(key);
  if (has(plant::no_late_margin)) open_all_gates(t);
  if (std::holds_alternative<command::tick>(c.what) && has(plant::forget_failures))
    for (auto& key : keys_of<failure_key>(t.now())) t.erase(key);
  if (auto* join = std::get_if<command::node_joined>(&c.what); join && good && has(plant::keep_attributes))
    if (member_of(t.now(), join->node)->boot == s.index())
      t.put(attribute_key{join->node, command::lifetime::reboot, "of-before"}, {"1"});
  if (auto* round = std::get_if<command::notice_begun>(&c.what); round && good && has(plant::tell_nobody))
    t.update(notices_key{round->resource},
             [](notices& n) { n.stage = command::notice_stage::acting, n.asked.clear(); });
  if (good) spoil_operations(t, planted);
  if (good) spoil_sync_sets(t, c.what, planted);
  auto touched = t.commit();
  done.touched.insert(done.touched.end(), touched.begin(), touched.end());
}

} // namespace troupe::cluster::kernel_plants

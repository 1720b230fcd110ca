// Who is let in by the devices that shut nodes out of a storage, and what it proves that one is shut out: see
// storage_access.hpp.
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace storage_rules {

using command::storage_step;

bool off_may_land(const state& s, const node_name& node) {
  const auto* shot = s.find(attempt_key{node});
  return (shot != nullptr && shot->value.ended == attempt::end::open) || s.now() < member_of(s, node)->acts_from;
}

// Only a boot's first `on` does not wait for the gate, because the probes wait for it, and all starts for those.
refusal check_asking(const state& s, const node_name& node, access now) {
  if (now == access::out) return refusal::boot_is_dead;
  if (now == access::needless) return refusal::no_need;
  return !probes_wait(now) && off_may_land(s, node) ? refusal::gated : refusal::none;
}

bool has_asked(access now) {
  return now == access::asked || now == access::early || now == access::again || now == access::failed;
}

access after(const state& s, const node_name& node, access now, storage_step step) {
  if (step == storage_step::failed) return access::failed;
  if (step == storage_step::granted) return now == access::early || off_may_land(s, node) ? access::again : access::in;
  if (probes_wait(now)) return off_may_land(s, node) ? access::early : access::asked;
  return now == access::failed ? now : access::again;
}

void put_access(transaction& t, const node_name& node, const storage_access& a) {
  set_record(t, storage_key{node}, storage_record{member_of(t.now(), node)->boot_mark, a});
}

} // namespace storage_rules

refusal check(const state& s, const provenance& from, const command::storage_report& c) {
  using namespace storage_rules;
  const auto* m = member_of(s, c.node);
  if (m == nullptr || !m->configured) return refusal::unknown_node;
  if (from.by.user || from.by.node != c.node) return refusal::not_its_own;
  if (m->session != c.session) return refusal::stale_session;
  if (!is_present(*m)) return refusal::not_joined;
  auto now = access_of(s, c.node);
  if (c.devices != config::storage_fingerprint(s.config().value, c.node)) return refusal::stale_config;
  if (c.step == storage_step::request) return check_asking(s, c.node, now.is);
  return has_asked(now.is) && now.devices == c.devices ? refusal::none : refusal::wrong_phase;
}

void effect(transaction& t, const provenance&, const command::storage_report& c) {
  using namespace storage_rules;
  auto now = access_of(t.now(), c.node);
  auto next = after(t.now(), c.node, now.is, c.step);
  auto why = c.step == storage_step::failed ? c.note : now.note;
  put_access(t, c.node, {next, c.devices, {}, next == access::failed ? why : std::string()});
}

void doubt_access(transaction& t, const command::fence_attempt& opened) {
  auto devices = config::storage_devices_of(t.now().config().value, opened.target);
  bool their_turn = std::ranges::any_of(devices, [&](const auto* d) { return d->level == opened.level; });
  if (!their_turn || !worth_shutting_out(t.now(), opened.target)) return;
  auto now = access_of(t.now(), opened.target);
  storage_rules::put_access(t, opened.target, {now.is == access::out ? now.is : access::doubted, now.devices, t.at()});
}

refusal check_storage(const state& s, const command::fence_proof& c) {
  return is_to_shut_out(s, c.target, c.attempt) ? refusal::none : refusal::proof_not_accepted;
}

void shut_out(transaction& t, const node_name& node) {
  auto freed = freed_by_storage(t.now(), node);
  auto now = access_of(t.now(), node);
  if (!freed.empty()) storage_rules::put_access(t, node, {access::out, now.devices, now.attempt});
  for (const auto& key : freed.holders) {
    // So that what can be stopped nowhere does not cost one node after the other its disks (broken_beyond_node).
    failure_key failed_there{key.resource, node};
    if (needs_death(t.now().find(key)->value) && t.now().find(failed_there) != nullptr)
      t.update(failed_there,
               [&](failures& f) { f.died_with_it = std::chrono::floor<std::chrono::seconds>(t.now().now()); });
    free_by_proof(t, key);
    note_untold(t, key.resource, node);
  }
  if (!freed.unprobed.empty()) {
    auto open = t.now().find(inventory_key{node})->value;
    std::erase_if(open.pending, [&](const auto& r) { return std::ranges::binary_search(freed.unprobed, r); });
    put_inventory(t, node, open.boot, std::move(open.pending));
  }
  end_attempt(t, node, attempt::end::proved, {}, device_call::has_ended);
}

} // namespace troupe::cluster::rules

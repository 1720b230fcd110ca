#include "actors/cluster/ledger/log_history.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster {

namespace {

// Daemons of different versions compare fingerprints, so their derivation must not change.
consensus::member_history history_of_member(const member& m) {
  return {.join = {log_index{m.session.value}, get_le<std::uint64_t>(m.boot_mark.bytes, 0)},
          .boot = m.boot_mark,
          .dead = m.dead_marks,
          .dead_is_complete = m.dead_marks.size() < max_dead_boots};
}

// A state from an old level records no change until the next one. The time of its configuration is then the
// fingerprint.
consensus::milestone last_change_of(const state& s) {
  const auto& recorded = s.constitution().last_change;
  auto configured_at = s.version_of(configuration_key{});
  if (recorded.at >= configured_at) return {recorded.at, recorded.fingerprint};
  const auto* kept = s.find(kept_version_key{configured_at});
  auto at = kept != nullptr ? kept->value.at.value_or(stamp{}) : stamp{};
  return {configured_at, static_cast<std::uint64_t>(at.time_since_epoch().count())};
}

std::shared_ptr<consensus::history_update> complete_history(const state& s) {
  const auto& record = *s.find(configuration_key{});
  const auto& c = record.value.value;
  consensus::history_update::configured configured{.version = {record.version, get_le<std::uint64_t>(record.hash, 0)},
                                                   .boot_grace = c.boot_grace};
  for (const auto& n : c.nodes) {
    configured.nodes.push_back(n.name);
    if (!n.witness && !config::is_light(c, n.name)) configured.full_nodes.push_back(n.name);
  }
  if (const auto* recovery = recovery_of(s)) configured.recovered_at = recovery->version;
  auto out = std::make_shared<consensus::history_update>();
  out->configuration = std::move(configured);
  out->last_change = last_change_of(s);
  for (const auto& [key, m] : s.all<member_key>())
    if (m.value.session != session_id{}) out->members[key.node] = history_of_member(m.value);
  return out;
}

} // namespace

std::shared_ptr<const consensus::history_update> whole_history(const state& s) {
  auto out = complete_history(s);
  out->skips_slots = true;
  return out;
}

std::shared_ptr<const consensus::history_update> history_since(const state& s, log_index before,
                                                               const std::vector<record_key>& touched) {
  if (s.version_of(configuration_key{}) > before) return complete_history(s);
  consensus::history_update out;
  for (const auto& key : touched) {
    const auto* of_member = std::get_if<member_key>(&key);
    const auto* m = of_member != nullptr ? member_of(s, of_member->node) : nullptr;
    if (m != nullptr && m->session.value > before.value) out.members[of_member->node] = history_of_member(*m);
  }
  if (s.constitution().last_change.at > before) out.last_change = last_change_of(s);
  if (out.members.empty() && !out.last_change) return nullptr;
  return std::make_shared<const consensus::history_update>(std::move(out));
}

} // namespace troupe::cluster

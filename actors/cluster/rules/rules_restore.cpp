// The directives and attributes that come with a restored configuration. Either all of them apply, or nothing does.
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/restore_conflicts.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_directives.hpp"

namespace troupe::cluster::rules {

// Stops at the first item that is refused.
static refusal try_restore(transaction& t, const provenance& from, const command::restored_state& restored) {
  for (const auto& d : restored.directives) {
    if (d.kind == command::directive_kind::fence || d.kind == command::directive_kind::shutdown)
      return refusal::bad_config;
    const auto bad = check(t.now(), from, d);
    if (d.lifted && bad == refusal::no_directive) continue; // it has expired meanwhile
    if (bad != refusal::none) return bad;
    apply_directive(t, from, d);
  }
  for (const auto& item : restored.attributes) {
    const command::attributes one{{item}};
    if (auto bad = check(t.now(), from, one); bad != refusal::none) return bad;
    effect(t, from, one);
  }
  return refusal::none;
}

// The items refer to the new configuration, so they are tried on a copy of the state.
refusal check_restored(const state& s, const provenance& from, const command::config_set& c) {
  if (c.restored == command::restored_state{}) return refusal::none;
  if (!restore_conflicts(s, c).empty()) return refusal::stale_if;
  state copy = s;
  transaction trial(copy, s.index().next(), from.at, {});
  install_configuration(trial, c.configuration);
  return try_restore(trial, from, c.restored);
}

void install_restored(transaction& t, const provenance& from, const command::restored_state& restored) {
  if (restored.from_backup) invalidate_sync_sets(t);
  const auto refused = try_restore(t, from, restored);
  TROUPE_ASSERT(refused == refusal::none, "check_restored() has accepted the items");
}

} // namespace troupe::cluster::rules

#include "actors/cluster/fencing/left_over.hpp"

#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"

namespace troupe::cluster {

bool accepts_proof(const state& s, const resource_name& resource, log_index defined_at, config::proof_kind kind) {
  const auto* then = definition_of(s, resource, defined_at);
  if (then == nullptr || then->accepts.contains(kind)) return true; // nobody defines it any more: nobody objects
  const auto* configured = standing_of(s, resource);
  return kind == config::proof_kind::operator_word && configured != nullptr &&
         definition_of(s, resource, configured->defined_at)->accepts.contains(kind);
}

bool would_free_left_over(const state& s, const node_name& node, config::proof_kind kind) {
  auto newest = dead_but_held(s, node);
  if (!newest) return false;
  return any_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    return key.boot <= *newest && accepts_proof(s, key.resource, h.definition, kind);
  });
}

bool is_past_fencing(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr || !m->dead_up_to || *m->dead_up_to < m->boot) return false;
  return s.config().value.fencing != config::fencing_policy::devices || is_guest(s, node) ||
         !would_free_left_over(s, node, config::proof_kind::power);
}

} // namespace troupe::cluster

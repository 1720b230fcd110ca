// Only a confirmed power-off begins an evacuation. Each later step names that entry, so a late report cannot hide that
// the node was fenced again.
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster::rules {

static bool may_follow(command::evacuation_state now, command::evacuation_state next) {
  using step = command::evacuation_state;
  switch (next) {
  case step::pending: return false;
  case step::running: return now == step::pending || now == next;
  case step::done: return now == step::running || now == next;
  case step::abandoned: return now != step::done;
  case step::cleared: return now == step::done || now == step::abandoned;
  }
  return false;
}

void request_evacuation(transaction& t, const node_name& node, config::proof_kind method) {
  bool is_off = method == config::proof_kind::power || method == config::proof_kind::operator_word;
  const auto* configured = config::find_node(t.now().config().value, node);
  if (is_off && configured != nullptr && configured->evacuate)
    t.put(evacuation_key{node}, command::evacuation{node, t.at()});
}

refusal check(const state& s, const provenance&, const command::evacuation& c) {
  if (c.problem.size() > command::max_note) return refusal::too_large;
  const auto* found = s.find(evacuation_key{c.node});
  if (found == nullptr || found->value.fenced != c.fenced) return refusal::stale_if;
  return may_follow(found->value.state, c.state) ? refusal::none : refusal::wrong_phase;
}

void effect(transaction& t, const provenance&, const command::evacuation& c) {
  if (c.state == command::evacuation_state::cleared)
    t.erase(evacuation_key{c.node});
  else
    t.put(evacuation_key{c.node}, c);
}

} // namespace troupe::cluster::rules

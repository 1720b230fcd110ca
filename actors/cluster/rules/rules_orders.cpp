// What an operator has ordered for a node's machine, or for all: an ordered fencing stands until the boot that it was
// meant for is dead; a shutdown puts every member that is here on a standby of its own.
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

using kind = command::directive_kind;

// An order may come late, by a leader that was lost with it in its journal. By then the node may have been mended.
static refusal check_fencing(const state& s, const command::directive& c) {
  auto* m = member_of(s, node_name{c.subject});
  if (!m) return refusal::unknown_node;
  if (c.lifted) return fencing_ordered(s, node_name{c.subject}) ? refusal::none : refusal::no_directive;
  return c.boot == m->boot && !is_past_fencing(s, node_name{c.subject}) ? refusal::none : refusal::boot_gone;
}

// A node that is still carrying out a shutdown repeats the request for nodes that have joined since. The join itself
// cannot decide that: after a power cut in the middle of a shutdown, it looks the same and must start the cluster.
static bool repeats_shutdown(const state& s, const provenance& from, const command::directive& c) {
  auto* m = member_of(s, from.by.node);
  return c.kind == kind::shutdown && m && is_told_to_go(s, *m);
}

// The leader names the request as the cause, so that it cannot end a newer one.
static bool ends_fence_test(const state& s, const provenance& from, const command::directive& c) {
  const node_name node{c.subject};
  return c.kind == kind::fence && c.lifted && is_fence_test(s, node) &&
         std::ranges::count(from.causes, fencing_ordered(s, node)->version) > 0;
}

refusal check_order(const state& s, const provenance& from, const command::directive& c) {
  if (c.mode != command::fence_mode::until_fenced && !s.has(feature::single_fence_tests)) return refusal::bad_level;
  if (!from.by.user && !repeats_shutdown(s, from, c) && !ends_fence_test(s, from, c)) return refusal::not_its_own;
  if (c.kind == kind::fence) return check_fencing(s, c);
  if (!c.subject.empty()) return refusal::unknown_node;
  return c.lifted ? refusal::no_directive : refusal::none;
}

// An attempt that nothing else waits for ends with the order; what it has switched off already is switched on again.
void take_back_fencing(transaction& t, const node_name& node) {
  if (!needs_proof(t.now(), node)) end_attempt_by_operator(t, node, attempt::end::failed);
}

// All at once: one after the other, each would be given what the one before has stopped. An operator's own standby
// stays his: it outlives the shutdown, and these are lifted by the nodes themselves when they are back.
void shut_down(transaction& t, const command::directive& c) {
  std::vector<node_name> here;
  for (auto& [key, m] : t.now().all<member_key>())
    if (is_present(m.value)) here.push_back(key.node);
  for (auto& node : here)
    if (!has_own_standby(t.now(), node))
      put_claim(t, {kind::standby, node.text}, {command::origin_kind::node_shutdown}, {{}, {}, node.text, c.note, {}});
}

bool is_site_standby(const state& s, const command::directive& c) {
  return c.kind == kind::standby && config::names_site(s.config().value, c.subject);
}

void end_shutdown(transaction& t) {
  directive_key key{kind::shutdown, ""};
  if (!t.now().find(key)) return;
  auto& all = t.now().all<member_key>();
  if (std::none_of(all.begin(), all.end(), [&](auto& m) { return is_told_to_go(t.now(), m.second.value); }))
    t.erase(key);
}

} // namespace troupe::cluster::rules

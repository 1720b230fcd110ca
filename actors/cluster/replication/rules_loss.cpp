// `troupe promote --lose-data`: an operator lets an instance be promoted that is not shown to be complete.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/loss_by_score.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

// Accepting the loss would rule out the complete copies, and still promote nothing.
static bool is_barred_from_promotion(const state& s, const resource_name& resource, const node_name& node) {
  using command::directive_kind;
  const auto bars = [&](const std::string& subject) {
    const auto forbids = [&](const config::location& l) {
      return l.what == subject && l.weight.must_not() && config::is_always_of(l, node);
    };
    return s.find(directive_key{directive_kind::ban, subject, node}) != nullptr ||
           std::ranges::any_of(s.config().value.locations, forbids);
  };
  return s.find(directive_key{directive_kind::standby, node.text}) != nullptr || bars(resource.text) ||
         bars(group_of(s, resource));
}

refusal check(const state& s, const provenance& from, const command::loss_accepted& c) {
  if (!s.has(feature::positions)) return refusal::bad_level;
  if (!from.by.user) return refusal::not_its_own;
  const auto* configured = standing_of(s, c.resource);
  if (configured == nullptr) return refusal::unknown_resource;
  if (configured->may.promoted_max == 0) return refusal::not_promotable;
  const auto* m = member_of(s, c.node);
  if (m == nullptr) return refusal::unknown_node;
  if (may_be_active(s, c.resource).promoted >= configured->may.promoted_max) return refusal::would_promote_twice;
  const auto* held = s.find(holder_key{c.resource, 0, c.node, m->boot});
  const bool runs = held != nullptr && std::holds_alternative<running>(held->value.now) && acting_session(s, c.node);
  if (!runs) return refusal::not_held;
  if (is_barred_from_promotion(s, c.resource, c.node)) return refusal::node_barred;
  return sync_set_of(s, c.resource) != nullptr || is_held_back(s, c) ? refusal::none : refusal::wrong_phase;
}

void effect(transaction& t, const provenance&, const command::loss_accepted& c) {
  if (sync_set_of(t.now(), c.resource) != nullptr)
    make_only_member(t, c.resource, c.node);
  else
    accept_loss_by_score(t, c);
}

} // namespace troupe::cluster::rules

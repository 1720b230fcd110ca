// What a user had no right to, or waited for no longer. It is refused here once more, so that the history shows it as
// every other refusal.
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/trust.hpp"

namespace troupe::cluster::rules {

refusal check(const state& s, const provenance& from, const command::denied& c) {
  if (!from.by.user && !config::is_restricted(s.config().value, from.by.node)) return refusal::not_its_own;
  return c.lapsed ? refusal::lapsed : refusal::not_allowed;
}

void effect(transaction&, const provenance&, const command::denied&) {}

} // namespace troupe::cluster::rules

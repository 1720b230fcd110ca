#include "actors/cluster/rules/rules_tickets.hpp"

#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"

namespace troupe::cluster::rules {

// A released `troupe ticket grant` lifts each maintenance that has its field `ticket` or compat::ticket_note(). That
// would end another origin's claim, so the claim has neither.
static directive ticket_claim(const std::string& ticket, const std::string& owner) {
  return {.owner = owner, .note = "ticket " + ticket + " was revoked"};
}

void freeze_for_ticket(transaction& t, const std::string& subject, const std::string& ticket,
                       const std::string& owner) {
  put_claim(t, {command::directive_kind::maintenance, subject}, {command::origin_kind::ticket, ticket},
            ticket_claim(ticket, owner));
}

void apply_ticket_policies(transaction& t, const std::string& ticket, const std::string& owner) {
  if (!t.now().has(feature::directive_claims)) return;
  const auto* record = t.now().find(ticket_key{ticket});
  if (record != nullptr && record->value.state != command::ticket_state::revoked)
    return drop_claims_of(t, {command::origin_kind::ticket, ticket});
  for (const auto& subject : consequences_of_revoking(t.now(), ticket).frozen)
    freeze_for_ticket(t, subject, ticket, owner);
}

} // namespace troupe::cluster::rules

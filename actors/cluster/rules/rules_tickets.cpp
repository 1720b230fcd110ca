#include "actors/cluster/rules/rules_tickets.hpp"

#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"

namespace troupe::cluster::rules {

void freeze_for_ticket(transaction& t, const std::string& subject, const std::string& ticket,
                       const std::string& owner) {
  put_claim(t, {command::directive_kind::maintenance, subject}, {command::origin_kind::ticket, ticket},
            {.owner = owner, .note = "ticket " + ticket + " was revoked"});
}

void apply_ticket_policies(transaction& t, const std::string& ticket, const std::string& owner) {
  const auto* record = t.now().find(ticket_key{ticket});
  if (record != nullptr && record->value.state != command::ticket_state::revoked)
    return drop_claims_of(t, {command::origin_kind::ticket, ticket});
  for (const auto& subject : consequences_of_revoking(t.now(), ticket).frozen)
    freeze_for_ticket(t, subject, ticket, owner);
}

} // namespace troupe::cluster::rules

// Tickets, fork reports and the progress of alerts. Only their number is limited; no safety rule depends on them.
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_tickets.hpp"

namespace troupe::cluster::rules {

template <class Key>
static refusal check_room(const state& s, const Key& typed_key) {
  auto key = attribute_forms::attribute_key_of(typed_key);
  bool has_room =
      attribute_exists(s, key) || attribute_count(s, key.node) < max_attributes || is_always_accepted(s, key.name);
  return has_room && key.name.size() <= command::max_attribute_name ? refusal::none : refusal::too_large;
}

refusal check(const state& s, const provenance&, const command::ticket_set& c) {
  return check_room(s, ticket_key{c.name});
}

void effect(transaction& t, const provenance& from, const command::ticket_set& c) {
  set_record(t, ticket_key{c.name}, ticket_record{c.state});
  apply_ticket_policies(t, c.name, from.by.user.value_or(from.by.node.text));
}

refusal check(const state& s, const provenance&, const command::fork_report& c) {
  const auto* m = member_of(s, c.node);
  if (m == nullptr || !m->configured) return refusal::unknown_node;
  return c.journal ? check_room(s, fork_key{c.node}) : refusal::none;
}

void effect(transaction& t, const provenance&, const command::fork_report& c) {
  set_record(t, fork_key{c.node}, c.journal ? std::optional(fork_record{*c.journal}) : std::nullopt);
}

refusal check(const state& s, const provenance&, const command::alert_progress& c) {
  return c.position ? check_room(s, alert_progress_key{c.alert}) : refusal::none;
}

void effect(transaction& t, const provenance&, const command::alert_progress& c) {
  set_record(t, alert_progress_key{c.alert}, c.position);
}

} // namespace troupe::cluster::rules

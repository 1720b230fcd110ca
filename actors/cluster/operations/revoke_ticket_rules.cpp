#include "actors/cluster/directive_claims.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/kept_news.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/rules/operator_changes.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/tickets.hpp"
#include "messages/operations/causes.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace revocation_rules {

directive_key fence_key(const node_name& node) {
  return {command::directive_kind::fence, node.text};
}

// The claims are the ticket's, so they outlast the operation, and a grant ends them.
command::directive_origin origin_of(const operations::revoke_ticket& what) {
  return {command::origin_kind::ticket, what.ticket};
}

void revoke(transaction& t, const command::command& c, const operations::revoke_ticket& what, operations::record& r) {
  // Alerts and the comparison of forked logs see the same change as from a released client.
  const command::ticket_set revoked{what.ticket, command::ticket_state::revoked};
  const command::command as_released{c.from, revoked};
  keep_news(t, as_released);
  effect(t, c.from, revoked);
  note_operator_change(t, as_released);

  const auto& p = std::get<operations::revocation_progress>(r.step);
  for (const auto& node : p.fenced)
    put_claim(t, fence_key(node), origin_of(what),
              {.owner = r.owner, .note = "ticket " + what.ticket + " was revoked"});
  if (!p.fenced.empty()) return;
  const auto unfenced = operations::unfenced_holders(p);
  r.result = unfenced ? operations::final_result{operations::ending::failed, operations::limited(*unfenced)}
                      : operations::final_result{};
}

// The ticket stays revoked.
void cancel_fencing(transaction& t, const operations::revoke_ticket& what, operations::record& r) {
  const auto& p = std::get<operations::revocation_progress>(r.step);
  for (const auto& node : p.fenced) drop_claim(t, fence_key(node), origin_of(what));
  r.result = {operations::ending::cancelled, {.kind = operations::causes::cancelled, .name = r.cancelled_by}};
}

} // namespace revocation_rules

// It reserves nothing, because a revocation must not wait for another operation.
objection prepare(const state& s, const operations::revoke_ticket& what, operations::record& r) {
  if (!configured_tickets(s.config().value).contains(what.ticket))
    return operations::cause{.kind = operations::causes::unknown_ticket, .name = what.ticket};
  if (const auto bad = check(s, provenance{}, command::ticket_set{what.ticket}); bad != refusal::none)
    return operations::cause{.kind = operations::causes::rejected, .detail = std::string(name_of(bad))};
  const auto due = consequences_of_revoking(s, what.ticket);
  operations::revocation_progress p{.frozen = {due.frozen.begin(), due.frozen.end()}};
  for (const auto& node : due.fenced) {
    if (!can_power_off(s, node)) {
      p.unfenceable.push_back(node);
    } else if (!what.may_fence_any && std::ranges::count(what.may_fence, node) == 0) {
      p.unconfirmed.push_back(node);
    } else {
      p.fenced.push_back(node);
      p.boots.push_back(member_of(s, node)->boot);
    }
  }
  r.step = std::move(p);
  r.admitted = true;
  return std::nullopt;
}

void follow(transaction& t, const command::command& c, const operations::revoke_ticket& what, operations::record& r) {
  if (r.id == t.at())
    revocation_rules::revoke(t, c, what, r);
  else if (!r.cancelled_by.empty())
    revocation_rules::cancel_fencing(t, what, r);
}

} // namespace troupe::cluster::rules

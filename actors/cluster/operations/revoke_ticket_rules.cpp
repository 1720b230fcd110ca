#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/reports/kept_news.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"
#include "actors/cluster/rules/operator_changes.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/causes/kinds.hpp"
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
  // Alerts and the comparison of forked logs see the same change as from a ticket_set.
  const command::ticket_set revoked{what.ticket, command::ticket_state::revoked};
  const command::command as_ticket_set{c.from, revoked};
  keep_news(t, as_ticket_set);
  effect(t, c.from, revoked);
  note_operator_change(t, as_ticket_set);

  const auto& p = std::get<operations::revocation_progress>(r.step);
  for (const auto& node : p.fenced)
    put_claim(t, fence_key(node), origin_of(what),
              {.owner = r.owner, .note = "ticket " + what.ticket + " was revoked"});
  if (!p.fenced.empty()) return;
  const auto unfenced = operations::unfenced_holders(p);
  r.result = unfenced ? operations::final_result{operations::ending::failed, operations::limited(*unfenced)}
                      : operations::final_result{};
}

// The ticket stays revoked. If an attempt has begun, the core waits for its outcome.
void cancel_fencing(transaction& t, const operations::revoke_ticket& what, operations::record& r) {
  const auto& p = std::get<operations::revocation_progress>(r.step);
  for (const auto& node : p.fenced) drop_claim(t, fence_key(node), origin_of(what));
  if (std::ranges::any_of(p.fenced, [&](const auto& node) { return is_being_fenced(t.now(), node); })) return;
  end_as_cancelled(r);
}

// A resource that was removed while it was active may be one that needed the ticket.
bool has_reason_to_fence(const state& s, const std::string& ticket, const node_name& node) {
  return consequences_of_revoking(s, ticket).fenced.contains(node) ||
         std::ranges::any_of(s.all<holder_key>(), [&](const auto& held) {
           return held.first.node == node && standing_of(s, held.first.resource) == nullptr;
         });
}

void note_stopped(transaction& t, const std::string& ticket, const node_name& node) {
  std::vector<operations::record> waiting;
  for (const auto* r : open_operations(t.now()))
    if (const auto* what = std::get_if<operations::revoke_ticket>(&r->what); what != nullptr && what->ticket == ticket)
      waiting.push_back(*r);
  for (auto& r : waiting) {
    auto& p = std::get<operations::revocation_progress>(r.step);
    if (std::ranges::count(p.fenced, node) > std::ranges::count(p.stopped, node)) p.stopped.push_back(node);
    store_operation(t, std::move(r));
  }
}

} // namespace revocation_rules

// It reserves nothing, because a revocation must not wait for another operation.
objection prepare(const state& s, const operations::revoke_ticket& what, operations::record& r) {
  if (!configured_tickets(s.config().value).contains(what.ticket))
    return operations::cause{.kind = name_of(cause_kind::unknown_ticket), .name = what.ticket};
  if (const auto bad = check(s, provenance{}, command::ticket_set{what.ticket}); bad != refusal::none)
    return operations::cause{.kind = name_of(cause_kind::rejected), .detail = std::string(name_of(bad))};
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
  const auto* cancelled = std::get_if<command::operation_cancelled>(&c.what);
  if (r.id == t.at())
    revocation_rules::revoke(t, c, what, r);
  else if (cancelled != nullptr && cancelled->id == r.id)
    revocation_rules::cancel_fencing(t, what, r);
}

void end_needless_ticket_fencing(transaction& t) {
  using namespace revocation_rules;
  std::vector<std::pair<node_name, command::directive_origin>> requests;
  const auto& all = t.now().all<directive_key>();
  for (auto at = all.lower_bound(fence_key({})); at != all.end() && at->first.kind == command::directive_kind::fence;
       ++at)
    for (const auto* claim : claims_of(at->second.value))
      if (claim->origin.kind == command::origin_kind::ticket)
        requests.emplace_back(node_name{at->first.subject}, claim->origin);
  const bool reconfigured = t.now().version_of(configuration_key{}) == t.at();
  for (const auto& [node, origin] : requests) {
    // After a stop, an open attempt runs to its end: the device may switch anyway, and its proof would be lost.
    const auto* last = t.now().find(attempt_key{node});
    if (!reconfigured && last != nullptr && last->value.ended == attempt::end::open) continue;
    if (has_reason_to_fence(t.now(), origin.name, node)) continue;
    drop_claim(t, fence_key(node), origin);
    if (!reconfigured) note_stopped(t, origin.name, node);
  }
}

} // namespace troupe::cluster::rules

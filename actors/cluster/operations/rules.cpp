// The kernel's rules for the records of operations. The rules of each kind are in KIND_rules.cpp.
#include "actors/cluster/rules/rules.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/operations/progress_directives.hpp"
#include "actors/cluster/operations/votes.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/operator_changes.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/console/console.hpp"
#include "messages/operations/codec.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>
#include <array>

namespace troupe::cluster::rules {

namespace operation_detail {

using operations::cause, operations::record;

directive_key key_of_claim(operations::claim_kind kind, const std::string& subject, const node_name& node) {
  using enum command::directive_kind;
  constexpr std::array kinds{standby, maintenance, target_role, move, ban};
  return {kinds.at(static_cast<std::size_t>(kind)), subject, node};
}

// A claim must be valid as an operator's request.
refusal check_effect(const state& s, const provenance& owner, const operations::effect& e) {
  if (const auto* c = std::get_if<operations::claim>(&e)) {
    const auto key = key_of_claim(c->kind, c->subject, c->node);
    return check(
        s, owner,
        command::directive{.kind = key.kind, .subject = key.subject, .role = c->role, .to = c->to, .node = key.node});
  }
  const auto* stop = std::get_if<operations::shut_down>(&e);
  return stop == nullptr || acting_session(s, stop->node) == stop->session ? refusal::none : refusal::stale_if;
}

provenance in_owners_name(provenance from, const record& r) {
  from.by = {r.origin, r.owner};
  return from;
}

std::optional<stamp> deadline_after(const state& s, duration timeout) {
  if (timeout == duration{}) return std::nullopt;
  return s.now() + std::chrono::ceil<stamp::duration>(std::min<duration>(timeout, operations::max_timeout));
}

objection first_objection(const state& s, record& r) {
  // Other operations must not keep a ticket from being revoked.
  const auto limit = operations::max_open * (std::holds_alternative<operations::revoke_ticket>(r.what) ? 2 : 1);
  if (open_operations(s).size() >= limit) return cause{name_of(cause_kind::too_many_operations)};
  if (auto why = std::visit([&](const auto& what) { return prepare(s, what, r); }, r.what)) return why;
  if (operations::is_encodable(r)) return reservation_conflict(s, r.id, r.reserved);
  r.step = operations::first_step(r.what);
  return cause{.kind = name_of(cause_kind::rejected), .detail = "the request concerns too many resources"};
}

template <class Settled>
void dismiss_results(transaction& t, Settled is_settled) {
  std::vector<operation_key> dismissed;
  for (const auto& [key, found] : t.now().all<operation_key>())
    if (found.value.result && found.value.result->needs_attention && is_settled(found.value)) dismissed.push_back(key);
  for (const auto& key : dismissed) t.update(key, [](record& r) { r.result->needs_attention = false; });
}

bool have_same_subject(const record& a, const record& b) {
  if (a.what.index() != b.what.index()) return false;
  const auto first = operations::describe(a.what), second = operations::describe(b.what);
  return first.node == second.node && first.resource == second.resource && first.name == second.name;
}

// What the failed operation left to do is done, or no longer possible.
bool is_obsolete(const state& s, const command::command& c, const record& r) {
  if (const auto* cleaned = std::get_if<command::cleanup>(&c.what))
    return cleaned->resource.empty() ? cleaned->node.empty() : cleaned->resource == r.result->why.resource;
  const auto* left = std::get_if<command::node_left>(&c.what);
  if (left != nullptr) return r.what == operations::request{operations::leave{left->node}};
  if (s.version_of(configuration_key{}) != s.index()) return false;
  const auto node = operations::describe(r.what).node;
  return !node.empty() && member_of(s, node) == nullptr;
}

// Results that need attention go last.
void forget_oldest_result(transaction& t) {
  std::vector<std::tuple<bool, log_index, operation_key>> finished;
  for (const auto& [key, found] : t.now().all<operation_key>())
    if (found.value.result) finished.emplace_back(found.value.result->needs_attention, found.version, key);
  if (finished.size() >= operations::max_finished) t.erase(std::get<operation_key>(std::ranges::min(finished)));
}

void close(transaction& t, record& r) {
  drop_claims_of(t, origin_of_operation(r.id));
  forget_oldest_result(t);
  r.result->why = operations::limited(std::move(r.result->why));
  r.ended = t.now().now();
  r.reserved = {};
  r.deadline.reset();
  r.waits_for.reset();
  r.shutdown.reset();
}

} // namespace operation_detail

void end_as_cancelled(operations::record& r) {
  r.result = {operations::ending::cancelled, {.kind = name_of(cause_kind::cancelled), .name = r.cancelled_by}};
}

void store_operation(transaction& t, operations::record r) {
  using namespace operation_detail;
  TROUPE_ASSERT(r.step.index() == r.what.index(), "an operation has the progress of its kind");
  const auto* before = find_operation(t.now(), r.id);
  if (before != nullptr && *before == r) return;
  if (before == nullptr || before->step != r.step) r.step_began = t.now().now();
  if (r.waits_for) {
    r.waits_for = operations::limited(std::move(*r.waits_for));
    if (before == nullptr || !before->waits_for || before->waits_for->kind != r.waits_for->kind)
      r.waits_since = t.now().now();
  }
  const bool begins = r.admitted && (before == nullptr || !before->admitted);
  const bool ends = r.result && (before == nullptr || !before->result);
  if (begins) dismiss_results(t, [&](const record& earlier) { return have_same_subject(earlier, r); });
  update_progress_directive(t, r);
  if (ends) close(t, r);
  const operation_key key{r.id};
  t.put(key, std::move(r));
}

void apply_effect(transaction& t, operations::record& r, const operations::effect& e) {
  using operation_detail::key_of_claim;
  const auto origin = origin_of_operation(r.id);
  if (const auto* c = std::get_if<operations::claim>(&e)) {
    const auto note = r.note.empty() ? operations::describe(r.what).title : r.note;
    put_claim(t, key_of_claim(c->kind, c->subject, c->node), origin,
              {.role = c->role, .to = c->to, .owner = r.owner, .note = console::cut(note, command::max_note)});
  } else if (const auto* ended = std::get_if<operations::release>(&e)) {
    drop_claim(t, key_of_claim(ended->kind, ended->subject, ended->node), origin);
  } else {
    r.shutdown = std::get<operations::shut_down>(e);
  }
}

refusal check(const state&, const provenance& from, const command::operation_requested&) {
  return from.by.user ? refusal::none : refusal::not_its_own;
}

void effect(transaction& t, const provenance& from, const command::operation_requested& c) {
  using namespace operation_detail;
  record r{.id = t.at(),
           .what = c.what,
           .step = operations::first_step(c.what),
           .owner = console::cut(*from.by.user, operations::max_owner),
           .origin = from.by.node,
           .note = c.note,
           .began = t.now().now(),
           .deadline = deadline_after(t.now(), c.timeout)};
  if (auto why = first_objection(t.now(), r)) {
    r.admitted = false;
    r.result = operations::refused(std::move(*why));
  }
  store_operation(t, std::move(r));
}

refusal check(const state& s, const provenance& from, const command::operation_cancelled& c) {
  if (!from.by.user) return refusal::not_its_own;
  const auto* r = find_operation(s, c.id);
  if (r == nullptr || operations::kind_of(r->what) != c.kind) return refusal::no_directive;
  return r->result && !r->result->needs_attention ? refusal::no_directive : refusal::none;
}

void effect(transaction& t, const provenance& from, const command::operation_cancelled& c) {
  auto r = *find_operation(t.now(), c.id);
  if (r.result)
    r.result->needs_attention = false;
  else
    r.cancelled_by = console::cut(from.by.user->empty() ? from.by.node.text : *from.by.user, operations::max_owner);
  store_operation(t, std::move(r));
}

refusal check(const state& s, const provenance& from, const command::operation_reported& c) {
  if (!from.by.user) return refusal::not_its_own;
  const auto* r = find_operation(s, c.id);
  if (r == nullptr || r->result || !std::holds_alternative<operations::rolling_update>(r->what))
    return refusal::no_directive;
  return check_report(s, from, *r, c.report);
}

void effect(transaction& t, const provenance& from, const command::operation_reported& c) {
  auto r = *find_operation(t.now(), c.id);
  apply_report(t, from, r, c.report);
  store_operation(t, std::move(r));
}

refusal check(const state& s, const provenance& from, const command::operation_advanced& c) {
  using namespace operation_detail;
  if (from.by.user) return refusal::not_its_own;
  const auto* r = find_operation(s, c.id);
  if (r == nullptr || r->result || s.version_of(operation_key{c.id}) != c.version) return refusal::stale_if;
  if (c.next.step && c.next.step->index() != r->what.index()) return refusal::wrong_phase;
  if (c.next.reserved && reservation_conflict(s, c.id, *c.next.reserved)) return refusal::stale_if;
  for (const auto& node : c.next.relies_on)
    if (!can_be_relied_on(s, node, c.id)) return refusal::stale_if;
  const auto owner = in_owners_name(from, *r);
  for (const auto& e : c.next.effects)
    if (auto bad = check_effect(s, owner, e); bad != refusal::none) return bad;
  return c.configuration ? check(s, owner, *c.configuration) : refusal::none;
}

void effect(transaction& t, const provenance& from, const command::operation_advanced& c) {
  using namespace operation_detail;
  auto r = *find_operation(t.now(), c.id);
  const auto& next = c.next;
  if (next.step) r.step = *next.step;
  r.admitted = r.admitted || (next.step && !next.result);
  if (next.reserved) r.reserved = *next.reserved;
  if (next.timeout) r.deadline = deadline_after(t.now(), *next.timeout);
  r.waits_for = next.waits_for;
  r.result = next.result;
  for (const auto& e : next.effects) apply_effect(t, r, e);
  const auto owner = in_owners_name(from, r);
  store_operation(t, std::move(r));
  if (!c.configuration) return;
  effect(t, owner, *c.configuration);
  note_operator_change(t, {owner, *c.configuration});
}

void follow_operations(transaction& t, const command::command& c) {
  using namespace operation_detail;
  end_needless_ticket_fencing(t);
  std::vector<log_index> open;
  for (const auto* r : open_operations(t.now())) open.push_back(r->id);
  dismiss_results(t, [&](const record& r) { return is_obsolete(t.now(), c, r); });
  for (const auto id : open) {
    const auto* stored = find_operation(t.now(), id);
    if (stored == nullptr || stored->result) continue; // the rules of another operation have ended it
    auto r = *stored;
    const auto what = r.what;
    std::visit([&](const auto& request) { follow(t, c, request, r); }, what);
    store_operation(t, std::move(r));
  }
}

} // namespace troupe::cluster::rules

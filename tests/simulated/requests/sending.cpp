#include "tests/simulated/requests/sending.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

namespace troupe::sim::request_matrix {

namespace sending {

constexpr duration admission_limit = 2min;
constexpr int max_preview_polls = 50;

std::vector<operations::cause> causes_of(const std::vector<operations::explained_cause>& warnings) {
  std::vector<operations::cause> causes;
  for (const auto& w : warnings) causes.push_back(w.what);
  return causes;
}

reply reply_of(const console::answer& a) {
  const auto* failed = std::get_if<console::failed>(&a);
  if (failed != nullptr && failed->cause.is(console::refusal_kind::expired)) // it has waited for quorum
    return {std::string(name_of(console::refusal_kind::no_quorum)), failed->why};
  if (failed != nullptr) return {failed->cause.kind.empty() ? "failed" : failed->cause.kind, failed->why};
  if (!is_accepted(a)) return {text_of(a), text_of(a)};
  const auto* done = std::get_if<console::ordered>(&a);
  return {.warnings = done != nullptr ? causes_of(done->warnings) : std::vector<operations::cause>{}};
}

const operations::request* operation_in(const console::request& what) {
  const auto* order = std::get_if<console::order>(&what);
  const auto* asked = order != nullptr ? std::get_if<command::operation_requested>(&order->what) : nullptr;
  return asked != nullptr ? &asked->what : nullptr;
}

reply try_change(test_cluster& c, const node_name& where, console::change_request what) {
  const auto answer = c.ask(where, console::ask_plan{.tried = {std::move(what)}});
  const auto* plan = std::get_if<console::plan_answer>(&answer);
  return reply_of(plan != nullptr ? console::answer(plan->tried.at(0)) : answer);
}

// The refusal is the last of the warnings.
reply preview(test_cluster& c, const node_name& where, const operations::request& what) {
  for (int polls = 1;; ++polls, c.pass(100ms)) {
    const auto answer = c.ask(where, console::ask_preview{what, 1});
    const auto* seen = std::get_if<console::operation_preview>(&answer);
    if (seen == nullptr) return reply_of(answer);
    if (seen->judged.checks_pending && polls < max_preview_polls) continue;
    reply out{.warnings = causes_of(seen->judged.warnings)};
    if (const auto& refusal = seen->judged.refusal) {
      out.refusal = refusal->what.kind;
      out.text = refusal->text;
      out.warnings.push_back(refusal->what);
    }
    return out;
  }
}

replies send_operation(test_cluster& c, const node_name& where, const console::request& what) {
  replies out{preview(c, where, *operation_in(what)), {}};
  if (!out.dry_run->is_accepted() && std::holds_alternative<operations::rolling_update>(*operation_in(what)))
    return {out.dry_run, *out.dry_run}; // its client always asks first, for the sake of the later nodes
  const auto previewed = out.dry_run->warnings;
  if (std::holds_alternative<operations::revoke_ticket>(*operation_in(what))) // it is unconditional too
    for (const auto& w : try_change(c, where, std::get<console::order>(what)).warnings)
      out.dry_run->warnings.push_back(w);
  const auto answer = c.ask(where, what);
  out.real = reply_of(answer);
  if (!out.real.is_accepted()) return out;
  const cluster::operation_key key{std::get<console::ordered>(answer).what.index};
  auto is_decided = [&] {
    const auto* r = c.log().find(key);
    out.has_waited = out.has_waited || (r != nullptr && !r->admitted && r->waits_for);
    return r != nullptr && (r->admitted || r->result);
  };
  c.passes_until(is_decided, admission_limit);
  const auto* r = c.log().find(key);
  // A revocation is never refused. Its dry run predicts its failure in that form.
  if (r != nullptr && r->result && r->result->why.kind == out.dry_run->refusal &&
      std::holds_alternative<operations::revoke_ticket>(r->what) && r->result->how != operations::ending::refused)
    out.dry_run->refusal.clear();
  if (r != nullptr && r->result && r->result->how == operations::ending::refused)
    out.real = {r->result->why.kind, operations::explained(r->what, r->result->why).text};
  else if (out.dry_run->is_accepted())
    out.real.warnings.insert(out.real.warnings.begin(), previewed.begin(), previewed.end());
  return out;
}

// With --force, the client shows the refusal of the operation as a warning. An older client gets no kind of refusal.
replies send_leave(test_cluster& c, const node_name& where, const console::leave& what) {
  auto dry_run = preview(c, where, operations::leave{where});
  auto real = reply_of(c.ask(where, what));
  if (real.is_accepted()) real.warnings = dry_run.warnings;
  if (!what.unless_needed) return {std::nullopt, real};
  if (!real.is_accepted() && !dry_run.is_accepted()) real.refusal = dry_run.refusal;
  return {dry_run, real, true};
}

} // namespace sending

node_name console_for(test_cluster& c, const test_request& request) {
  const auto* operation = sending::operation_in(request.what);
  const bool is_local = std::holds_alternative<console::leave>(request.what) ||
                        (operation != nullptr && std::holds_alternative<operations::leave>(*operation));
  if (!is_local) return c.console_node(request.target);
  return c.has_daemon(request.target) ? request.target : node_name{};
}

replies send(test_cluster& c, const node_name& where, const console::request& what) {
  using namespace sending;
  if (operation_in(what) != nullptr) return send_operation(c, where, what);
  if (const auto* leave = std::get_if<console::leave>(&what)) return send_leave(c, where, *leave);
  replies out;
  if (const auto* order = std::get_if<console::order>(&what)) out.dry_run = try_change(c, where, *order);
  if (const auto* fence = std::get_if<console::fence>(&what)) out.dry_run = try_change(c, where, *fence);
  out.real = reply_of(c.ask(where, what));
  return out;
}

} // namespace troupe::sim::request_matrix

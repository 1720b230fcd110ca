// Sends requests that the daemon answers with `ordered`, or has it try them, and prints the outcome.
#include "messages/console/status_rows.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/request_warnings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace troupe::cli {

namespace order_outcomes {

using json = nlohmann::ordered_json;
using command::directive_kind;

refusal unknown_subject(const console::cluster_status& c, const command::directive& d) {
  const auto is_among = [](const auto& lines, const std::string& name) {
    return std::ranges::any_of(lines, [&](const auto& line) { return console::is_named(line, name); });
  };
  if (d.kind == directive_kind::rolling) return refusal::none;
  if (d.kind == directive_kind::standby || d.kind == directive_kind::fence)
    return is_among(c.members, d.subject) ? refusal::none : refusal::unknown_node;
  if (d.kind == directive_kind::maintenance && (d.subject.empty() || is_among(c.members, d.subject)))
    return refusal::none;
  if (!is_among(c.services, d.subject)) return refusal::unknown_resource;
  return d.node.empty() || is_among(c.members, d.node.text) ? refusal::none : refusal::unknown_node;
}

// The refusal that makes the command fail. The kernel also finds nothing to cancel for a misspelled name, which
// --if-needed must not turn into a success.
refusal failure_of(const talk_options& o, const console::request& r, refusal refused) {
  const auto* order = std::get_if<console::order>(&r);
  const auto* d = order != nullptr ? std::get_if<command::directive>(&order->what) : nullptr;
  if (!o.if_needed || refused != refusal::no_directive || d == nullptr) return refused;
  const auto s = answer_to<console::node_status>(o, console::ask_status{});
  return s && s->cluster ? unknown_subject(*s->cluster, *d) : refused;
}

// The kernel has one refusal for a level that is active already and for one that a node does not support.
std::string outcome_text(const talk_options& o, const console::request& r, refusal refused) {
  const auto* order = std::get_if<console::order>(&r);
  const auto* raise = order != nullptr ? std::get_if<command::level_set>(&order->what) : nullptr;
  if (raise == nullptr || refused != refusal::bad_level) return refusal_text(r, refused);
  const auto s = answer_to<console::node_status>(o, console::ask_status{});
  if (!s || !s->cluster) return refusal_text(r, refused);
  if (s->cluster->level >= raise->level) return fmt::format("the feature level is already {}", s->cluster->level);
  return fmt::format(
      "not every node has joined with a version that supports feature level {}. Check the builds with `troupe "
      "status --verbose`, and upgrade and start trouped on every node.",
      raise->level);
}

bool has_changed(const console::ordered& outcome) {
  return outcome.what.refused == refusal::none && !outcome.unchanged;
}

console::request as_request(const console::change_request& change) {
  return std::visit([](const auto& one) { return console::request(one); }, change);
}

console::change_request as_change(const console::request& r) {
  if (const auto* fence = std::get_if<console::fence>(&r)) return *fence;
  return std::get<console::order>(r);
}

// The error is the first refusal.
std::expected<console::plan_answer, no_answer>
accepted_trial(const talk_options& o, const std::vector<console::change_request>& changes, bool with_plan) {
  auto plan = try_changes(o, changes, with_plan);
  for (std::size_t i = 0; plan && i < changes.size(); ++i) {
    const auto request = as_request(changes[i]);
    if (const auto why = failure_of(o, request, plan->tried[i].what.refused); why != refusal::none)
      return std::unexpected(no_answer{bad, "refused: " + outcome_text(o, request, why), cause_of(request, why)});
  }
  return plan;
}

int show_dry_run(const talk_options& o, const std::vector<console::change_request>& changes) {
  const auto plan = accepted_trial(o, changes, true);
  if (!plan) return fail(o, plan.error());
  for (const auto& each : plan->tried) report_warnings(each.warnings);
  if (!o.json) std::puts(plan_text(*plan).c_str());
  return end_dry_run(o, std::ranges::any_of(plan->tried, has_changed),
                     {{"applied", false}, {"plan", plan_json(*plan)}});
}

std::vector<console::change_request> requests_in(const std::vector<named_order>& orders) {
  return orders | std::views::transform(&named_order::request) |
         std::ranges::to<std::vector<console::change_request>>();
}

void take_completion(console::order& request, const console::ordered& answer) {
  auto* d = std::get_if<command::directive>(&request.what);
  if (d == nullptr || !request.review || !answer.awaited || answer.awaited->requests.empty()) return;
  const auto& completed = answer.awaited->requests.front();
  std::tie(d->role, d->to, d->node) = std::tie(completed.role, completed.to, completed.node);
  request.review->is_incomplete = false;
}

// One dry run checks all names, shows the plan and the warnings, and fixes the daemon's choices for the real requests.
// A single request is sent even if it will be refused, so that the history has it.
int try_first(const talk_options& o, std::vector<named_order>& orders, bool asks) {
  const bool is_single = orders.size() == 1, with_plan = o.verbose && !o.json;
  if (is_single && !asks && !with_plan) return good;
  auto trial = (is_single ? try_changes : accepted_trial)(o, requests_in(orders), with_plan);
  if (!trial) {
    if (auto& why = trial.error().why; !is_single)
      why += why.ends_with('.') ? " Nothing was done." : ". Nothing was done.";
    return fail(o, trial.error());
  }
  if (with_plan) std::puts(plan_text(*trial).c_str());
  for (auto&& [each, outcome] : std::views::zip(orders, trial->tried)) {
    take_completion(each.request, outcome);
    if (asks) report_warnings(outcome.warnings);
  }
  return !asks || reported_warnings().empty() || confirmed(o, "Type yes to continue: ") ? good : fail_unconfirmed(o);
}

} // namespace order_outcomes

std::expected<console::plan_answer, no_answer>
try_changes(const talk_options& o, const std::vector<console::change_request>& changes, bool with_plan) {
  auto plan = answer_to<console::plan_answer>(o, console::ask_plan{.tried = changes, .only_outcomes = !with_plan});
  if (!plan || plan->tried.size() == changes.size()) return plan;
  return std::unexpected(outdated_daemon());
}

int say_outcome(const talk_options& o, const console::request& r, const console::ordered& told_of,
                const std::string& done) {
  report_warnings(told_of.warnings);
  const auto index = told_of.what.index.value;
  const bool applied = told_of.what.refused == refusal::none;
  const auto failure = order_outcomes::failure_of(o, r, told_of.what.refused);
  const auto outcome = order_outcomes::outcome_text(o, r, failure != refusal::none ? failure : told_of.what.refused);
  const auto report = with_changed(o, {{"applied", applied}, {"outcome", outcome}, {"index", index}},
                                   order_outcomes::has_changed(told_of));
  if (o.json)
    print(failure == refusal::none ? report : error_json(outcome, cause_of(r, failure), report));
  else if (applied)
    fmt::print("{} (history entry {}){}\n", printable(done, "\n"), index,
               told_of.unchanged ? "; nothing has changed" : "");
  else if (failure == refusal::none)
    fmt::print("Nothing to do: {}\n", outcome);
  else
    fail(fmt::format("refused: {} (history entry {})", outcome, index));
  return failure == refusal::none ? good : bad;
}

int give_request(const talk_options& o, const console::request& r, const std::string& done) {
  if (o.dry_run) return order_outcomes::show_dry_run(o, {order_outcomes::as_change(r)});
  if (o.verbose) show_plan_if_verbose(o, {order_outcomes::as_change(r)});
  return ask_for<console::ordered>(o, r, [&](const auto& told_of) { return say_outcome(o, r, told_of, done); });
}

int give_order(const talk_options& o, command::body what, const std::string& done) {
  return give_request(o, console::order{std::move(what)}, done);
}

int give_orders(const talk_options& o, std::vector<named_order> orders, const order_reporter& report,
                bool confirms_warnings) {
  using namespace order_outcomes;
  TROUPE_ASSERT(!orders.empty(), "a command has at least one request");
  if (o.dry_run) return show_dry_run(o, requests_in(orders));
  if (const int status = try_first(o, orders, confirms_warnings && asks_for_confirmation(o)); status != good)
    return status;
  const auto names = orders | std::views::transform(&named_order::name) | std::ranges::to<std::vector>();
  return for_each_name(o, names, [&](std::size_t i) {
    auto& each = orders[i];
    return ask_for<console::ordered>(o, each.request, [&](const console::ordered& answer) {
      take_completion(each.request, answer);
      return report ? report(each, answer) : say_outcome(o, each.request, answer, each.done);
    });
  });
}

} // namespace troupe::cli

#include "tests/simulated/requests/judges.hpp"

#include "messages/causes/kinds.hpp"

#include <fmt/format.h>

namespace troupe::sim::request_matrix {

namespace judges {

std::set<std::string> only_in(const facts& these, const facts& others, topic about) {
  auto texts = texts_of(these, about);
  std::erase_if(texts, [&](const std::string& text) { return others.contains({about, text}); });
  return texts;
}

bool ends_quorum(const operations::cause& warning) {
  return warning.kind.starts_with("voter-") || warning.kind == "only-voter" || warning.kind == "no-quorum";
}

// A warning of another kind may name a resource without saying that it stops.
bool announces_loss(const operations::cause& warning, const std::string& service, bool is_forced) {
  static const std::set<std::string> of_primaries{"would-demote", "last-primary", "promote-failed", "replica-behind"};
  static const std::set<std::string> of_resources{
      "would-stop", "start-unconfirmed", "stops-with-node", "dependent-stops",
      "outage",     "last-copy",         "start-failed",    "cannot-run"};
  const bool stops = of_resources.contains(warning.kind) || (is_forced && warning.kind == "not-ready"); // others wait
  auto is_named = [&](const resource_name& r) {
    return (stops && service == r.text) ||
           ((stops || of_primaries.contains(warning.kind)) && service == primary_of(r.text));
  };
  return ends_quorum(warning) || is_named(warning.resource) || std::ranges::any_of(warning.resources, is_named);
}

bool announces_fencing(const operations::cause& warning, const node_name& node) {
  return warning.kind == "would-fence" && std::ranges::count(warning.nodes, node) > 0;
}

std::string summary(const reply& r) {
  if (!r.is_accepted()) return fmt::format("refused as {} ({})", r.refusal, r.text);
  std::string text = r.warnings.empty() ? "accepted without a warning" : "accepted with";
  for (const auto& w : r.warnings) {
    text += fmt::format(" [{}", w.kind);
    if (!w.resource.empty()) text += " " + w.resource.text;
    for (const auto& resource : w.resources) text += " " + resource.text;
    for (const auto& node : w.nodes) text += " " + node.text;
    text += "]";
  }
  return text;
}

} // namespace judges

violations unannounced_costs(const test_request& request, const reply& answer, const facts& control,
                             const facts& observed) {
  using namespace judges;
  violations found;
  auto report = [&](const std::string& cost) { found.push_back(summary(answer) + ", but " + cost); };
  const bool is_forced = request.what == console::request{console::leave{false}};
  auto lost = only_in(control, observed, topic::serves);
  std::erase_if(lost, [&](const std::string& service) {
    return request.stops.contains(service) ||
           std::ranges::any_of(answer.warnings, [&](const auto& w) { return announces_loss(w, service, is_forced); });
  });
  if (!lost.empty()) report(fmt::format("these stay down: {}", fmt::join(lost, ", ")));
  for (const auto& node : only_in(observed, control, topic::fenced))
    if (!request.fences.contains(node_name{node}) &&
        std::ranges::none_of(answer.warnings, [&](const auto& w) { return announces_fencing(w, node_name{node}); }))
      report(node + " was powered off");
  for (const auto& node : texts_of(observed, topic::lost_data))
    report("the lagging replica on " + node + " was promoted");
  const auto* test = std::get_if<console::fence>(&request.what);
  if (test == nullptr || test->vouched || observed.contains({topic::fenced, test->target.text})) return found;
  auto stopped = only_in(observed, control, topic::interrupted);
  std::erase_if(stopped, [&](const std::string& instance) { return !instance.ends_with(" on " + test->target.text); });
  if (!stopped.empty()) report(fmt::format("the fencing failed and interrupted {}", fmt::join(stopped, ", ")));
  return found;
}

violations lost_fallback(const cluster_state& state, const test_request& request, const facts& observed) {
  const auto* order = std::get_if<console::order>(&request.what);
  const auto* asked = order != nullptr ? std::get_if<command::operation_requested>(&order->what) : nullptr;
  const bool is_operation = (asked != nullptr && !std::holds_alternative<operations::revoke_ticket>(asked->what)) ||
                            request.what == console::request{console::leave{true}};
  const bool is_given_up =
      observed.contains({topic::patched, busy_node.text}) || !observed.contains({topic::setting, daemon_on(busy_node)});
  if (!state.needs_busy_node || !is_operation || !is_given_up) return {};
  return {"the only node on which app works was given up"};
}

violations changes_despite_refusal(const facts& control, const facts& observed) {
  static const std::map<topic, std::string_view> titles{{topic::serves, "service"},
                                                        {topic::fenced, "fencing"},
                                                        {topic::interrupted, "interruption"},
                                                        {topic::setting, "setting"}};
  violations found;
  for (const auto& [about, title] : titles) {
    for (const auto& text : judges::only_in(observed, control, about))
      found.push_back(fmt::format("refused, but unlike the control it has the {}: {}", title, text));
    for (const auto& text : judges::only_in(control, observed, about))
      found.push_back(fmt::format("refused, but unlike the control it lacks the {}: {}", title, text));
  }
  return found;
}

violations dry_run_differences(const cluster_state& state, const test_request& request, const replies& got) {
  if (!got.dry_run) return {};
  const auto &dry = *got.dry_run, &real = got.real;
  if (dry.refusal == real.refusal && (!real.is_accepted() || dry.warnings == real.warnings)) return {};
  // The exceptions of the manual. A dry run needs quorum. Without it, a request may have another obstacle too, and one
  // of two nodes can still fence.
  if (dry.refusal == name_of(console::refusal_kind::no_quorum) &&
      (!real.is_accepted() || std::holds_alternative<console::fence>(request.what)))
    return {};
  // An operation waits for a start in progress, whose result the dry run cannot know.
  const bool names_wait = std::ranges::count(dry.warnings, "not-ready", &operations::cause::kind) > 0;
  if (state.has_open_start && got.has_waited && (!dry.is_accepted() || names_wait)) return {};
  return {fmt::format("the dry run was {}, but the request was {}", judges::summary(dry), judges::summary(real))};
}

} // namespace troupe::sim::request_matrix

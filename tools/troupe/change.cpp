#include "tools/troupe/change.hpp"

#include "conf/cluster/rebase.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/events/text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace change_detail {

// The cluster refuses with a code; which nodes it is about is seen in its status.
int refuse_removal(const talk_options& o, const std::vector<node_name>& kept) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    auto names = s.cluster ? still_needed(*s.cluster, kept) : std::string();
    return fail("refused: " + (names.empty() ? "" : "the new configuration removes " + names + "; ") +
                std::string(plain_text(refusal::still_holds)));
  });
}

void say_outcome(const talk_options& o, std::uint64_t version, const console::ordered& answer,
                 const std::vector<node_name>& kept) {
  const auto& what = answer.what;
  switch (what.refused) {
  case refusal::none:
    fmt::print("applied: version {} of the configuration is now active (previous: {})\n", what.index.value, version);
    return;
  case refusal::nothing_changes:
    std::printf("nothing changed: the configuration is identical to version %llu\n",
                static_cast<unsigned long long>(version));
    return;
  case refusal::stale_config:
    fail("refused: version " + std::to_string(version) + " is not the active version. " +
         (answer.conflicts.empty() ? "" : fmt::format("Changed since: {}. ", fmt::join(answer.conflicts, ", "))) +
         "Review the changes with `troupe history --versions`, then apply again.");
    return;
  case refusal::stale_if:
    fail(fmt::format("refused: {}{}. Run the command again.", plain_text(what.refused),
                     answer.conflicts.empty() ? "" : fmt::format(" ({})", fmt::join(answer.conflicts, ", "))));
    return;
  case refusal::still_holds: refuse_removal(o, kept); return;
  default: fail("refused: " + std::string(plain_text(what.refused)));
  }
}

// Whether a simultaneous change has done the same as this one, for example the same script on another node.
bool was_done_meanwhile(const change_options& o, const config::cluster& wanted) {
  if (!o.if_needed || !o.basis) return false;
  const auto active = answer_to<console::config_answer>(o, console::ask_config{});
  if (!active) return false;
  const auto missing = conf::changed_keys(active->configuration, wanted);
  const auto contains = [](const std::string& outer, const std::string& key) {
    return key == outer || key.starts_with(outer + ".") || key.starts_with(outer + "[");
  };
  return std::ranges::none_of(conf::changed_keys(*o.basis, wanted), [&](const std::string& own) {
    return std::ranges::any_of(missing, [&](const auto& key) { return contains(own, key) || contains(key, own); });
  });
}

int report_done_meanwhile(const change_options& o) {
  return unchanged(o, "another command has just made the same change", {{"applied", false}});
}

} // namespace change_detail

static console::order request_for(const change_options& o, std::uint64_t replaces, config::cluster next,
                                  const std::string& note) {
  command::config_set order{log_index{replaces}, std::move(next), note};
  order.restored = o.restored;
  return {std::move(order), console::change_terms{o.basis}};
}

static int submit_configuration(const change_options& o, std::uint64_t replaces, config::cluster next,
                                const std::string& note, const conf::diagnostics& found) {
  std::vector<node_name> kept;
  for (const auto& n : next.nodes) kept.push_back(n.name);
  const auto request = request_for(o, replaces, std::move(next), note);
  const auto answer = o.dry_run
                          ? try_changes(o, {request}, false).transform([](const auto& p) { return p.tried.front(); })
                          : answer_to<console::ordered>(o, request);
  if (!answer) return fail(o, answer.error());
  report_warnings(answer->warnings);
  const auto refused = answer->what.refused;
  if (refused == refusal::stale_config &&
      change_detail::was_done_meanwhile(o, std::get<command::config_set>(request.what).configuration))
    return change_detail::report_done_meanwhile(o);
  const bool accepted = refused == refusal::none;
  const bool succeeds = accepted || refused == refusal::nothing_changes;
  const auto replaced = answer->replaced ? answer->replaced->value : replaces;
  if (o.dry_run && succeeds) return end_dry_run(o, accepted, {{"applied", false}, {"diagnostics", json_of(found)}});
  const nlohmann::ordered_json report{{"applied", accepted},
                                      {"outcome", std::string(name_of(refused))},
                                      {"index", answer->what.index.value},
                                      {"replaced", replaced},
                                      {"diagnostics", json_of(found)}};
  if (o.json && !succeeds)
    print(with_changed(o, error_json(std::string(plain_text(refused)), cause_of(*answer), report), false));
  else if (o.json)
    print(with_changed(o, accepted ? report : with_cause(report, cause_of(*answer)), accepted));
  else
    change_detail::say_outcome(o, replaced, *answer, kept);
  if (accepted) warn_of_unset_secrets(o, std::get<command::config_set>(request.what).configuration, replaced);
  return succeeds ? good : bad;
}

int give_configuration(const change_options& o, std::uint64_t replaces, config::cluster next, const std::string& note,
                       const conf::diagnostics& found) {
  auto wanted = goal_of_configuration(o, next);
  wanted.stops = o.stops;
  return with_settle(o, wanted, [&] { return submit_configuration(o, replaces, std::move(next), note, found); });
}

bool warn_of_cost(const change_options& o, std::uint64_t replaces, const config::cluster& next) {
  return asks_for_confirmation(o) && warn_before_confirmation(o, request_for(o, replaces, next, o.note));
}

console::ask_plan plan_question(config::cluster next, const std::optional<config::cluster>& basis) {
  return {.configuration = std::move(next), .terms = console::change_terms{basis}};
}

void show_plan(const change_options& o, const console::plan_answer& plan) {
  if (o.json) return;
  if (asks_for_confirmation(o) || shows_details(o))
    std::puts(plan_to_confirm(o, plan).c_str());
  else
    std::fputs(plan_summary(o, plan).c_str(), stdout);
  std::fflush(stdout);
}

int change_part(change_options o, const console::config_answer& read, config::cluster next,
                const conf::diagnostics& found) {
  // One request has room for both, except near the size limit.
  if (config::encode(read.configuration).size() + config::encode(next).size() < command::max_encoded / 2)
    o.basis = read.configuration;
  return change_to(o, read.version.value, std::move(next), found);
}

int change_to(const change_options& o, std::uint64_t replaces, config::cluster next, const conf::diagnostics& found) {
  auto question = plan_question(next, o.basis);
  question.restored = o.restored;
  const auto planned = answer_to<console::plan_answer>(o, question);
  if (!planned && planned.error().cause.is(refusal_kind::conflict) && change_detail::was_done_meanwhile(o, next))
    return change_detail::report_done_meanwhile(o);
  if (!planned) return fail(o, planned.error());
  const auto& p = *planned;
  if (p.changes.empty() && p.refused.empty() && !o.dry_run)
    return give_configuration(o, replaces, std::move(next), o.note, found); // only the cluster can confirm that
  show_plan(o, p);
  if (!p.refused.empty())
    return fail(o, because(refusal_kind::invalid_configuration), "the configuration cannot be used: " + p.refused);
  warn_of_cost(o, replaces, next);
  if (!confirmed(o)) return fail_unconfirmed(o);
  const auto give = [&] { return give_configuration(o, replaces, std::move(next), o.note, found); };
  if (!o.dry_run || !o.json) return give();
  nlohmann::ordered_json result;
  const int status = with_json_held(result, give);
  result["plan"] = plan_json(p);
  print(result);
  return status;
}

int with_configuration(const talk_options& o, std::optional<std::uint64_t> version,
                       const std::function<int(const console::config_answer&)>& use) {
  console::ask_config asked;
  if (version) asked.version = log_index{*version};
  return ask_for<console::config_answer>(o, asked, use);
}

int with_current_configuration(const talk_options& o, const std::function<int(const console::config_answer&)>& use) {
  return after_catch_up(o, [&] { return with_configuration(o, {}, use); });
}

void add_change_options(CLI::App& sub, change_options& o) {
  add_reason_option(sub, o.note);
  add_no_agents(sub, o);
  add_request_options(sub, o);
  o.changes_active = true;
}

static std::string shortened_plan(const talk_options& o, const console::plan_answer& plan, plan_length length) {
  if (shows_details(o) || !plan.refused.empty()) return plan_text(plan);
  if (!leaves_problems(plan)) return short_plan_text(plan, {}, length);
  // Without an answer, every problem counts as new.
  return short_plan_text(plan, answer_to<console::plan_answer>(o, console::ask_plan{}).value_or(console::plan_answer{}),
                         length);
}

std::string plan_to_confirm(const talk_options& o, const console::plan_answer& plan) {
  return shortened_plan(o, plan, plan_length::all_actions);
}

std::string plan_summary(const talk_options& o, const console::plan_answer& plan) {
  return shortened_plan(o, plan, plan_length::summary);
}

void show_plan_if_verbose(const talk_options& o, const std::vector<console::change_request>& changes) {
  if (!o.verbose || o.json) return;
  // A trial waits for quorum, which must not delay a request that restores it.
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  if (!status || status->unled) return;
  if (const auto plan = try_changes(o, changes, true)) std::puts(plan_text(*plan).c_str());
}

talk_options without_verbose(talk_options o) {
  o.verbose = false;
  return o;
}

} // namespace troupe::cli

// troupe switchover: requests the operation, and shows its result.
#include "messages/outages/text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace switchover_command {

using json = nlohmann::ordered_json;
using operations::switchover_progress;

struct options : talk_options {
  operations::switchover what;
  std::string note;
};

std::int64_t milliseconds_of(duration d) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(d).count();
}

json warning_json(const operations::explained_cause& w) {
  return {{"kind", w.what.kind},
          {"node", text_or_null(w.what.node.text)},
          {"resource", text_or_null(w.what.resource.text)},
          {"text", w.text}};
}

// The fields of every answer. Without --json, it prints the warnings.
json report(const options& o, const switchover_progress& p, const std::vector<operations::explained_cause>& warnings) {
  std::set<std::string> resources;
  for (const auto& r : p.resources) resources.insert(r.resource.text);
  auto listed = json::array();
  for (const auto& w : warnings) {
    listed.push_back(warning_json(w));
    if (!o.json) fail("warning: " + w.text + ".");
  }
  return {{"resource", o.what.subject},
          {"from", text_or_null((p.route.from.empty() ? o.what.from : p.route.from).text)},
          {"to", text_or_null((p.route.to.empty() ? o.what.to : p.route.to).text)},
          {"dry_run", o.dry_run},
          {"resources", resources},
          {"downtime_ms", p.downtime ? json(milliseconds_of(*p.downtime)) : json()},
          {"returned", p.returned},
          {"promotion_begun", p.promotion_begun},
          {"warnings", listed}};
}

int show_dry_run(const options& o) {
  const auto answer = preview_operation(o, o.what);
  if (!answer) return fail_request(o, answer.error());
  const auto& judged = answer->judged;
  const auto* step = judged.supposed ? std::get_if<switchover_progress>(&judged.supposed->step) : nullptr;
  const auto p = step != nullptr ? *step : switchover_progress{};
  auto fields = report(o, p, judged.warnings);
  fields["result"] = judged.refusal ? "refused" : "possible";
  if (judged.refusal) return fail_request(o, {{judged.refusal->what, "refused: " + judged.refusal->text}}, fields);
  fields["plan"] = plan_json(answer->plan);
  if (o.json)
    print(with_changed(o, fields, true));
  else
    fmt::print("{} can switch over from {} to {}. Nothing was changed.\n\n{}", o.what.subject, p.route.from.text,
               p.route.to.text, plan_text(answer->plan));
  return good;
}

std::string downtime_text(const switchover_progress& p) {
  const std::chrono::duration<double> seconds = p.downtime.value_or(duration{});
  return p.down_since ? fmt::format("Downtime: {:.2f} s.", seconds.count()) : "No downtime.";
}

// Empty unless one action explains a long downtime.
std::string slow_action_hint(const options& o, log_index operation, const switchover_progress& p) {
  if (p.downtime.value_or(duration{}) < outages::least_slow_action) return {};
  const auto all = answer_to<console::outage_list>(o, console::ask_history{.of_outages = true});
  if (!all) return {};
  const auto own = std::ranges::find(all->outages, operation, [](const auto& a) { return a.what.why.request; });
  const auto* slow = own != all->outages.end() ? outages::slow_action(own->what) : nullptr;
  if (slow == nullptr) return {};
  auto hint = "Most of the downtime has one cause: " + outages::action_time_text(*slow) + ".\n";
  if (slow->action == config::action::stop)
    hint += "Check that the service exits on SIGTERM. A container may need `--init` in its `options`.\n";
  return hint;
}

// Where a switchover without success has left the resource.
std::string aftermath_text(const options& o, const switchover_progress& p) {
  if (p.returned) return fmt::format("{} is on {} again. {}", o.what.subject, p.route.from.text, downtime_text(p));
  const auto why = p.promotion_begun ? fmt::format(", because the promotion on {} had begun", p.route.to.text) : "";
  return fmt::format("The switchover did not return {} to {}{}. Run `troupe status`.", o.what.subject,
                     p.route.from.text, why);
}

std::vector<operations::explained_cause> warnings_of(const options& o, const switchover_progress& p) {
  std::vector<operations::explained_cause> out;
  for (const auto& w : p.warnings) out.push_back(operations::explained(o.what, w));
  return out;
}

int show_result(const options& o, const operation_view& ended) {
  const auto& p = std::get<switchover_progress>(ended.full.step);
  auto fields = report(o, p, warnings_of(o, p));
  if (!has_succeeded(ended.line)) {
    const auto status = fail_operation(o, ended.line, fields);
    if (!o.json && ended.line.admitted) fail(aftermath_text(o, p));
    return status;
  }
  fields["operation"] = ended.line.id.value;
  fields["result"] = operations::name_of(operations::ending::succeeded);
  if (o.json)
    print(with_changed(o, fields, true));
  else
    fmt::print("{} switched over from {} to {}. {}\n{}", o.what.subject, p.route.from.text, p.route.to.text,
               downtime_text(p), slow_action_hint(o, ended.line.id, p));
  return good;
}

int show_accepted(const options& o, const operation_view& running) {
  const auto& p = std::get<switchover_progress>(running.full.step);
  auto fields = report(o, p, warnings_of(o, p));
  fields["operation"] = running.line.id.value;
  fields["result"] = state_name(running.line);
  if (o.json)
    print(with_changed(o, fields, true));
  else
    fmt::print("Switchover of {} requested (operation {})\n", o.what.subject, running.line.id.value);
  return good;
}

// All of the resource or group runs on the target, and is promoted there if it is meant to be promoted.
bool is_on_target(const options& o, const console::cluster_status& c) {
  const auto is_meant = [&](const auto& line) { return settle::is_named(line, o.what.subject); };
  const auto runs_on = [&](const console::service_line& line, const node_name& node) {
    return std::ranges::any_of(c.holders, [&](const auto& h) {
      return h.resource == line.resource && h.node == node && h.now == console::phase::running && !h.open &&
             (line.wanted != config::role::promoted || h.role == config::role::promoted);
    });
  };
  const auto is_done = [&](const auto& line) {
    return !is_meant(line) || (runs_on(line, o.what.to) && !runs_on(line, o.what.from));
  };
  return std::ranges::any_of(c.services, is_meant) && std::ranges::all_of(c.services, is_done);
}

int run(const options& o, const console::node_status& s) {
  if (o.if_needed && s.cluster && !s.unled && is_on_target(o, *s.cluster))
    return unchanged(o, o.what.subject + " is already on " + o.what.to.text,
                     {{"resource", o.what.subject}, {"to", o.what.to.text}});
  if (o.dry_run) return show_dry_run(o);
  const auto id = begin_operation(o, {o.what, o.note});
  if (!id) return fail_request(o, id.error());
  const auto seen = o.settle ? await_operation(o, *id, o.settle_timeout) : await_admission(o, *id, o.settle_timeout);
  if (!seen) return fail_request(o, seen.error());
  return seen->line.ended ? show_result(o, *seen) : show_accepted(o, *seen);
}

std::string check_name_length(const std::string& text) {
  constexpr std::size_t max_name = 63;
  return text.empty() || text.size() > max_name ? "must have 1 to 63 characters" : "";
}

} // namespace switchover_command

void add_switchover(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "switchover", "Move a resource or its primary after checking the target",
                      "  troupe switchover db\n"
                      "  troupe switchover db --to n2 --dry-run\n"
                      "  troupe switchover proxy --from n1 --to n3\n\n"
                      "The cluster first runs the plan, and the checks of `troupe drill` for all that\n"
                      "would move. It refuses if a check fails, a replica is behind, or the resource\n"
                      "would move back. If the start fails, the resource returns to its source, unless\n"
                      "a promotion has begun. No move request remains.\n\n"
                      "The command waits for the result, and reports the downtime. If the command is\n"
                      "interrupted, the cluster continues. See `troupe operation list`.");
  auto o = std::make_shared<switchover_command::options>();
  const auto is_name = switchover_command::check_name_length;
  sub.add_option("RESOURCE", o->what.subject, "The resource or group")->required()->check(is_name);
  sub.add_option("NODE,--to", o->what.to.text, "The target (default: the best node that passes the checks)")
      ->type_name("NODE")
      ->check(is_name);
  sub.add_option("--from", o->what.from.text, "The source; needed if several instances are active")
      ->type_name("NODE")
      ->check(is_name);
  add_reason_option(sub, o->note);
  add_duration_option(sub, "--timeout", o->settle_timeout, "Stop waiting after this time (default: 10m)");
  add_operation_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::node_status>(*o, console::ask_status{.up_to_date = o->if_needed},
                                           [&](const auto& s) { return switchover_command::run(*o, s); });
    };
  });
}

} // namespace troupe::cli

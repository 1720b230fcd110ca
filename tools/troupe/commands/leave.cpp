// troupe leave: drains this node and stops its daemon.
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"

namespace troupe::cli {

namespace leave_detail {

struct options : talk_options {
  bool force = false;
  std::string note;
};

using settle::result_kind, settle::verdict;

constexpr duration election_time = std::chrono::seconds{1}; // after this, a cluster with quorum has a new leader

int announce(const options& o, const node_name& node, std::optional<log_index> operation = {},
             const std::vector<operations::explained_cause>& warnings = {}) {
  nlohmann::ordered_json out{{"leaves", node.text}, {"changed", true}};
  if (operation) {
    out["operation"] = operation->value;
    out["warnings"] = nlohmann::ordered_json::array();
  }
  for (const auto& w : warnings) {
    out["warnings"].push_back(
        {{"kind", w.what.kind}, {"node", w.what.node.text}, {"resource", w.what.resource.text}, {"text", w.text}});
    if (!o.json) std::printf("Warning: %s.\n", w.text.c_str());
  }
  if (o.json)
    print(with_changed(o, out, true));
  else
    std::printf("%s is leaving the cluster. Its resources will be moved or stopped, then trouped will exit.\n"
                "Run `troupe status` on another node to follow the progress.\n",
                node.text.c_str());
  return good;
}

bool has_failed(const or_error<operation_view>& seen) {
  return seen && seen->line.ended && !has_succeeded(seen->line);
}

// The daemon exits during the operation, possibly before the first answer.
verdict await_step(const options& o, log_index id, operations::leave_step step, duration timeout,
                   or_error<operation_view>& seen, const std::function<bool()>& postpones = {}) {
  const auto check = [&]() -> verdict {
    seen = read_operation(o, id);
    if (!seen && seen.error().status == unreachable) return {};
    if (!seen) return {result_kind::pending, seen.error().why.text};
    if (has_failed(seen)) return {result_kind::blocked, seen->line.why.value().text};
    const bool reached = seen->line.admitted && std::get<operations::leave_progress>(seen->full.step).step >= step;
    if (seen->line.ended || reached) return {};
    return {result_kind::pending, progress_line(seen->line)};
  };
  return settle::poll_until(timeout, check, step == operations::leave_step::check ? nullptr : progress_printer(o),
                            postpones);
}

int request_operation(const options& o, const console::node_status& s, std::optional<log_index>& begun) {
  const operations::leave what{s.node};
  if (s.unled && *s.unled > election_time) {
    auto why = operations::explained(what, {name_of(cause_kind::no_quorum)});
    return fail_request(o, {{why.what, "refused: " + why.text}});
  }
  if (o.dry_run) {
    const auto accepted = accepted_preview(o, what);
    return accepted ? show_preview(o, *accepted, {{"leaves", s.node.text}}) : fail_request(o, accepted.error());
  }
  // The daemon may exit before it answers again. Only the operation itself can refuse.
  const auto preview = preview_operation(o, what);
  const auto warnings = preview ? preview->judged.warnings : std::vector<operations::explained_cause>{};
  const auto id = begin_operation(o, {what, o.note});
  if (!id) return fail_request(o, id.error());
  or_error<operation_view> seen;
  const auto admitted = await_step(o, *id, operations::leave_step::check, std::chrono::seconds{o.wait}, seen);
  if (has_failed(seen)) return fail_operation(o, seen->line);
  if (!admitted.reached())
    return fail_request(o, error_of({.kind = name_of(cause_kind::still_running), .operation = *id}));
  begun = *id;
  return announce(o, s.node, *id, warnings);
}

// Without the operation, the daemon moves its resources as for a standby.
int show_drain(const options& o, const node_name& node) {
  return ask_for<console::plan_answer>(o, console::ask_plan{.standby = {node}}, [&](const auto& plan) {
    return show_preview(o, {.plan = plan}, {{"leaves", node.text}});
  });
}

// What the operation would refuse is the cost of --force.
void warn_of_forced_leave(const options& o, const node_name& node) {
  const auto preview = answer_to<console::operation_preview>(o, console::ask_preview{operations::leave{node}});
  if (!preview) return;
  if (const auto& why = preview->judged.refusal) report_warnings({{why->what, operations::cause_text(why->what)}});
  report_warnings(preview->judged.warnings);
}

int request(const options& o, console::node_status& before, std::optional<log_index>& begun) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
    before = s;
    if (s.session && !o.force) return request_operation(o, s, begun);
    if (auto refusal = why_not_leave(s); !refusal.empty() && !o.force)
      return fail(o, because(refusal_kind::quorum_at_risk, {{"node", s.node.text}}), refusal);
    if (o.force && s.session) warn_of_forced_leave(o, s.node);
    if (o.dry_run) return show_drain(o, s.node);
    if (!o.note.empty()) fail("warning: the reason is not recorded with --force, or if this node has not joined.");
    if (o.verbose && !o.json)
      if (const auto plan = answer_to<console::plan_answer>(o, console::ask_plan{.standby = {s.node}}))
        std::puts(plan_text(*plan).c_str());
    return ask_for<console::noted>(o, console::leave{!o.force}, [&](const auto&) { return announce(o, s.node); });
  });
}

// The successor of a daemon that was killed knows the result.
verdict confirm_result(const options& o, std::optional<log_index> id) {
  const auto exited = confirm_graceful_exit(o);
  if (exited.reached() || !id) return exited;
  const auto seen = read_operation(o, *id);
  if (seen && has_succeeded(seen->line)) return {};
  return has_failed(seen) ? verdict{result_kind::blocked, seen->line.why.value().text} : exited;
}

verdict await_exit(options o, const console::node_status& before, std::optional<log_index> id) {
  const command::directive drain{.kind = command::directive_kind::standby, .subject = before.node.text};
  const auto began = settle::clock_now();
  or_error<operation_view> seen;
  auto v = id ? await_step(o, *id, operations::leave_step::shut_down, o.settle_timeout, seen, while_ending(o, drain))
              : verdict{};
  if (o.timeout_is_given)
    o.settle_timeout -=
        std::min<duration>(o.settle_timeout, std::chrono::floor<std::chrono::seconds>(settle::clock_now() - began));
  if (v.reached()) v = wait_for_daemon_exit(o, drain, before.cluster.value());
  return v.reached() ? confirm_result(o, id) : v;
}

int run(const options& o) {
  console::node_status before;
  std::optional<log_index> begun;
  return with_wait_until_ended(
      o, [&] { return request(o, before, begun); }, [&] { return await_exit(o, before, begun); });
}

} // namespace leave_detail

void add_leave(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "leave", "Take this node offline gracefully and stop its daemon",
                      "  troupe leave\n\n"
                      "The node's resources are moved first. The command is refused if the remaining\n"
                      "nodes would lose quorum, or cannot take over a resource now. If a resource fails\n"
                      "to start elsewhere, the node stays. The command returns when trouped has exited.\n"
                      "Start trouped again to rejoin the cluster.");
  auto o = std::make_shared<leave_detail::options>();
  sub.add_flag("--force", o->force, "Leave even if resources stop or quorum is lost");
  add_reason_option(sub, o->note);
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return leave_detail::run(*o); }; });
}

} // namespace troupe::cli

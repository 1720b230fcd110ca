#include "tools/troupe/rolling/runner.hpp"

#include "messages/types/assert.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/rolling/output.hpp"
#include "tools/troupe/rolling/remote.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

#include <unistd.h>

namespace troupe::cli::rolling {

namespace runner_detail {

using operations::rolling_event, operations::rolling_task;
using update_progress = operations::rolling_update_progress;

const update_progress& progress_of(const operations::record& r) {
  return std::get<update_progress>(r.step);
}

operations::rolling_update request_of(const options& o, const std::optional<command::rolling_progress>& earlier) {
  operations::rolling_update what{.allow_outage = o.allow_outage,
                                  .expect_reboot = o.expect_reboot,
                                  .pause = o.pause,
                                  .step_timeout = o.settle_timeout,
                                  .client_pid = static_cast<std::uint32_t>(::getpid())};
  for (const auto& name : o.nodes) what.nodes.push_back(node_name{name});
  for (const auto& name : o.excluded) what.excluded.push_back(node_name{name});
  if (earlier) what.resumes = operations::rolling_resumption{earlier->sequence, o.skip, !earlier->runner.empty()};
  return what;
}

int fail_with(const options& o, const request_error& e, const node_list& done, const node_list& remaining) {
  const auto kind = e.status == unreachable                        ? result_kind::unreachable
                    : e.why.what.kind == cause_kind::still_running ? result_kind::timeout
                                                                   : result_kind::blocked;
  return fail_request(o, e, result_json(o, kind, done, remaining));
}

// A refusal counts once it has lasted: a node that has just joined needs a moment to get its vote.
or_error<console::operation_preview> lasting_preview(const options& o, const operations::rolling_update& what) {
  or_error<console::operation_preview> preview;
  const auto ask_again = [&]() -> verdict {
    preview = preview_operation(o, what);
    const bool may_pass =
        preview && preview->judged.refusal && preview->judged.supposed && !preview->judged.supposed->result;
    return may_pass ? verdict{result_kind::blocked, {}, settle::usual_patience} : verdict{};
  };
  settle::poll_until(o.settle_timeout, ask_again, {});
  return preview;
}

class runner {
public:
  runner(const options& o, const node_name& self, log_index id, const node_list& nodes)
    : o_(o)
    , self_(self)
    , id_(id)
    , seen_{.remaining = nodes} {}

  int run() {
    // The cluster ends each step by its deadline. This limit only matters while no leader can do that.
    const auto limit = std::min(o_.settle_timeout, operations::max_step_timeout) + result_margin;
    for (;;) {
      const auto view = await_operation(o_, id_, limit, [&](const operation_view& v) { return serve(v); });
      if (!view) return stopped(fail_with(o_, view.error(), seen_.done, seen_.remaining));
      note(*view);
      if (view->line.ended) return finish(view->line);
      if (seen_.client == operations::command_state::unknown) return give_up(*view);
    }
  }

private:
  // Returns true if the update has advanced.
  bool serve(const operation_view& v) {
    if (v.line.ended || !is_current(v)) return false;
    const bool advanced = note(v);
    switch (task_of(seen_, v.full.waits_for)) {
    case rolling_task::none: break;
    case rolling_task::log_in: report(log_in() ? rolling_event::logged_in : rolling_event::login_failed); break;
    case rolling_task::start_command:
      if (!v.full.waits_for || v.full.waits_for->kind == cause_kind::client) report(rolling_event::starting);
      break;
    case rolling_task::run_command: return run_command() || advanced;
    case rolling_task::check_shutdown:
      if (log_in(true) && !shell_->is_going_down()) report(rolling_event::stays_up);
      break;
    }
    return advanced;
  }

  // A daemon that has restarted shows earlier states while it reads its log. No command may run twice for that.
  [[nodiscard]] bool is_current(const operation_view& v) const {
    return v.line.admitted && progress_of(v.full).remaining.size() <= seen_.remaining.size();
  }

  bool note(const operation_view& v) {
    const auto& p = progress_of(v.full);
    if (!is_current(v)) return false;
    for (auto i = seen_.done.size(); i < p.done.size(); ++i) announce(o_, p.done[i].text + ": done");
    const bool same_node = p.remaining == seen_.remaining;
    if (!same_node) {
      shell_.reset();
      exit_.reset();
    }
    const bool advanced =
        !same_node || p.step != seen_.step || p.client != seen_.client || p.restored != seen_.restored;
    seen_ = p;
    return advanced;
  }

  bool log_in(bool quiet = false) {
    if (shell_) return true;
    auto opened = remote_shell::connect(o_, node(), node() == self_);
    if (opened) shell_ = std::move(*opened);
    if (!opened && !quiet) fail(opened.error().text);
    return opened.has_value();
  }

  // Returns true if it has run the command. Later calls only repeat the report.
  bool run_command() {
    const bool runs = !exit_;
    if (runs) {
      TROUPE_ASSERT(shell_.has_value(), "the command starts after a login");
      announce(o_, node().text + ": running the command");
      if (node() == self_ && seen_.remaining.size() == 1)
        announce(o_, fmt::format("If the command reboots this node, the cluster completes the update. Check it with "
                                 "`troupe operation wait {}`.",
                                 id_.value));
      exit_ = shell_->run(shell_line(o_.words), o_.settle_timeout);
    }
    if (exit_->how == remote_exit::kind::failure)
      report(rolling_event::failed, exit_->text);
    else
      report(exit_->succeeded() ? rolling_event::succeeded : rolling_event::disconnected);
    return runs;
  }

  // The answer does not matter: the task stays until the cluster has accepted its report.
  void report(rolling_event event, const std::string& detail = {}) const {
    (void)report_to_operation(o_, {id_, {node(), event, detail}});
  }

  int finish(const operations::summary& ended) const {
    if (has_succeeded(ended)) {
      announce(o_, "Rolling update completed.");
      return conclude(o_, {}, seen_.done, {});
    }
    const auto kind = ended.ended == operations::ending::timed_out ? result_kind::timeout : result_kind::blocked;
    const int status = fail_operation(o_, ended, result_json(o_, kind, seen_.done, seen_.remaining));
    return ended.admitted && ended.ended != operations::ending::cancelled ? stopped(status) : status;
  }

  // No report can follow. The cluster keeps the node reserved without this process.
  int give_up(const operation_view& v) const {
    const operations::cause why{.kind = name_of(cause_kind::result_unknown), .node = node(), .operation = id_};
    const int status = fail_with(o_, {operations::explained(v.full.what, why)}, seen_.done, seen_.remaining);
    fail(node().text + " stays reserved, because the command may still run there.");
    return v.line.cancelling ? status : stopped(status);
  }

  int stopped(int status) const {
    fail(
        fmt::format("the update has stopped at {}{}. Continue it with `troupe rolling --resume -- COMMAND`, or abandon "
                    "it with `troupe rolling --cancel`.",
                    node().text, seen_.touched ? ", which may still be in standby" : ""));
    return status;
  }

  [[nodiscard]] const node_name& node() const { return seen_.remaining.at(0); }

  const options& o_;
  node_name self_;
  log_index id_;
  update_progress seen_;
  std::optional<remote_shell> shell_;
  std::optional<remote_exit> exit_; // of the command on the current node
};

} // namespace runner_detail

int run_update(const options& o, const node_name& self, const std::optional<command::rolling_progress>& earlier) {
  using namespace runner_detail;
  const auto what = request_of(o, earlier);
  auto preview = preview_operation(o, what);
  if (!preview) return fail_with(o, preview.error(), {}, {});
  if (!preview->judged.supposed || preview->judged.supposed->result)
    return fail_with(o, {preview->judged.refusal.value()}, {}, earlier ? earlier->remaining : node_list{});
  const auto nodes = progress_of(*preview->judged.supposed).remaining;
  announce_plan(o, nodes);

  if (!earlier) {
    if (auto v = settle::wait_for(o, {}, progress_printer(o)); !v.reached()) return conclude(o, v, {}, nodes);
    preview = lasting_preview(o, what);
    if (!preview) return fail_with(o, preview.error(), {}, nodes);
    if (preview->judged.refusal) return fail_with(o, {*preview->judged.refusal}, {}, nodes);
    for (const auto& warning : preview->judged.warnings) announce(o, warning.text + ".");
    for (const auto& node : nodes)
      if (auto shell = remote_shell::connect(o, node, node == self); !shell)
        return fail_with(o, {{{name_of(cause_kind::login_failed), node}, shell.error().text}}, {}, nodes);
  }
  if (o.dry_run) {
    announce(o, "Dry run: nothing was changed.");
    return conclude(o, {}, {}, nodes);
  }
  if (!is_confirmed(o)) return fail_request(o, error_of({name_of(cause_kind::not_confirmed)}));
  auto confirmed = what; // neither a new node nor a failover changes the list that the operator has seen
  if (!earlier) confirmed.nodes = nodes;
  const auto id = begin_operation(o, {confirmed, o.reason});
  return id ? runner(o, self, *id, nodes).run() : fail_with(o, id.error(), {}, nodes);
}

} // namespace troupe::cli::rolling

#include "actors/node/root_fork.hpp"

#include "actors/cluster/reports/record_text.hpp"
#include "actors/history/history.hpp"
#include "actors/node/fork_files.hpp"
#include "actors/watchdog/watchdog.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::node {

namespace {

constexpr duration copy_check_interval = std::chrono::seconds{5};

void ask_fork_disk(root_actor* self, fork_disk_result::step step, env::disk_request request) {
  self->state.env->disk.submit(std::move(request), env::reply_as<fork_disk_result>(self, step));
}

// Sets or removes the report, unless the log already agrees. The stale node repeats this after each join.
void report_fork(root_actor* self, const node_name& stale, std::optional<journal_id> journal) {
  auto submit_if_new = [self, stale, journal](const cluster::state_is& s) {
    const auto* present = s.whole->find(cluster::fork_key{stale});
    if (!self->state.ledger || (present != nullptr ? journal == present->value.journal : !journal)) return;
    command::command c;
    c.from.why = reason::result;
    c.from.by.node = self->state.options.name;
    c.what = command::fork_report{stale, journal};
    self->request(self->state.ledger, caf::infinite, cluster::submit{"fork", std::move(c)})
        .then([](const cluster::told_outcome&) {}, [](const caf::error&) {});
  };
  self->request(self->state.ledger, caf::infinite, cluster::ask_state{}).then(submit_if_new, [](const caf::error&) {});
}

void end_stale_actors(root_actor* self) {
  auto& state = self->state;
  if (!state.yielding || !state.ledger) return;
  if (std::exchange(state.leaving, std::nullopt)) state.yielding->then_exit = true;
  state.seen.reset();
  stop_cluster(self);
  // The history is indexed by command, so it belongs to the stale log.
  state.stopped.push_back(state.history.address());
  self->send_exit(state.history, caf::exit_reason::user_shutdown);
}

void restart_with_empty_log(root_actor* self) {
  auto& state = self->state;
  if (std::exchange(state.yielding, std::nullopt)->then_exit) return end(self, caf::exit_reason::user_shutdown);
  state.reserved.reset(); // the new journal must not inherit the vote of the old one
  state.members.reset();  // they are those of the stale log
  state.history =
      self->spawn<caf::monitored>(history::history, state.env, state.directory, state.options.read_old_history);
  start_cluster(self);
}

void on_fork_marker(root_actor* self, std::optional<journal_id> journal) {
  auto& state = self->state;
  if (!state.session || state.yielding) return;
  if (journal) state.fork_check_at = env::now_of(self) + copy_check_interval;
  std::pair report{*state.session, journal};
  if (std::exchange(state.fork_reported, report) != report) report_fork(self, state.options.name, journal);
}

} // namespace

void on_start_blocked(root_actor* self, const consensus::start_is_blocked& blocked) {
  auto& state = self->state;
  if (!state.ledger || state.session || state.yielding) return;
  state.kept_out.clear();
  if (blocked.keeps_log)
    state.kept_out = fmt::format(
        "its log has forked from the log of {0}, and has operator changes that {0} lacks. To keep the changes, stop "
        "trouped on all nodes, wipe the data directory of {0}, and run `troupe recover` here. To discard the changes, "
        "stop trouped here, wipe the data directory, and start trouped",
        join_names(blocked.forked));
  else if (!blocked.forked.empty())
    state.kept_out = fmt::format("its log has forked from the log of {}. If neither side regains quorum, run `troupe "
                                 "recover` on the node whose data you want to keep",
                                 join_names(blocked.forked));
  else if (!blocked.awaited.empty())
    state.kept_out =
        fmt::format("waiting up to boot-grace for {0}, which may have a newer log. Start trouped on {1}. If {1} "
                    "is off, run `troupe fence {1} --confirmed-off --reason TEXT`",
                    join_names(blocked.awaited), blocked.awaited.front().text);
  if (!state.kept_out.empty()) say(self, env::log_level::info, state.kept_out);
}

void on_fork_decided(root_actor* self, const consensus::fork_decided& fork) {
  auto& state = self->state;
  if (!state.ledger || state.yielding) return;
  say(self, env::log_level::error, cluster::fork_text(fork.stale, fork.journal));
  if (fork.stale != state.options.name) return report_fork(self, fork.stale, fork.journal);
  state.yielding = stale_log{fork.journal};
  state.kept_out = "its log has forked and is stale. It is stopping its resources and will then rejoin";
  stop_deciding(self);
  if (is_importing(state))
    return end_stale_actors(self); // it has no executor; the probes after its join find what runs
  stop_stale_resources(self);
}

void stop_stale_resources(root_actor* self) {
  auto executor = find_service(self, service::executor);
  if (self->state.yielding && self->state.executor_ready && executor)
    self->send(executor, resource::stop_all{"the log of this node has forked and is stale"});
}

// After a failed stop the node still rejoins: only the cluster can probe the resource and fence the node.
void on_stale_resources_stopped(root_actor* self, const resource::all_stopped& done) {
  if (done.failed > 0)
    say(self, env::log_level::error,
        fmt::format("{} resources failed to stop and may still run on this node.", done.failed));
  auto keeper = find_service(self, service::watchdog);
  if (!keeper || done.failed > 0) return end_stale_actors(self); // an armed watchdog stays armed
  self->request(keeper, caf::infinite, watchdog::let_go{})
      .then([self] { end_stale_actors(self); }, [self](const caf::error&) { end_stale_actors(self); });
}

// The replica writes to its journal as it ends, so no file is renamed before the last actor has ended.
void on_stale_actor_ended(root_actor* self) {
  const auto& state = self->state;
  if (state.yielding && !state.ledger && state.stopped.empty())
    ask_fork_disk(self, fork_disk_result::step::listed, {env::list_files{}});
}

void on_fork_disk(root_actor* self, const fork_disk_result& done) {
  using step = fork_disk_result::step;
  auto& state = self->state;
  if (const auto* failure = std::get_if<env::disk_failure>(&done.result)) {
    if (done.after != step::marker_read) return give_up(self, "Cannot set the forked log aside: " + failure->what);
    return say(self, env::log_level::warning, failure->what);
  }
  const auto& answer = std::get<env::disk_answer>(done.result);
  switch (done.after) {
  case step::listed:
    return ask_fork_disk(self, step::set_aside,
                         set_data_aside(answer.results.at(0), *state.formed, state.yielding.value().journal));
  case step::set_aside: return restart_with_empty_log(self);
  case step::marker_read: return on_fork_marker(self, parse_fork_marker(answer));
  }
}

void on_fork_time(root_actor* self) {
  auto& at = self->state.fork_check_at;
  if (!at || env::now_of(self) < *at) return;
  at.reset();
  ask_fork_disk(self, fork_disk_result::step::marker_read, read_fork_marker());
}

} // namespace troupe::node

#include "actors/node/root.hpp"

#include "actors/cluster/trust/secret_holders.hpp"
#include "actors/history/history.hpp"
#include "actors/node/root_certificates.hpp"
#include "actors/node/root_fork.hpp"
#include "actors/node/root_overrides.hpp"
#include "messages/config/node_kinds.hpp"

#include <fmt/format.h>

namespace troupe::node {

namespace {

constexpr const char* exit_waits_for_hooks = "the daemon is shutting down, and waits for its `stopped` hooks";

struct root_disk_said {
  disk_step step{};
  env::disk_result result;
};

} // namespace

void say(root_actor* self, env::log_level level, const std::string& text, env::log_kind kind) {
  self->state.env->log.signal({kind}, level, "node", text);
}

env::log_kind kind_of_exit(const caf::down_msg& down) {
  return down.reason == caf::exit_reason::user_shutdown ? env::log_kind::none : env::log_kind::internal_error;
}

// Nobody of the tree outlives its root.
void end(root_actor* self, const caf::error& reason) {
  auto& state = self->state;
  for (auto& [which, child] : state.services) self->send_exit(child, caf::exit_reason::user_shutdown);
  for (auto* child : {&state.ledger, &state.replica, &state.history, &state.links})
    if (*child) self->send_exit(*child, caf::exit_reason::user_shutdown);
  self->quit(self->state.for_good ? caf::error{} : reason);
}

void give_up(root_actor* self, const std::string& why, env::log_kind kind) {
  say(self, env::log_level::error, why, kind);
  end(self, caf::exit_reason::user_shutdown);
}

void ask_disk(root_actor* self, disk_step step, env::disk_request request) {
  self->state.env->disk.submit(std::move(request), env::reply_as<root_disk_said>(self, step));
}

namespace {

void warn_of_ignored_seeds(root_actor* self) {
  const auto& state = self->state;
  if (!state.members) return;
  for (const auto& seed : state.options.seeds)
    if (const auto* n = config::find_node(state.members->nodes, seed.name); n == nullptr || n->key != seed.key)
      say(self, env::log_level::info,
          fmt::format("ignoring seed {} of node.toml: its key is not that of a known member. If this node cannot "
                      "join, see \"Accepted peers\" in docs/reference/nodes.md",
                      seed.name.text));
}

void on_charter(root_actor* self, const env::disk_answer& answer) {
  auto& state = self->state;
  auto read = parse_charter(answer);
  if (!read.damage.empty()) say(self, env::log_level::warning, read.damage);
  state.charter_read = true;
  state.reserved = read.reserved;
  state.reservation_durable = read.reserved.has_value();
  if (!read.formed) {
    say(self, env::log_level::info, "this node is not in a cluster yet. To create one, run `troupe init`.");
    state.seek_at = env::now_of(self);
    links::keys_changed seeds;
    for (auto& seed : state.options.seeds) seeds.keys.nodes[seed.name] = seed;
    self->send(state.links, std::move(seeds));
    return;
  }
  if (auto wrong = cluster::why_not(*read.formed); !wrong.empty()) return give_up(self, "cannot load the stored cluster: " + wrong);
  state.formed = std::move(read.formed);
  state.members = std::move(read.members);
  warn_of_ignored_seeds(self);
  set_peers(self, state.formed->configuration);
  on_genesis_durable(self);
}

void on_disk(root_actor* self, root_disk_said& said) {
  const auto* failed = std::get_if<env::disk_failure>(&said.result);
  if (failed != nullptr && said.step != disk_step::members && said.step != disk_step::history) return give_up(self, failed->what);
  switch (said.step) {
  case disk_step::charter: return on_charter(self, std::get<env::disk_answer>(said.result));
  case disk_step::reservation: return on_reservation_durable(self);
  case disk_step::genesis: return on_genesis_durable(self);
  case disk_step::history: // the history reports its own failure
    return start_with_old_genesis(self, failed != nullptr ? std::vector<byte_buffer>{} : std::move(std::get<env::disk_answer>(said.result).results));
  case disk_step::members:
    self->state.members_unsaved = failed != nullptr;
    if (failed != nullptr) say(self, env::log_level::warning, "cannot save the list of members: " + failed->what);
  }
}

void on_delivered(root_actor* self, const links::delivered& d) {
  auto whole = self->state.arriving.add(d.from, d.payload);
  if (whole && !*whole) return;
  auto read = whole ? formation::decode(**whole) : std::unexpected(whole.error());
  // A recovered cluster replaces this node's whole state, so a restricted node cannot offer one.
  const bool offers = read && (std::holds_alternative<formation::form>(*read) ||
                               std::holds_alternative<formation::genesis_part>(*read));
  if (offers && d.restricted && !self->state.formed) return;
  if (read) return on_formation(self, d.from, *read);
  say(self, env::log_level::warning, fmt::format("rejected a message from {}: {}", d.from.text, read.error().text));
}

caf::result<cluster::told_outcome> delegate_command(root_actor* self, operator_command& asked) {
  auto& state = self->state;
  if (state.waits_for_hooks) return caf::make_error(caf::sec::runtime_error, exit_waits_for_hooks);
  if (state.yielding)
    return caf::make_error(caf::sec::runtime_error, "the log of this node has forked and is stale; use another node");
  if (!state.ledger)
    return caf::make_error(caf::sec::runtime_error, "this node is not in a cluster yet. Run `troupe init` to create one.");
  command::command c;
  c.from.why = asked.why;
  c.from.causes = asked.causes;
  c.from.by = {state.options.name, asked.user};
  c.what = std::move(asked.what);
  self->delegate(state.ledger, cluster::submit{asked.lane, std::move(c), asked.patience});
  return caf::delegated<cluster::told_outcome>{};
}

void spawn_links(root_actor* self) {
  auto& state = self->state;
  links::settings s;
  s.name = state.options.name;
  s.identity_seed = state.options.identity_seed;
  s.listen = state.options.listen;
  for (auto& seed : state.options.seeds) s.seeds[seed.name] = seed;
  state.links = self->spawn<caf::monitored>(links::links, state.env, state.directory, std::move(s));
  self->send(state.links, links::subscribe{transport::message_kind::joining, caf::actor_cast<caf::actor>(self)});
}

} // namespace

void rearm(root_actor* self) {
  auto& state = self->state;
  if (state.founding) state.alarm.set(self, state.founding->next_deadline());
  if (state.charter_read && !state.formed) state.alarm.set(self, state.seek_at);
  state.alarm.set(self, state.fork_check_at);
  state.alarm.set(self, state.certificates.ask_at);
  if (state.old) state.alarm.set(self, state.asks_until);
  if (may_join(self)) state.alarm.set(self, state.join_at); // else one that is due would only ring again at once
  if (state.leaving) state.alarm.set(self, state.leaving_look);
}

caf::behavior root(root_actor* self, env::environment* env, node_options options) {
  auto& state = self->state;
  state.options = std::move(options);
  if (state.options.directory) state.directory = state.options.directory;
  self->publish(state.directory, "node", "root");
  state.env = env;
  std::array<std::byte, 32> copy = state.options.identity_seed;
  state.key = transport::identity(state.options.name, transport::seed_bytes(copy)).key();
  self->set_down_handler([self](const caf::down_msg& down) {
    if (on_service_end(self, down))
      on_stale_actor_ended(self);
    else
      give_up(self, fmt::format("a required component stopped: {}", self->system().render(down.reason)),
              kind_of_exit(down));
  });
  self->set_exit_handler([self](const caf::exit_msg& e) { end(self, e.reason); });
  spawn_links(self);
  state.history = self->spawn<caf::monitored>(history::history, env, state.directory, state.options.read_old_history);
  ask_disk(self, disk_step::charter, read_charter());

  return {
      [=](root_disk_said& said) { on_disk(self, said), rearm(self); },
      [=](const links::delivered& d) { on_delivered(self, d), rearm(self); },
      [=](env::wake w) {
        if (!self->state.alarm.rang(w)) return;
        on_succession_time(self);
        on_formation_time(self);
        on_membership_time(self);
        on_leaving_time(self);
        on_fork_time(self);
        on_certificate_time(self);
        rearm(self);
      },
      [=](init_cluster& order) -> caf::result<formed_cluster> {
        begin_founding(self, order, self->make_response_promise());
        rearm(self);
        return caf::delegated<formed_cluster>{};
      },
      [=](const cluster::reseal_secret& r) { // also without a cluster, which a restore may be about to create
        const cluster::secret_holders own(self->state.options.name, conf::identity(self->state.options.identity_seed));
        return cluster::resealed_secret{own.reseal(r.what.name, r.what.sealed, r.what.recipient)};
      },
      [=](const ask_parts& asked) -> caf::result<node_parts> {
        auto& s = self->state;
        if (s.waits_for_hooks) return caf::make_error(caf::sec::runtime_error, exit_waits_for_hooks);
        if (asked.peers) s.peers = asked.peers;
        auto part = [self](service which) { return find_service(self, which); };
        return node_parts{s.links,
                          s.history,
                          s.replica,
                          s.ledger,
                          part(service::detector),
                          part(service::attributes),
                          part(service::executor),
                          part(service::fencing),
                          part(service::director),
                          s.session,
                          s.kept_out.empty() ? s.import_status : s.kept_out,
                          {s.options.resource_agents.folders, s.options.fence_agents.folders,
                           s.options.resource_agents.no_commands},
                          part(service::alerts),
                          s.hooks.failures,
                          own_addresses_of(self)};
      },
      [=](const set_override& asked) -> caf::result<override_result> {
        on_override_request(self, asked, self->make_response_promise());
        return caf::delegated<override_result>{};
      },
      [=](const override_disk_result& d) { on_override_disk(self, d); },
      [=](operator_command& asked) { return delegate_command(self, asked); },
      [=](cluster::close_lane& c) { // by the way of the commands in it, so that it comes after them
        if (self->state.ledger) self->send(self->state.ledger, std::move(c));
      },
      [=](cluster::standing_of_node& told) {
        if (self->state.ledger) on_standing(self, told), rearm(self);
      },
      [=](const links::other_lineage& o) { on_other_lineage(self, o); },
      [=](const links::certificate_shown& c) { on_certificate_shown(self, c.certificate); },
      [=](const certificate_disk_result& d) { on_certificate_disk(self, d), rearm(self); },
      [=](const consensus::start_is_blocked& b) { on_start_blocked(self, b); },
      [=](const consensus::fork_decided& f) { on_fork_decided(self, f); },
      [=](const consensus::session_is_foreign& f) {
        if (auto whom = find_service(self, service::detector)) self->send(whom, f);
      },
      [=](const resource::all_stopped& s) { on_stale_resources_stopped(self, s); },
      [=](const resource::stopped_locally& s) { on_stopped_locally(self, s), rearm(self); },
      [=](const fork_disk_result& d) { on_fork_disk(self, d), rearm(self); },
      [=](const cluster::ledger_halted& h) {
        if (h.outgrown) return give_up(self, h.why); // found lost, it is fenced, and what it cannot care for moves
        say(self, env::log_level::error, fmt::format("cluster state is frozen before entry {}: {}", h.index.value, h.why));
      },
      [=](const consensus::disk_failed& d) { leave_without_disk(self, d), rearm(self); },
      [=](const cluster::leader_is& l) {
        if (self->state.ledger && !self->state.yielding) on_leadership(self, l), rearm(self);
      },
      [=](const address::local_results& r) { on_track_results(self, r); },
      [=](const address::local_status& s) { on_address_status(self, s), follow_overrides(self); },
      [=](const address::hook_report& r) {
        if (self->current_sender() != find_service(self, service::hooks)) return; // of an actor that was stopped
        self->state.hooks = r;
        start_hooks(self);
      },
      [=](const fencing::failed_conditions& f) {
        if (auto whom = find_service(self, service::fencing)) self->send(whom, f);
      },
      [=](resource::executor_ready) {
        self->state.executor_ready = true;
        tell_overrides(self);
        stop_stale_resources(self);
        on_membership_time(self), rearm(self);
      },
      [=](const resource::rejoin_wanted& r) { rejoin(self, r.why), rearm(self); },
      [=](const detector::life_is_over& l) { on_other_life(self, l.by); },
      [=](leave) { begin_leaving(self, "trouped is shutting down"), rearm(self); },
      [=](const cluster::removal_requested& r) { on_removal(self, r), rearm(self); },
      [=](const leave_for_good& l) {
        self->state.for_good = true;
        begin_leaving(self, l.user + " ran `troupe leave`"), rearm(self);
      },
      [=](const cluster::state_is& s) { on_state(self, s), rearm(self); },
      [=](const cluster::state_changed& s) { on_state(self, s), rearm(self); },
  };
}

caf::actor node_main(caf::actor_system& system, env::environment& env, const node_options& options) {
  return system.spawn(root, &env, options);
}

} // namespace troupe::node

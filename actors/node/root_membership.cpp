// The root with a cluster: the ledger and the replica, and the session that this life of the daemon has in it.
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/history/history_file.hpp"
#include "actors/node/root.hpp"
#include "actors/node/root_certificates.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::node {

// The keys of the seeds count before those of the configuration that the cluster was formed with, and not before later
// ones.
void set_peers(root_actor* self, const config::cluster& c) {
  auto& state = self->state;
  auto peers = members_as_peers(state.members ? state.members->nodes : c, state.options.name);
  const bool trusts_seeds = !state.members || (!state.session && state.env->planted(plant::trust_seeds));
  if (trusts_seeds) add_seeds(peers, state.options.seeds, c == state.formed->configuration);
  for (const auto& [name, key] : state.certificates.admitted)
    if (auto& peer = peers.keys.nodes[name]; peer.key != key) peer = {name, key, {}};
  self->send(state.links, links::keys_changed{std::move(peers.keys), peers.own_networks, std::move(peers.restricted)});
}

static void save_members(root_actor* self, const config::cluster& c) {
  auto& state = self->state;
  auto next = members_to_save(state.members, state.formed->lineage, c, state.configured_at, state.session.has_value());
  if (!next && !(state.members && state.members_unsaved)) return;
  if (next) state.members = std::move(next);
  ask_disk(self, disk_step::members, write_members(*state.members));
}

void live_by(root_actor* self, const config::cluster& c) {
  auto& state = self->state;
  save_members(self, c);
  consensus::members_are members{{}, config::is_witness(c, state.options.name)};
  // Not before it has joined: a configuration that it reads on its way there may be one of long ago.
  members.keeps_no_log = state.session && config::is_light(c, state.options.name);
  for (auto& n : c.nodes) {
    members.members.push_back(n.name);
    if (n.restricted) members.restricted.names.insert(n.name);
  }
  members.restricted.electors = config::electors(c);
  auto timers = conf::timers_of(c);
  self->send(state.links, links::timers_are{timers});
  set_peers(self, c);
  self->send(state.replica, consensus::timers_are{timers});
  self->send(state.replica, std::move(members));
}

namespace {

void tell_terms(root_actor* self) {
  auto& state = self->state;
  const transport::terms ours{state.formed->lineage, state.options.supported_level, std::max(state.level, oldest_level)};
  self->send(state.links, links::terms_changed{ours, state.session.value_or(session_id{})});
}

void keep_out(root_actor* self, std::string why) {
  auto& state = self->state;
  if (state.kept_out != why) say(self, env::log_level::error, why);
  state.kept_out = std::move(why);
}

// What the cluster has said for good: it is not asked again, because each question would be a command in the log.
std::string never_taken_in(const root_actor* self) {
  auto& state = self->state;
  auto& marks = state.self->dead_marks;
  if (std::find(marks.begin(), marks.end(), state.env->host.boot) != marks.end())
    return "this node was fenced and has not rebooted since. Reboot the machine to rejoin";
  return {};
}

void join(root_actor* self) {
  auto& state = self->state;
  command::command c;
  const bool has_restarted = !state.has_joined && state.self->boot_mark == state.env->host.boot;
  c.from.why = has_restarted ? reason::daemon_away : reason::node_joined;
  c.from.by.node = state.options.name;
  c.what = command::node_joined{state.options.name, state.env->host.machine, state.env->host.boot, state.self->session,
                                state.options.supported_level};
  auto named = state.self->session;
  state.join_sent = true;
  say(self, env::log_level::debug, fmt::format("requesting to join, replacing session {}", state.self->session.value));
  // No time-out: the desk follows the command to its outcome, through whatever happens to leaders.
  self->request(state.ledger, caf::infinite, cluster::submit{"node", std::move(c)})
      .then(
          [self, named](const cluster::told_outcome& told) {
            auto& s = self->state;
            s.join_sent = false;
            if (told.answer.refused == refusal::none) {
              s.session = session_id{told.answer.index.value};
              s.has_joined = true;
              s.join_pause = join_again;
              s.kept_out.clear();
              s.fork_check_at = env::now_of(self);
              s.certificates.admitted.clear();
              review_certificates(self);
              rearm(self);
              say(self, env::log_level::info, fmt::format("joined the cluster (session {})", s.session->value),
                  env::log_kind::joined);
              tell_session(self);
              if (s.configuration) live_by(self, *s.configuration);
              if (!s.leaving) lift_own_standby(self);
              look_whether_gone(self);
              tell_terms(self);
              return;
            }
            bool stale = told.answer.refused == refusal::stale_join; // the ledger had not come far enough
            bool wiser = s.self && s.self->session != named; // by now it has: the refusal stands behind what it missed
            s.join_at = env::now_of(self) + (stale && wiser ? duration{} : s.join_pause);
            if (!stale) {
              keep_out(self, fmt::format("the cluster rejected this node: {}", plain_text(told.answer.refused)));
              s.join_pause = next_backoff(s.join_pause, join_seldom);
            }
            on_membership_time(self);
            rearm(self);
          },
          [self](const caf::error&) {
            self->state.join_sent = false;
            self->state.join_at = env::now_of(self) + join_again;
            rearm(self);
          });
}

void start_ledger(root_actor* self, cluster::state first, std::shared_ptr<cluster::importer> old_data) {
  auto& state = self->state;
  auto& g = *state.formed;
  say(self, env::log_level::info, fmt::format("member of cluster {} (lineage {})", g.configuration.name,
                                              to_hex(byte_view(g.lineage.bytes).first(4))));
  auto here = caf::actor_cast<caf::actor>(self);
  auto limits = consensus::options_from(conf::timers_of(g.configuration)); // until on_standing
  auto& sizes = state.options.sizes;
  limits.snapshot_after = sizes.snapshot_after;
  limits.keep_behind = sizes.keep_behind;
  limits.message_bytes = sizes.message_bytes;
  limits.max_batch_bytes = sizes.batch_bytes;
  limits.chunk_bytes = sizes.chunk_bytes;

  consensus::replica_settings r;
  r.owner = {g.lineage, state.options.name, state.env->host.machine};
  r.voters = g.voters;
  r.fresh = state.reserved.value_or(journal_id{state.env->entropy.number() | 1});
  if (state.reserved) r.consumes = reservation_file;
  if (old_data) r.before_import = shut_out_older_daemons(g);
  r.limits = limits;
  r.segment_size = sizes.journal_segment;
  r.ignores_failed_sync = state.env->planted(plant::ignore_failed_sync);
  r.skips_boot_wait = state.env->planted(plant::skip_boot_wait);
  r.serves_anybody = state.env->planted(plant::trust_seeds);
  r.merges_forks = state.env->planted(plant::merge_forks);
  if (state.env->plants) r.planted = state.env->plants->replica_flags();
  r.links = state.links;
  r.root = here;
  state.replica = self->spawn<caf::monitored>(consensus::replica_of_log, state.env, state.directory, std::move(r));

  cluster::ledger_settings l;
  l.self = state.options.name;
  l.formed = g;
  state.level = first.constitution().level;
  if (old_data) state.import_status = "reading its data";
  l.first = std::move(first);
  l.old_data = std::move(old_data);
  l.identity_seed = state.options.identity_seed;
  l.batch_bytes = limits.max_batch_bytes;
  l.root = here;
  l.replica = state.replica;
  l.links = state.links;
  l.history = state.history;
  l.on_applied = state.options.on_applied;
  l.trusts_calendar = state.env->planted(plant::trust_calendar);
  l.keeps_own_import = state.env->planted(plant::keep_own_import);
  state.ledger = self->spawn<caf::monitored>(cluster::ledger, state.env, state.directory, std::move(l));
  self->send(state.replica, consensus::state_is_with{state.ledger});
  tell_terms(self);
  state.join_at = env::now_of(self);
  start_services(self);
}

} // namespace

// The genesis never changes, so only the ledger finds out whether a snapshot makes the import needless.
void start_cluster(root_actor* self) {
  auto& state = self->state;
  if (state.formed->level + 1 < state.options.supported_level)
    return ask_disk(self, disk_step::history, history::history_book::read());
  start_ledger(self, cluster::form(*state.formed), nullptr);
}

void start_with_old_genesis(root_actor* self, std::vector<byte_buffer> history) {
  auto old_data = self->state.options.make_importer(std::move(history));
  auto first = old_data->form(*self->state.formed);
  if (!first) return give_up(self, fmt::format("cannot import the file {}: {}", genesis_file, first.error().text));
  start_ledger(self, std::move(*first), std::move(old_data));
}

void on_standing(root_actor* self, cluster::standing_of_node& told) {
  auto& state = self->state;
  const bool was_importing = !std::exchange(state.import_status, told.import_status).empty();
  if (std::exchange(state.level, told.level) != told.level) tell_terms(self);
  state.self = std::move(told.self);
  if (told.configuration_changed) {
    state.configuration = told.configuration;
    state.configured_at = told.index;
    live_by(self, *told.configuration);
  }
  if (is_importing(state)) return review_certificates(self);
  if (was_importing) start_services(self);
  if (told.configuration_changed) {
    start_alerts(self);
    start_hooks(self);
    review_certificates(self);
    start_tracking(self);
  }
  if (told.was_imported) rejoin(self, "old data was imported");
  if (std::exchange(state.tokens, told.tokens) != told.tokens)
    self->send(state.links, links::join_tokens_are{told.tokens});
  // Our log has the join of this boot, whatever life of the daemon it was of.
  auto& boot = state.env->host.boot;
  bool stands = state.self && state.self->boot_mark == boot &&
                std::ranges::find(state.self->dead_marks, boot) == state.self->dead_marks.end();
  if (std::exchange(state.stands, stands) != stands) self->send(state.replica, consensus::stands{stands});
  bool this_life = state.session && state.self && state.self->session == *state.session; // not one in an old log
  if (told.is_to_go && this_life && !state.leaving) {
    state.for_good = true;
    begin_leaving(self, "cluster shutdown");
  }
  if (told.shutdown) on_shutdown_request(self, *told.shutdown);
  state.has_operations = told.has_operations;
  start_level_raiser(self, told.level);
  start_coordinator(self);
  if (state.superseded_by) on_other_life(self, *state.superseded_by);
}

// Also on the way out, as long as something is to be moved away: it takes a session to do that.
bool may_join(const root_actor* self) {
  auto& state = self->state;
  bool stays = !state.leaving || state.leaving == leaving_step::draining;
  return state.ledger && !state.session && !state.join_sent && state.executor_ready && stays;
}

void on_membership_time(root_actor* self) {
  auto& state = self->state;
  if (!may_join(self) || env::now_of(self) < state.join_at) return;
  if (state.self) {
    auto never = never_taken_in(self);
    if (never.empty()) return join(self);
    keep_out(self, std::move(never));
    state.join_at = env::now_of(self) + join_seldom;
    return;
  }
  state.join_at = env::now_of(self) + join_again; // not in the configuration, as far as we know
}

// The session goes on being the node's, in the log, until the next one begins.
void rejoin(root_actor* self, const std::string& why) {
  auto& state = self->state;
  if (state.leaving == leaving_step::going) state.rejoin_if_kept = why;
  if (!state.session || (state.leaving && state.leaving != leaving_step::draining)) return;
  say(self, env::log_level::warning, "rejoining the cluster: " + why);
  state.session.reset();
  state.join_at = env::now_of(self);
  on_membership_time(self);
}

void on_other_life(root_actor* self, session_id by) {
  auto& state = self->state;
  if (state.join_sent || !state.session || by <= *state.session) return; // our own next one, or an old story
  state.superseded_by = by;
  if (!state.self || state.self->session < by) return; // the log will say what kind of life that is
  // Another boot: what runs here may run there as well, and the executor must be here to stop it.
  if (auto dead = never_taken_in(self); !dead.empty()) return keep_out(self, std::move(dead));
  give_up(self, fmt::format("another daemon has joined as {} (session {})", state.options.name.text, by.value));
}

} // namespace troupe::node

#include "actors/console/service/troubles.hpp"

#include "actors/alerts/alerts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/service/gathering.hpp"
#include "actors/console/service/lasting_warnings.hpp"
#include "actors/history/messages.hpp"
#include "actors/links/messages.hpp"
#include "actors/resource/messages.hpp"
#include "messages/findings/kinds.hpp"
#include "transport/endpoint.hpp"

namespace troupe::console {

std::vector<finding> device_findings(const node_name& self, const fencing::device_troubles& found) {
  std::vector<finding> out;
  for (auto& [device, why] : found.why)
    out.push_back({.kind = finding_kind::fence_device_failing,
                   .node = self,
                   .device = device,
                   .cause = shortened(why, max_noted)});
  for (auto& [device, plugs] : found.plugs)
    for (auto& [target, why] : plugs)
      out.push_back({.kind = finding_kind::fence_target_failing,
                     .node = target,
                     .device = device,
                     .nodes = {self},
                     .cause = shortened(why, max_noted)});
  return out;
}

namespace {

using command::finding_source;

struct track_has_failed {};

constexpr duration patience_with_parts = std::chrono::seconds{2};

// One periodic check. An unanswered question leaves the last findings of that part in place.
struct round_of_checks {
  troubles_actor* self;
  node::node_parts parts;
  bool look_due; // also the parts that change seldom

  template <class Answer, class Question, class Take>
  void ask(const caf::actor& whom, Question question, Take take, duration patience = patience_with_parts) const {
    if (!whom) return;
    self->request(whom, patience, std::move(question))
        .then([round = *this, take](Answer& a) { take(round, a); }, [](const caf::error&) {});
  }

  void publish(finding_source source, std::vector<finding> findings) const {
    if (parts.attributes) self->send(parts.attributes, attributes::publish_findings{source, std::move(findings)});
  }

  void update(observer_part part, std::vector<finding> findings) const {
    if (std::exchange(self->state.host[part], findings) == findings && !look_due) return;
    std::vector<finding> all;
    for (auto& [each, found] : self->state.host) all.insert(all.end(), found.begin(), found.end());
    publish(finding_source::host, std::move(all));
  }

  void update(observer_part part, finding_kind kind, const std::string& cause) const {
    std::vector<finding> found;
    if (!cause.empty()) found.push_back({.kind = kind, .node = self->state.self, .cause = shortened(cause, max_noted)});
    update(part, std::move(found));
  }
};

void update_warnings(troubles_state& state, const links::links_status& status) {
  auto current = path_warnings(state.self, status.problems);
  if (auto space = state.data_space()) current.merge(disk_warnings(state.self, *space, state.warnings));
  current.merge(pacemaker_warnings(state.self, state.pacemaker()));
  for (auto& [kind, warning] : current)
    if (auto old = state.warnings.find(kind); old == state.warnings.end() || old->second != warning)
      state.log->write(env::log_level::warning, "host", text_of(warning));
  for (auto& [kind, warning] : state.warnings)
    if (!current.contains(kind)) state.log->write(env::log_level::info, "host", "warning cleared: " + warning.what);
  state.warnings = std::move(current);
}

void on_paths(const round_of_checks& round, const links::links_status& status) {
  auto& state = round.self->state;
  update_warnings(state, status);
  std::vector<finding> warnings, peers;
  for (auto& [kind, warning] : state.warnings) warnings.push_back(warning);
  round.update(observer_part::host, std::move(warnings));
  for (auto& [peer, address] : status.unreached)
    peers.push_back({.kind = finding_kind::peer_unreachable,
                     .node = state.self,
                     .name = peer.text,
                     .cause = transport::to_text(address)});
  round.publish(finding_source::links, std::move(peers));
}

// Only the leader reports them, because it tries to connect to every node.
void on_silent_hosts(const round_of_checks& round, const std::vector<node_name>& silent) {
  if (silent.empty() || !round.parts.director) return round.update(observer_part::silent_hosts, {});
  round.ask<cluster::state_is>(round.parts.ledger, cluster::ask_state{}, [silent](auto& r, const cluster::state_is& s) {
    std::vector<finding> found;
    for (const auto& node : silent) {
      finding f{.kind = finding_kind::restarting_node_silent, .node = r.self->state.self, .name = node.text};
      cluster::for_each_holder_on(*s.whole, node, [&](const cluster::holder_key& key, const cluster::holder&) {
        f.resources.push_back(key.resource);
      });
      if (!f.resources.empty()) found.push_back(std::move(f));
    }
    r.update(observer_part::silent_hosts, std::move(found));
  });
}

void on_devices(const round_of_checks& round, const fencing::device_troubles& found) {
  auto& state = round.self->state;
  on_silent_hosts(round, found.silent_hosts);
  auto failing = device_findings(state.self, found);
  if (std::exchange(state.devices, failing) != failing || round.look_due)
    round.publish(finding_source::devices, std::move(failing));
  std::vector<finding> disks;
  for (auto& [device, why] : found.weaknesses)
    disks.push_back({.kind = finding_kind::fence_disk_failed,
                     .node = state.self,
                     .device = device,
                     .cause = shortened(why, max_noted)});
  round.update(observer_part::fencing, std::move(disks));
}

void check_devices(const round_of_checks& round) {
  round.ask<fencing::device_troubles>(round.parts.fencing, fencing::ask_troubles{}, on_devices);
}

void on_replica(const round_of_checks& round, const consensus::replica_status& s) {
  auto& name = round.self->state.self;
  std::vector<finding> found;
  if (!s.relay.empty() && !s.leader.empty())
    found.push_back({.kind = finding_kind::link_down, .node = name, .name = s.leader.text, .nodes = {s.relay}});
  if (s.disk_slow) found.push_back({.kind = finding_kind::disk_slow, .node = name});
  round.update(observer_part::replica, std::move(found));
}

// Between two looks only the stalls change.
void on_warnings(const round_of_checks& round, const found_warnings& found) {
  auto& state = round.self->state;
  const auto before = round.look_due ? std::exchange(state.cluster_warnings, found.current) : std::nullopt;
  auto all = found.are_wanted ? state.stalls : std::vector<finding>{};
  std::ranges::move(lasting_warnings(found, before.value_or(std::vector<finding>{})), std::back_inserter(all));
  round.publish(finding_source::cluster, std::move(all));
}

void search_warnings(const round_of_checks& round, const own_knowledge& known) {
  round.ask<cluster::state_is>(round.parts.ledger, cluster::ask_state{},
                               [known](const round_of_checks& r, const cluster::state_is& s) {
                                 auto thinker = r.self->spawn(warning_search, r.self->state.directory, known);
                                 r.ask<found_warnings>(thinker, s, on_warnings, look_at_troubles);
                               });
}

// A stalled node is fenced after stall-limit, so its alert cannot wait for two looks.
void on_contacts(const round_of_checks& round, const consensus::contact_list& contacts) {
  auto& state = round.self->state;
  const auto before = std::exchange(state.stalled, contacts.stalled);
  std::vector<finding> stalls;
  for (const auto& each : contacts.stalled)
    if (std::ranges::count(before, each) > 0) stalls.push_back(stall_finding(each));
  if (std::exchange(state.stalls, stalls) == stalls && !round.look_due) return;
  gather_knowledge(round.self, state.self, round.parts,
                   [round](const own_knowledge& known) { search_warnings(round, known); });
}

// A failed track cannot wait for two looks either. It waits only to see whether its address moves.
void await_failed_track(troubles_actor* self, const node::node_parts& parts) {
  static constexpr duration time_to_move = std::chrono::milliseconds{500};
  if (std::exchange(self->state.awaits_tracks, true)) return;
  self->request(parts.alerts, caf::infinite, alerts::await_failed_track{})
      .then(
          [self](alerts::await_failed_track) {
            self->state.awaits_tracks = false;
            self->delayed_send(self, time_to_move, track_has_failed{});
          },
          [self](const caf::error&) { self->state.awaits_tracks = false; });
}

void check_tracks(troubles_actor* self, const node::node_parts& parts) {
  if (!parts.director || !parts.alerts) return;
  await_failed_track(self, parts);
  gather_knowledge(self, self->state.self, parts,
                   [round = round_of_checks{self, parts, false}](const auto& known) { search_warnings(round, known); });
}

void check_cluster(const round_of_checks& round) {
  if (round.parts.director && round.parts.alerts) {
    await_failed_track(round.self, round.parts);
    return round.ask<consensus::contact_list>(round.parts.replica, consensus::ask_contacts{}, on_contacts);
  }
  auto& state = round.self->state;
  state.cluster_warnings.reset();
  state.stalled.clear();
  state.stalls.clear();
}

void check_host(troubles_actor* self, const node::node_parts& parts, bool look_due) {
  const round_of_checks round{self, parts, look_due};
  round.ask<links::links_status>(parts.links, links::probe_paths{}, on_paths);
  if (!parts.session) return;
  check_devices(round);
  round.ask<consensus::replica_status>(parts.replica, consensus::ask_status{}, on_replica);
  round.ask<resource::boot_units>(parts.executor, resource::ask_boot_units{look_due},
                                  [](auto& r, auto& units) { r.update(observer_part::units, units.findings); });
  round.update(observer_part::hooks, hook_findings(self->state.self, parts.hook_failures));
  check_cluster(round);
  if (!look_due) return;
  round.update(observer_part::agents, finding_kind::agent_commands_missing, parts.agents.no_commands);
  round.ask<history::history_trouble>(parts.history, history::ask_history_trouble{}, [](auto& r, auto& history) {
    r.update(observer_part::history, finding_kind::history_not_written, history.why);
  });
}

// A witness runs no resources. It must not publish the finding, because older daemons show whatever is published.
void on_state_without_cgroups(const round_of_checks& round, const cluster::state_is& s) {
  const auto& name = round.self->state.self;
  std::vector<finding> found;
  if (!config::is_witness(s.whole->config().value, name))
    found.push_back({.kind = finding_kind::cgroups_unavailable, .node = name});
  // After a restart the log has it already. To publish now would clear the findings that are not yet observed again.
  if (std::ranges::count(cluster::findings_of(*s.whole, name), finding_kind::cgroups_unavailable, &finding::kind) > 0)
    round.self->state.host[observer_part::cgroups] = found;
  round.update(observer_part::cgroups, std::move(found));
}

void report_missing_cgroups(troubles_actor* self) {
  const auto repeat_after = [self](duration pause) { self->state.cgroup_alarm.set(self, env::now_of(self) + pause); };
  repeat_after(look_at_troubles);
  self->request(self->state.root, patience_with_parts, node::ask_parts{})
      .then(
          [self, repeat_after](const node::node_parts& parts) {
            if (!parts.session) return repeat_after(join_check_interval);
            round_of_checks{self, parts, false}.ask<cluster::state_is>(parts.ledger, cluster::ask_state{},
                                                                       on_state_without_cgroups);
          },
          [](const caf::error&) {}); // the alarm repeats the check
}

} // namespace

caf::behavior troubles(troubles_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                       env::environment* env, env::disk_space_reader data_space, env::pacemaker_reader pacemaker) {
  self->publish(directory, "node/console/troubles", "troubles");
  self->state.self = std::move(name);
  self->state.root = std::move(root);
  self->state.directory = directory;
  self->state.log = &env->log;
  self->state.data_space = std::move(data_space);
  self->state.pacemaker = std::move(pacemaker);
  self->state.next_look = env::now_of(self) + look_at_troubles;
  self->state.alarm.set(self, env::now_of(self) + host_check_interval);
  if (!env->has_cgroups) self->state.cgroup_alarm.set(self, env::now_of(self) + join_check_interval);
  const auto on_wake = [=](env::wake w) {
    auto& state = self->state;
    if (state.cgroup_alarm.rang(w)) return report_missing_cgroups(self);
    if (!state.alarm.rang(w)) return;
    auto now = env::now_of(self);
    state.alarm.set(self, now + host_check_interval);
    bool look_due = now >= state.next_look;
    if (look_due) state.next_look = now + look_at_troubles;
    self->request(state.root, patience_with_parts, node::ask_parts{})
        .then([self, look_due](const node::node_parts& parts) { check_host(self, parts, look_due); },
              [](const caf::error&) {}); // the alarm repeats the check
  };
  const auto on_failed_track = [=](track_has_failed) {
    self->request(self->state.root, patience_with_parts, node::ask_parts{})
        .then([self](const node::node_parts& parts) { check_tracks(self, parts); }, [](const caf::error&) {});
  };
  return {on_wake, on_failed_track,
          [=](const publish_device_health& asked) { check_devices({self, asked.parts, false}); }};
}

} // namespace troupe::console

// I16: the records of outages agree with what really ran (docs/reference/outages.md).
//
// A gap lasts from the end of a service's last instance until the cluster has started or promoted one again. When the
// log knows that instance, the resource's recorded downtime must have grown by the length of the gap. A record may be
// longer, because it begins at the last sign of health and ends with the health check.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/addresses/pair_rules.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace outage_judge {

using namespace std::chrono_literals;

constexpr duration clocks_compared_every = 1min; // by the leader, at the least

// Clocks drift, and a date is corrected only when it is off by a second.
duration precision(duration gap) {
  return 1500ms + gap / 20;
}

bool is_confirmed(const cluster::holder& h, const service& s) {
  const auto* up = std::get_if<cluster::running>(&h.now);
  return up != nullptr && up->healthy && !up->unready && !h.open && (!s.promoted || h.role == config::role::promoted);
}

bool is_silent(truth_cause cause) {
  return cause == truth_cause::crash || cause == truth_cause::by_hand || cause == truth_cause::by_itself;
}

bool runs_healthy(const cluster::holder& h) {
  const auto* up = std::get_if<cluster::running>(&h.now);
  return up != nullptr && up->healthy;
}

class outage_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& e) override {
    if (e.kind == truth_kind::daemon_up) without_quorum_.insert(name_of(e.machine));
    if (e.kind == truth_kind::daemon_down && without_quorum_.contains(name_of(e.machine))) last_write_moved_at_ = e.at;
    if (e.kind == truth_kind::daemon_down) joined_at_.erase(name_of(e.machine));
    if (e.kind == truth_kind::daemon_down) reports_from_[name_of(e.machine)] = instant::max();
    const auto found = watched_.find(e.slice);
    if (found == watched_.end()) return;
    auto& w = found->second;
    if (e.kind == truth_kind::service_stopped && is_silent(e.cause)) w.silent_ends[name_of(e.machine)] = e.at;
    const bool was_down = !w.gaps.empty() && !w.gaps.back().ended;
    if (really_runs(w.what) != was_down) return;
    if (was_down) return void(w.gaps.back().ended = e.at);
    if (w.gaps.empty()) w.total_before = total_of(e.slice);
    w.gaps.push_back({e.at, name_of(e.machine), e.cause, is_migrating(e.slice), hidden_until(w)});
  }

  void logged(const log_line& line) override {
    const auto node = name_of(line.machine);
    if (line.signal.kind == env::log_kind::quorum_lost) reports_from_[node] = instant::max();
    if (line.signal.kind == env::log_kind::quorum_gained) reports_from_[node] = line.at + 1s;
    if (env::begins_self_stop(line.signal.kind)) rejoining_.insert(node);
    if (line.signal.kind == env::log_kind::joined && rejoining_.erase(node) > 0) reports_from_[node] = line.at + 1s;
    if (line.signal.kind != env::log_kind::became_leader) return;
    leader_ = node;
    const auto stop = clock_stops_.find(node);
    if (stop != clock_stops_.end() && line.at <= stop->second.until + 3 * world_.config().tolerate)
      of_new_leader_ = stop->second;
  }

  void struck(instant at, const fault& f) override {
    const auto* paused = std::get_if<faults::pause>(&f.what);
    if (paused != nullptr) resumed_at_[paused->node] = std::max(resumed_at_[paused->node], at + f.lasts);
    if (paused == nullptr || !paused->clock_stops) return;
    if (paused->node == leader_) leader_clock_stopped_until_ = at + f.lasts;
    clock_stops_[paused->node] = {at, at + f.lasts};
  }

  void each_second(instant at) override {
    if (world_.log().level() < oldest_level) return; // data that awaits its import has no outage records
    std::erase_if(watched_, [&](const auto& w) { return !counts(w.second.what); });
    for (const auto& s : services_of(world_.config())) {
      if (!counts(s) || !is_known_to_serve(s)) continue;
      if (is_recorded_as_down(s.resource))
        report(at, "I16", fmt::format("{} serves, and its outage was never closed", s.name()));
      auto& w = watched_.try_emplace(s.resource, watch{s}).first->second;
      if (!w.gaps.empty() && w.gaps.back().ended && !awaits_probe(s))
        judge(at, s, std::exchange(w.gaps, {}), w.total_before);
    }
  }

private:
  struct gap {
    instant began;
    node_name node;
    truth_cause cause{};
    bool in_migration = false; // the simulated instance is on neither node for a while
    instant hidden_until{};    // by an instance that has died before, and counts as serving until its monitor is due
    std::optional<instant> ended{};
    std::optional<instant> migration_ended{};
    bool was_noticed = false; // the log has a failed monitor
  };
  struct clock_stop {
    instant from, until;
  };
  struct watch { // of a service that has served since it became wanted
    service what;
    std::vector<gap> gaps{}; // since the log last knew that it serves
    duration total_before{};
    std::map<node_name, instant> silent_ends{};
  };

  [[nodiscard]] instant hidden_until(const watch& w) const {
    const auto* r = world_.log().resource(w.what.resource);
    instant until{};
    for (const auto& [key, h] : world_.log().all<cluster::holder_key>())
      if (r != nullptr && key.resource == r->name && is_confirmed(h.value, w.what) && w.silent_ends.contains(key.node))
        until = std::max(until, w.silent_ends.at(key.node) + time_to_notice(*r).value_or(0s));
    return until;
  }

  void note_failed_monitors(const command::report& report) {
    for (const auto& item : report.items) {
      const auto* monitor = std::get_if<command::monitored>(&item);
      const auto found =
          monitor != nullptr && !monitor->healthy ? watched_.find(monitor->resource.text) : watched_.end();
      if (found == watched_.end() || found->second.gaps.empty()) continue;
      if (auto& last = found->second.gaps.back(); last.node == report.node && !last.ended) last.was_noticed = true;
    }
  }

  [[nodiscard]] bool is_migrating(const std::string& resource) const {
    return std::ranges::any_of(world_.log().all<cluster::holder_key>(), [&](const auto& h) {
      return h.first.resource.text == resource && cluster::arrives(h.second.value);
    });
  }

  void note_ended_migrations(instant at) {
    for (auto& [name, w] : watched_) {
      auto* last = w.gaps.empty() ? nullptr : &w.gaps.back();
      if (last != nullptr && last->in_migration && !last->migration_ended &&
          (!is_migrating(name) || is_recorded_as_down(name)))
        last->migration_ended = at;
    }
  }

  // The log still has an instance that is gone, and its node can yet report when it ended.
  [[nodiscard]] bool awaits_probe(const service& s) const {
    return std::ranges::any_of(world_.log().all<cluster::holder_key>(), [&](const auto& h) {
      const auto& node = h.first.node;
      return h.first.resource.text == s.resource && is_confirmed(h.second.value, s) &&
             world_.log().template is<cluster::joined>(node) && world_.find(s.resource, node) == nullptr;
    });
  }

  void fact(instant at, const command::command& c, const cluster::state& after) override {
    without_quorum_.clear();
    last_command_at_ = at;
    if (const auto* join = std::get_if<command::node_joined>(&c.what)) joined_at_[join->node] = at;
    records_ = after.all<cluster::availability_key>();
    if (const auto* report = std::get_if<command::report>(&c.what)) note_failed_monitors(*report);
    note_ended_migrations(at);
    if (const auto* clocks = after.find(cluster::calendars_key{}); clocks != nullptr && !clocks->value.off.empty())
      clocks_disagreed_at_ = at;
    if (c.from.by.user || configured_since() == at) // a request may be withdrawn within the second
      std::erase_if(watched_, [&](const auto& w) { return !counts(w.second.what); });
    std::map<std::uint64_t, std::uint32_t> down;
    for (const auto& [key, r] : records_) down[r.value.outage] += r.value.is == outages::service_state::down ? 1U : 0U;
    for (const auto& [key, o] : after.all<cluster::outage_key>())
      if (o.value.down != down[key.id])
        report(at, "I16",
               fmt::format("outage {} waits for {} resources, but {} are down", key.id, o.value.down, down[key.id]));
  }

  // Of a promotable resource only the primary counts, if one is requested.
  [[nodiscard]] bool counts(const service& s) const {
    const auto* r = world_.log().resource(s.resource);
    return r != nullptr && s.promoted == (r->promotable && is_requested(world_, {s.resource, true})) &&
           is_wanted(world_, s);
  }

  [[nodiscard]] bool really_runs(const service& s) const {
    return std::ranges::any_of(world_.instances(s.resource),
                               [&](const auto& i) { return i.second.promoted || !s.promoted; });
  }

  // A resource is down from the failure of the clone instance that it must run with, until that has started again.
  [[nodiscard]] bool has_its_clones(const service& s, const node_name& node) const {
    const auto& c = world_.config();
    const auto boot = world_.log().find(cluster::member_key{node})->boot;
    const auto is_well = [&](const std::string& other) {
      const auto* h = world_.log().find(cluster::holder_key{resource_name{other}, 0, node, boot});
      return !is_clone(c, other) || (h != nullptr && runs_healthy(*h));
    };
    return std::ranges::all_of(c.colocations, [&](const config::colocation& k) {
      return !k.weight.must() || std::ranges::count(members_of(c, k.what), s.resource) == 0 ||
             std::ranges::all_of(members_of(c, k.with), is_well);
    });
  }

  // Nothing is recorded without quorum. A node that resumes after a pause does not know yet whether it has one.
  [[nodiscard]] bool reaches_log(const node_name& node) const {
    const auto from = reports_from_.find(node);
    if (rejoining_.contains(node) || (from != reports_from_.end() && from->second > world_.now())) return false;
    const auto resumed = resumed_at_.find(node);
    return resumed == resumed_at_.end() || last_command_at_ >= resumed->second + 1s || world_.quorum().contains(node);
  }

  // A node of a plain pair may serve long before the log hears of it.
  [[nodiscard]] bool could_report(const node_name& node) const {
    const auto joined = joined_at_.find(node);
    return world_.quorum().contains(node) && joined != joined_at_.end() && joined->second + 1s <= world_.now();
  }

  [[nodiscard]] bool is_known_to_serve(const service& s) const {
    const auto& log = world_.log();
    return std::ranges::any_of(serving_nodes(world_, s), [&](const node_name& node) {
      if (!log.is<cluster::joined>(node) || log.find(cluster::inventory_key{node}) != nullptr) return false;
      if (!reaches_log(node)) return false;
      if (fails_over_in_pair(world_, s.resource) && !could_report(node)) return false;
      const auto* h =
          log.find(cluster::holder_key{resource_name{s.resource}, 0, node, log.find(cluster::member_key{node})->boot});
      return h != nullptr && is_confirmed(*h, s) && has_its_clones(s, node);
    });
  }

  [[nodiscard]] const outages::availability* record_of(const std::string& resource) const {
    const auto found = records_.find({resource_name{resource}});
    return found != records_.end() ? &found->second.value : nullptr;
  }
  [[nodiscard]] bool is_recorded_as_down(const std::string& resource) const {
    return record_of(resource) != nullptr && record_of(resource)->is == outages::service_state::down;
  }
  [[nodiscard]] duration total_of(const std::string& resource) const {
    const auto* r = record_of(resource);
    return r != nullptr ? r->planned.downtime + r->unplanned.downtime : outages::span{};
  }

  // The cluster knows only what its monitors see. They may miss a failure until they are due, and a live migration
  // is no outage until it has failed.
  [[nodiscard]] duration unseen_part(const service& s, const gap& g) const {
    if (g.in_migration) return std::min(g.migration_ended.value_or(*g.ended), *g.ended) - g.began;
    const bool was_disturbed = !world_.health().machine_ok(g.node, g.began) || world_.member_disturbed_at() >= g.began;
    if (!is_silent(g.cause)) return std::max(std::min(g.hidden_until, *g.ended) - g.began, {});
    if (g.was_noticed && !was_disturbed) return {};
    const auto length = *g.ended - g.began;
    return std::min(length, time_to_notice(*world_.log().resource(s.resource)).value_or(length));
  }

  // Only dates can bridge the time in which a daemon did not run.
  [[nodiscard]] bool depends_on_wrong_clock(instant since) const {
    if (leader_clock_stopped_until_ > since) return true; // cluster time has stood still with it
    const auto& health = world_.health();
    const bool is_wrong =
        clocks_disagreed_at_ >= since || health.had<faults::calendar_jump>(since - clocks_compared_every);
    const auto was_restarted = [&](const auto& n) { return health.daemon_started(n.name, since); };
    return is_wrong && (health.had<faults::pause>(since) || std::ranges::any_of(world_.config().nodes, was_restarted));
  }

  static duration overlap(const gap& g, const clock_stop& stop) {
    return std::max(std::min(*g.ended, stop.until) - std::max(g.began, stop.from), {});
  }

  // A new daemon dates its absence by the system clock, which is wrong after it has stood still.
  [[nodiscard]] duration missed_by_restarted_daemon(const gap& g) const {
    const auto stop = clock_stops_.find(g.node);
    const bool applies = stop != clock_stops_.end() && world_.health().daemon_started(g.node, g.began);
    return applies ? overlap(g, stop->second) : duration{};
  }

  void judge(instant at, const service& s, const std::vector<gap>& gaps, duration total_before) {
    const auto began = gaps.front().began;
    if (depends_on_wrong_clock(began) || last_write_moved_at_ > began) return;
    duration length{}, allowed{};
    for (const auto& g : gaps) {
      length += *g.ended - g.began;
      allowed += unseen_part(s, g);
      allowed += std::max(overlap(g, of_new_leader_), missed_by_restarted_daemon(g));
    }
    count_case();
    const auto recorded = total_of(s.resource) - total_before;
    if (recorded + allowed + precision(length) >= length) return;
    report(at, "I16",
           fmt::format("{} was down for {:.1f} s from {:.1f} s on, and {}", s.name(), seconds_of(length),
                       seconds_of(began.time_since_epoch()),
                       recorded == duration{} ? "no outage is recorded"
                                              : fmt::format("only {:.1f} s are recorded", seconds_of(recorded))));
  }

  static double seconds_of(duration d) { return std::chrono::duration<double>(d).count(); }

  std::map<std::string, watch> watched_;
  instant clocks_disagreed_at_{}, leader_clock_stopped_until_{};
  node_name leader_;
  std::map<node_name, clock_stop> clock_stops_; // the latest of each node
  clock_stop of_new_leader_{};                  // it was elected at the end of that pause
  std::map<node_name, instant> reports_from_, resumed_at_;
  std::set<node_name> rejoining_; // they have stopped their resources on their own
  instant last_command_at_{};
  std::map<node_name, instant> joined_at_; // of the running daemons
  std::set<node_name> without_quorum_;     // their daemons have started after the last command
  instant last_write_moved_at_{};          // one of them has ended, and its successor dates the gap by its last write
  cluster::table<cluster::availability_key> records_;
};

} // namespace outage_judge

std::unique_ptr<observer> outages_are_recorded(const situation& w) {
  return std::make_unique<outage_judge::outage_observer>(w);
}

} // namespace troupe::sim

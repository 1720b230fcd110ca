// I16: the records of outages agree with what really ran (docs/reference/outages.md).
//
// A record gives the longest and the least downtime that is possible. Whenever the log knows that a service serves:
//   - The longest has grown by at least the time in which no instance ran.
//   - The least has grown by at most the time in which the service was in doubt: no instance both ran on a healthy
//     node with quorum, and was known to the log as healthy.
//   - The range between them has grown by at most the time in which a node was unobserved, and the time between two
//     observations for each interruption.
// There are three excuses: a monitor that is not due yet, a live migration, and a wrong or stopped clock.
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

double seconds_of(duration d) {
  return std::chrono::duration<double>(d).count();
}

struct recorded_range {
  duration longest{}, width{};
  [[nodiscard]] recorded_range since(const recorded_range& before) const {
    return {longest - before.longest, width - before.width};
  }
};

class outage_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& e) override {
    measure_doubt(e.at);
    if (e.kind == truth_kind::daemon_down) joined_at_.erase(name_of(e.machine));
    if (e.kind == truth_kind::daemon_down) reports_from_[name_of(e.machine)] = instant::max();
    const auto found = watched_.find(e.slice);
    if (found == watched_.end()) return;
    auto& w = found->second;
    if (e.kind == truth_kind::service_stopped && is_silent(e.cause)) w.silent_ends[name_of(e.machine)] = e.at;
    const bool was_down = !w.gaps.empty() && !w.gaps.back().ended;
    if (really_runs(w.what) != was_down) return;
    if (was_down) return void(w.gaps.back().ended = e.at);
    if (w.gaps.empty()) w.before_gaps = range_of(e.slice);
    w.gaps.push_back(
        {e.at, name_of(e.machine), e.cause, is_migrating(e.slice), hidden_until(w), monitored_within(w.what)});
  }

  void logged(const log_line& line) override {
    const auto node = name_of(line.machine);
    if (line.signal.kind == env::log_kind::quorum_lost) reports_from_[node] = instant::max();
    if (line.signal.kind == env::log_kind::quorum_gained) reports_from_[node] = line.at + 1s;
    if (env::begins_self_stop(line.signal.kind)) rejoining_.insert(node);
    if (line.signal.kind == env::log_kind::joined && rejoining_.erase(node) > 0) reports_from_[node] = line.at + 1s;
    if (line.signal.kind != env::log_kind::became_leader) return;
    leader_ = node;
    for (auto& [of, stop] : clock_stops_)
      if (of == node && line.at <= stop.until + 3 * world_.config().tolerate) stop.of_leader = true;
  }

  void struck(instant at, const fault& f) override {
    const auto* hangs = std::get_if<faults::agent_hangs>(&f.what);
    if (hangs != nullptr && (hangs->action.empty() || hangs->action == "monitor"))
      monitor_hangs_.push_back({hangs->slice, at + f.lasts, f.lasts});
    const auto* paused = std::get_if<faults::pause>(&f.what);
    if (paused != nullptr) resumed_at_[paused->node] = std::max(resumed_at_[paused->node], at + f.lasts);
    if (paused == nullptr || !paused->clock_stops) return;
    clock_stops_.emplace(paused->node, clock_stop{at, at + f.lasts, paused->node == leader_});
  }

  void each_second(instant at) override {
    if (world_.log().level() < oldest_level) return; // data that awaits its import has no outage records
    std::erase_if(watched_, [&](const auto& w) { return !counts(w.second.what); });
    measure_doubt(at);
    for (const auto& s : services_of(world_.config())) {
      if (!counts(s) || !is_known_to_serve(s)) continue;
      if (is_recorded_as_down(s.resource))
        report(at, "I16", fmt::format("{} serves, and its outage was never closed", s.name()));
      auto& w = watched_.try_emplace(s.resource, watch{s}).first->second;
      if (awaits_report(s)) continue;
      if (!w.gaps.empty() && w.gaps.back().ended) judge_gaps(at, s, std::exchange(w.gaps, {}), w.before_gaps);
      judge_doubt(at, w);
    }
  }

private:
  struct gap {
    instant began;
    node_name node;
    truth_cause cause{};
    bool in_migration = false;   // the simulated instance is on neither node for a while
    instant hidden_until{};      // by an instance that has died before, and counts as serving until its monitor is due
    duration monitored_within{}; // by the configuration at its begin
    std::optional<instant> ended{};
    std::optional<instant> migration_ended{};
    bool was_noticed = false; // the log has a failed monitor
  };
  struct monitor_hang {
    std::string resource; // empty: of all
    instant until;
    duration length;
  };
  struct clock_stop {
    instant from, until;
    bool of_leader = false; // also if it was elected at the end of the pause
  };
  struct doubt { // since the service last served for a while
    recorded_range before;
    instant began, ended{};
    duration length{}, unobserved{};
    unsigned interruptions = 0;
  };
  struct watch { // of a service that has served since it became wanted
    service what;
    std::vector<gap> gaps{}; // since the log last knew that it serves
    recorded_range before_gaps{};
    std::optional<doubt> doubts{}; // unset until it has served beyond doubt
    bool was_certain = false;
    std::map<node_name, instant> silent_ends{};
  };

  [[nodiscard]] duration monitored_within(const service& s) const {
    const auto* r = world_.log().resource(s.resource);
    return r != nullptr ? time_to_notice(*r).value_or(duration::max()) : duration{};
  }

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

  // The log still has an instance on a node that can yet report when it ended.
  [[nodiscard]] bool awaits_report(const service& s) const {
    return std::ranges::any_of(world_.log().all<cluster::holder_key>(), [&](const auto& h) {
      const auto& node = h.first.node;
      const auto& open = h.second.value.open; // the node may not have heard of the action
      const bool is_stopping = open && (open->action == config::action::stop || !reaches_log(node));
      return h.first.resource.text == s.resource && (is_confirmed(h.second.value, s) || is_stopping) &&
             (world_.log().template is<cluster::joined>(node) || world_.log().template is<cluster::detached>(node)) &&
             (world_.find(s.resource, node) == nullptr || !reaches_log(node));
    });
  }

  void fact(instant at, const command::command& c, const cluster::state& after) override {
    last_command_at_ = at;
    if (const auto* join = std::get_if<command::node_joined>(&c.what)) joined_at_[join->node] = at;
    measure_doubt(at);
    tracking_ = after.all<cluster::tracking_key>();
    records_ = after.all<cluster::availability_key>();
    if (const auto* report = std::get_if<command::report>(&c.what)) note_failed_monitors(*report);
    note_ended_migrations(at);
    const auto* clocks = after.find(cluster::calendars_key{});
    if (std::exchange(clocks_disagree_, clocks != nullptr && !clocks->value.off.empty()) || clocks_disagree_)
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
    // Quorum may have ended again before the node could report.
    if (from != reports_from_.end() && last_command_at_ < from->second && !world_.quorum().contains(node)) return false;
    const auto resumed = resumed_at_.find(node);
    return resumed == resumed_at_.end() || last_command_at_ >= resumed->second + 1s || world_.quorum().contains(node);
  }

  // A node of a plain pair may serve long before the log hears of it.
  [[nodiscard]] bool could_report(const node_name& node) const {
    const auto joined = joined_at_.find(node);
    return world_.quorum().contains(node) && joined != joined_at_.end() && joined->second + 1s <= world_.now();
  }

  [[nodiscard]] bool is_known_on(const service& s, const node_name& node) const {
    const auto& log = world_.log();
    if (!log.is<cluster::joined>(node) || log.find(cluster::inventory_key{node}) != nullptr) return false;
    if (!reaches_log(node)) return false;
    if (fails_over_in_pair(world_, s.resource) && !could_report(node)) return false;
    const auto* h =
        log.find(cluster::holder_key{resource_name{s.resource}, 0, node, log.find(cluster::member_key{node})->boot});
    return h != nullptr && is_confirmed(*h, s) && has_its_clones(s, node) && !has_failed_track(s, node);
  }

  [[nodiscard]] bool is_known_to_serve(const service& s) const {
    return std::ranges::any_of(serving_nodes(world_, s), [&](const node_name& node) { return is_known_on(s, node); });
  }

  [[nodiscard]] const outages::availability* record_of(const std::string& resource) const {
    const auto found = records_.find({resource_name{resource}});
    return found != records_.end() ? &found->second.value : nullptr;
  }
  [[nodiscard]] bool is_recorded_as_down(const std::string& resource) const {
    return record_of(resource) != nullptr && record_of(resource)->is == outages::service_state::down;
  }
  [[nodiscard]] recorded_range range_of(const std::string& resource) const {
    const auto* r = record_of(resource);
    if (r == nullptr) return {};
    return {r->planned.downtime + r->unplanned.downtime + r->correction, r->uncertain};
  }

  [[nodiscard]] bool is_observed(const node_name& node) const {
    return world_.quorum().contains(node) && !world_.quorum().is_half() && reaches_log(node) &&
           world_.log().is<cluster::joined>(node); // either half may win
  }

  [[nodiscard]] bool is_certain(const service& s) const {
    return std::ranges::any_of(serving_nodes(world_, s),
                               [&](const node_name& node) { return is_observed(node) && is_known_on(s, node); });
  }

  [[nodiscard]] bool has_failed_track(const service& s, const node_name& node) const {
    const auto results = tracking_.find({node});
    return is_address(world_.config(), s.resource) && results != tracking_.end() &&
           std::ranges::any_of(results->second.value.conditions,
                               [](const auto& c) { return c.is != address::verdict::holds; });
  }

  // The time since the last call is in doubt unless the service was certain at both of its ends.
  void measure_doubt(instant at) {
    const auto step = at - std::exchange(measured_at_, at);
    const auto& log = world_.log();
    const bool observes_all =
        std::ranges::all_of(log.all<cluster::holder_key>(), [&](const auto& h) { return is_observed(h.first.node); });
    const bool observes_pair =
        std::ranges::all_of(world_.config().nodes, [&](const auto& n) { return is_observed(n.name); });
    const bool were_holders_observed = std::exchange(was_observed_, observes_all) && observes_all;
    const bool was_pair_observed = std::exchange(was_pair_observed_, observes_pair) && observes_pair;
    for (auto& [name, w] : watched_) {
      // In a plain pair, a node without an instance may stand in.
      const bool was_observed = were_holders_observed && (was_pair_observed || !fails_over_in_pair(world_, name));
      const bool certain = log.resource(name) != nullptr && is_certain(w.what);
      const bool was_certain = std::exchange(w.was_certain, certain);
      if (!w.doubts) continue;
      if (!was_observed) w.doubts->unobserved += step;
      if (!was_observed || !certain) w.doubts->ended = at;
      if (certain && was_certain) continue;
      w.doubts->length += step;
      w.doubts->interruptions += was_certain ? 1U : 0U;
    }
  }

  // The first excuse. A failure that no monitor has found counts from the next event that the cluster sees.
  [[nodiscard]] duration before_monitor(const service& s, const gap& g) const {
    const bool was_disturbed = !world_.health().machine_ok(g.node, g.began) || world_.member_disturbed_at() >= g.began;
    if (!is_silent(g.cause)) return std::max(std::min(g.hidden_until, *g.ended) - g.began, {});
    if (g.was_noticed && !was_disturbed) return {};
    return std::min(*g.ended - g.began, std::max(g.monitored_within, monitored_within(s)));
  }

  // The second one. A live migration is no outage until it has failed.
  static duration of_migration(const gap& g) {
    return g.in_migration ? std::min(g.migration_ended.value_or(*g.ended), *g.ended) - g.began : duration{};
  }

  // The third one: by how much clocks may have falsified lengths since then. The leader's clock gives cluster time, and
  // only dates can bridge the time in which a daemon did not run.
  [[nodiscard]] duration clock_error(instant since) const {
    const auto& health = world_.health();
    const auto was_restarted = [&](const auto& n) { return health.daemon_started(n.name, since); };
    if ((clocks_disagreed_at_ >= since || health.had<faults::calendar_jump>(since - clocks_compared_every)) &&
        (health.had<faults::pause>(since) || std::ranges::any_of(world_.config().nodes, was_restarted)))
      return duration::max() / 4; // any amount
    duration sum{};
    for (const auto& [node, stop] : clock_stops_)
      if (stop.until > since && (stop.of_leader || health.daemon_started(node, since))) sum += stop.until - stop.from;
    return sum;
  }

  void judge_gaps(instant at, const service& s, const std::vector<gap>& gaps, recorded_range before) {
    const auto began = gaps.front().began;
    duration length{}, excused = clock_error(began);
    for (const auto& g : gaps) {
      length += *g.ended - g.began;
      excused += std::max(before_monitor(s, g), of_migration(g));
    }
    if (excused < length) count_case();
    const auto recorded = range_of(s.resource).since(before).longest;
    if (recorded + excused + precision(length) >= length) return;
    report(at, "I16",
           fmt::format("{} was down for {:.1f} s from {:.1f} s on, and {}", s.name(), seconds_of(length),
                       seconds_of(began.time_since_epoch()),
                       recorded == duration{} ? "no outage is recorded"
                                              : fmt::format("only {:.1f} s are recorded", seconds_of(recorded))));
  }

  // A silent node is declared lost after three times `tolerate`, and an idle daemon writes every 10 s. A monitor that
  // hangs observes nothing, and is repeated.
  [[nodiscard]] duration between_observations(const service& s, instant since) const {
    const auto& r = *world_.log().resource(s.resource);
    const auto usual = std::max<duration>(time_to_notice(r).value_or(0s), 3 * world_.config().tolerate + 10s);
    auto out = usual;
    for (const auto& [resource, until, length] : monitor_hangs_)
      if ((resource.empty() || resource == s.resource) && until + usual > since) out += length;
    return out;
  }

  // A late report can still correct a record, so the sums are reset only after a calm minute.
  void judge_doubt(instant at, watch& w) {
    if (!w.was_certain || world_.log().level() == oldest_level) return; // its records have no range
    const auto now = range_of(w.what.resource);
    if (w.doubts) {
      const auto& d = *w.doubts;
      const auto recorded = now.since(d.before);
      const auto excused = clock_error(d.began) + (d.interruptions + 1) * precision({}) + d.length / 20;
      const auto text = [&](const char* what, duration amount, const char* limit, duration of_limit) {
        return fmt::format("{} has {} {:.1f} s since {:.1f} s, but {} for only {:.1f} s", w.what.name(), what,
                           seconds_of(amount), seconds_of(d.began.time_since_epoch()), limit, seconds_of(of_limit));
      };
      if (const auto least = recorded.longest - recorded.width; least > d.length + excused)
        report(at, "I16", text("a certain downtime of", least, "was in doubt", d.length));
      else if (recorded.width > d.unobserved + d.interruptions * between_observations(w.what, d.began) + excused)
        report(at, "I16", text("an uncertain downtime of", recorded.width, "a node was unobserved", d.unobserved));
      else if (at < std::max(d.began, d.ended) + 1min)
        return;
    }
    w.doubts = was_observed_ ? std::optional(doubt{now, at}) : std::nullopt;
  }

  std::map<std::string, watch> watched_;
  std::vector<monitor_hang> monitor_hangs_;
  bool clocks_disagree_ = false;
  instant clocks_disagreed_at_{};
  node_name leader_;
  std::multimap<node_name, clock_stop> clock_stops_;
  std::map<node_name, instant> reports_from_, resumed_at_;
  std::set<node_name> rejoining_; // they have stopped their resources on their own
  instant last_command_at_{};
  std::map<node_name, instant> joined_at_; // of the running daemons
  instant measured_at_{};
  bool was_observed_ = false, was_pair_observed_ = false;
  cluster::table<cluster::availability_key> records_;
  cluster::table<cluster::tracking_key> tracking_;
};

} // namespace outage_judge

std::unique_ptr<observer> outages_are_recorded(const situation& w) {
  return std::make_unique<outage_judge::outage_observer>(w);
}

} // namespace troupe::sim

// I14 as well: nobody touches what is in maintenance, and what ends there is noticed all the same: its monitors go on.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/last_read.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration decided_before = std::chrono::seconds{5}; // an act that was decided upon before
constexpr duration calm_for_maintenance = std::chrono::seconds{10};
constexpr duration time_to_tell = std::chrono::seconds{5};

class maintenance_observer final : public weather_observer {
public:
  void happened(const truth_event& event) override {
    read_.see(event);
    if (event.kind == truth_kind::daemon_up) alone_.erase(event.machine);
    if (event.kind == truth_kind::service_started) ended_.erase(event.slice);
    if (event.kind != truth_kind::service_stopped || event.cause != truth_cause::by_hand || !configuration()) return;
    auto& c = *configuration();
    auto r = std::ranges::find(c.resources, resource_name{event.slice}, &config::resource::name);
    if (r == c.resources.end() || r->monitors.empty() || ignores_failures(*r) || is_clone(c, event.slice)) return;
    duration bound{};
    for (auto& m : r->monitors) bound = std::max(bound, (m.tolerate_failures + 1) * (m.interval + m.timeout));
    ended_[event.slice] = {event.at, event.at, bound + time_to_tell, event.machine};
  }

  void logged(const log_line& line) override {
    if (!begins_self_stop(line.signal.kind) && line.signal.kind != env::log_kind::leave_failed) return;
    bool dead = line.signal.kind == env::log_kind::stopping_as_fenced;
    dead ? void(taken_for_dead_.insert(line.machine)) : void(taken_for_dead_.erase(line.machine));
    alone_.insert(line.machine);
    read_.logged(line);
  }

  void operation(const operation_event& op) override {
    if (!op.began() || !op.scope.starts_with("alone-") || op.action != "stop" || !configuration()) return;
    if (taken_for_dead_.contains(op.machine) || !alone_.contains(op.machine)) return;
    auto& all = configuration()->resources;
    auto r = std::ranges::find(all, resource_name{op.slice}, &config::resource::name);
    auto since = r == all.end() || dies_by_time(*r) ? std::nullopt : maintained(op.slice, name_of(op.machine));
    if (since && since->at + decided_before < op.at && read_.knew(op.machine, since->index))
      report(op.at, "I14",
             fmt::format("n{} is alone and stops {}, which has been in maintenance since {}", op.machine.value + 1,
                         op.slice, show_time(since->at)));
  }

private:
  // The others may count on its end, without a word of its node.
  static bool dies_by_time(const config::resource& r) {
    return r.accepts.contains(config::proof_kind::watchdog) || r.accepts.contains(config::proof_kind::assumed);
  }

  struct ending {
    instant at;
    instant watched_since; // no monitor runs beside an act from before the maintenance
    duration noticed_within;
    machine_index on;
  };

  struct beginning {
    instant at;
    log_index index;
    auto operator<=>(const beginning&) const = default;
  };

  void reached(machine_index who, log_index index) override { read_.reached(who, index); }

  // Since when, at the longest; nullopt: it is not.
  [[nodiscard]] std::optional<beginning> maintained(const std::string& slice, const node_name& node) const {
    auto* g = group_of(*configuration(), slice);
    std::optional<beginning> first;
    for (auto& subject : std::array{std::string{}, node.text, slice, g ? g->name.text : slice})
      if (auto found = since_.find(subject); found != since_.end())
        first = std::min(first.value_or(found->second), found->second);
    return first;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    read_.fact(newest(), what);
    auto now = hands_off_subjects(after);
    std::erase_if(since_, [&](auto& s) { return !now.contains(s.first); });
    for (auto& subject : now) since_.try_emplace(subject, beginning{at, newest()});
    if (auto* a = std::get_if<command::act>(&what.what); a && a->debug == command::debug_mode{}) {
      auto since = maintained(a->at.resource.text, a->at.node);
      bool refuses =
          cluster::in_maintenance(after, a->at.resource, a->at.node, cluster::group_of(after, a->at.resource));
      if (since && (refuses || since->at + decided_before < at))
        report(at, "I14",
               fmt::format("{} on {} is told to {}, and has been in maintenance since {}", a->at.resource.text,
                           a->at.node.text, name_of(a->action), show_time(since->at)));
    }
    for (auto e = ended_.begin(); e != ended_.end();)
      e = is_settled(at, e->first, e->second, after) ? ended_.erase(e) : std::next(e);
  }

  bool is_settled(instant at, const std::string& slice, ending& e, const cluster::state& after) {
    auto since = maintained(slice, name_of(e.on));
    bool judged = since && since->at <= e.at && outside().network_calm(at, calm_for_maintenance) &&
                  outside().disks_calm(at, calm_for_maintenance) &&
                  outside().others_well(std::nullopt, at, calm_for_maintenance) &&
                  outside().agents_calm(slice, at, calm_for_maintenance);
    if (!judged) return true;
    count_case();
    for (auto& [key, h] : after.all<cluster::holder_key>()) {
      if (key.resource.text != slice || key.node != name_of(e.on)) continue;
      auto* up = std::get_if<cluster::running>(&h.value.now);
      if (!up || !up->healthy) return true; // noticed
      if (h.value.open) e.watched_since = at;
      if (at < e.watched_since + e.noticed_within) return false;
      report(at, "I14",
             fmt::format("{} has ended on {} at {}, in maintenance, and nobody has noticed", slice, key.node.text,
                         show_time(e.at)));
    }
    return true;
  }

  std::map<std::string, beginning> since_; // by subject
  last_read read_;
  std::map<std::string, ending> ended_;
  std::set<machine_index> taken_for_dead_; // who stops all, as others may run it
  std::set<machine_index> alone_;          // others have booted, and end strays by a log that may be old
};

} // namespace

std::unique_ptr<observer> maintenance_kept() {
  return std::make_unique<maintenance_observer>();
}

} // namespace troupe::sim

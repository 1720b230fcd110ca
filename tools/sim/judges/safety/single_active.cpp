// I3 and I4: how often a service runs, and how often it may run as far as anybody can know. What a machine's system has
// started by itself is nobody's decision: it does not count, but must end soon where it is too much.
#include "actors/cluster/holdings.hpp"
#include "conf/timers.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

using machines = std::set<machine_index>;

std::string list_of(const machines& where) {
  std::string list;
  for (auto m : where) list += fmt::format(" n{}", m.value + 1);
  return list;
}

// The highest limit that any configuration gave: what runs within an earlier one may run on.
class limits {
public:
  void note(const config::cluster& c) {
    for (auto& r : c.resources) {
      auto& most = most_[r.name.text];
      most = std::max(most, most_instances(c, r.name.text));
    }
  }
  [[nodiscard]] std::size_t of(const std::string& slice) const {
    auto found = most_.find(slice);
    return found == most_.end() ? 1 : found->second;
  }

private:
  std::map<std::string, std::size_t> most_;
};

// A watchdog pauses with its machine's clock, and fires at most `lease-lasts` after the machine has resumed.
class stopped_clocks {
public:
  void see(const truth_event& event) {
    if (event.kind == truth_kind::paused && event.cause == truth_cause::clock_stops)
      fires_by_[event.machine] = instant::max();
    if (event.kind == truth_kind::resumed && fires_by_[event.machine] == instant::max())
      fires_by_[event.machine] = event.at + lease_lasts_;
    if (event.kind == truth_kind::power_off) fires_by_.erase(event.machine);
  }
  void note(const config::cluster& c) {
    lease_lasts_ = std::max(lease_lasts_, conf::timers_of(c).lease_lasts); // an armed device keeps its timeout
    for (auto& r : c.resources)
      if (r.accepts.contains(config::proof_kind::watchdog)) trusting_.insert(r.name.text);
  }
  [[nodiscard]] bool excuse(const std::string& slice, machine_index m, instant now) const {
    return trusting_.contains(slice) && fires_by_.contains(m) && now < fires_by_.at(m);
  }

private:
  std::map<machine_index, instant> fires_by_;
  duration lease_lasts_{};
  std::set<std::string> trusting_;
};

// What says that it touches nothing but the shared disks does no harm on a machine that has lost its key.
class keyless {
public:
  void see(const truth_event& event) {
    if (event.kind == truth_kind::shut_out) without_.insert(event.machine);
    if (event.kind == truth_kind::let_in) without_.erase(event.machine);
  }
  void note(const config::cluster& c) {
    for (auto& r : c.resources)
      if (r.accepts.contains(config::proof_kind::storage)) resting_.insert(r.name.text);
  }
  [[nodiscard]] std::size_t count(const std::string& slice, const machines& where) const {
    if (!resting_.contains(slice)) return where.size();
    return static_cast<std::size_t>(std::ranges::count_if(where, [&](auto m) { return !without_.contains(m); }));
  }

private:
  machines without_;
  std::set<std::string> resting_;
};

// Counts the instances in one role: started, or promoted.
class single_active_observer final : public log_observer {
public:
  explicit single_active_observer(bool promoted)
    : promoted_(promoted) {}

  void see(const truth_event& event) override {
    clocks_.see(event);
    keys_.see(event);
    if (event.kind == truth_kind::service_stopped || (promoted_ && event.kind == truth_kind::demoted))
      active_[event.slice].erase(event.machine), failed_stops_.erase({event.slice, event.machine});
    if (event.kind != (promoted_ ? truth_kind::promoted : truth_kind::service_started) ||
        event.cause == truth_cause::system_start)
      return;
    if (configuration() && is_address(*configuration(), event.slice)) return; // see judges/addresses
    active_[event.slice].insert(event.machine);
    count_case();
    judge(event.at, event);
  }
  void operation(const operation_event& op) override {
    const bool stays = op.action == "stop" && op.status.value_or(0) != 0 && active_[op.slice].contains(op.machine);
    if (stays && assumed_off_.contains({op.slice, op.machine})) failed_stops_.insert({op.slice, op.machine});
  }
  void each_second(instant at) override {
    for (auto& [slice, start] : std::exchange(excused_, {})) judge(at, start);
  }

private:
  void judge(instant at, const truth_event& start) {
    auto& slice = start.slice;
    auto& where = active_[slice];
    auto most = promoted_ ? most_promoted_[slice] : limits_.of(slice);
    if (keys_.count(slice, where) <= most) return;
    auto counted = where;
    std::erase_if(counted, [&](auto m) { return assumed_off_.contains({slice, m}) || clocks_.excuse(slice, m, at); });
    std::erase_if(counted, [&](auto m) { return failed_stops_.contains({slice, m}); });
    if (keys_.count(slice, counted) <= most) return void(excused_.try_emplace(slice, start));
    report(at, "I3",
           promoted_ ? fmt::format("{} is promoted on{} and may be on {}", slice, list_of(where), most)
                     : fmt::format("{} runs on{} and may run on {}", slice, list_of(where), most));
  }

  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (auto* proof = std::get_if<command::fence_proof>(&what.what);
        proof && proof->kind == config::proof_kind::assumed && configuration()->fencing == config::fencing_policy::off)
      for (auto& r : configuration()->resources) assumed_off_.insert({r.name.text, machine_of(proof->target)});
    if (auto* r = std::get_if<command::report>(&what.what))
      for (auto& item : r->items)
        if (auto* p = std::get_if<command::probed>(&item)) assumed_off_.erase({p->resource.text, machine_of(r->node)});
    if (configured_since() != at) return;
    limits_.note(*configuration());
    clocks_.note(*configuration());
    keys_.note(*configuration());
    for (auto& r : configuration()->resources) {
      auto& most = most_promoted_[r.name.text];
      most = std::max(most, most_promoted(*configuration(), r.name.text));
    }
  }

  bool promoted_;
  stopped_clocks clocks_;
  keyless keys_;
  // With fencing = "off", until the node is back, has stopped the resource and has probed it. That stop can fail.
  std::set<std::pair<std::string, machine_index>> assumed_off_, failed_stops_;
  limits limits_;
  std::map<std::string, std::size_t> most_promoted_; // in any configuration so far
  std::map<std::string, machines> active_;
  std::map<std::string, truth_event> excused_; // starts beyond the limit, judged again until the excuse ends
};

class found_twice_observer final : public weather_observer {
public:
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::service_stopped) {
      active_[event.slice].erase(event.machine);
      known_.erase({event.slice, event.machine});
    }
    if (event.kind != truth_kind::service_started) return;
    active_[event.slice].insert(event.machine);
    if (event.cause == truth_cause::system_start)
      by_system_.insert({event.slice, event.machine});
    else
      by_system_.erase({event.slice, event.machine});
  }
  void operation(const operation_event& op) override {
    if (op.action == "stop" && known_.erase({op.slice, op.machine}) != 0 &&
        active_[op.slice].size() > limits_.of(op.slice))
      count_case();
  }

private:
  using place = std::pair<std::string, machine_index>;
  static constexpr duration at_once = std::chrono::seconds{6};

  // What comes after it on that node is stopped first, and what comes after that: something is under way there.
  bool makes_way(const place& here, const cluster::state& s) const {
    auto is_open_there = [&](auto& h) { return h.second.value.open && machine_of(h.first.node) == here.second; };
    if (std::ranges::none_of(s.all<cluster::holder_key>(), is_open_there)) return false;
    const auto* its = group_of(*configuration(), here.first);
    if (its && !its->numbered && its->members.back().text != here.first) return true;
    auto group = cluster::group_of(s, resource_name{here.first});
    return std::ranges::any_of(configuration()->orders, [&](auto& o) { return o.first == here.first || o.first == group; });
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (configured_since() == at) limits_.note(*configuration());
    if (auto* r = std::get_if<command::report>(&what.what))
      for (auto& item : r->items)
        if (auto* p = std::get_if<command::probed>(&item); p && p->found != command::finding::not_held)
          if (place here{p->resource.text, machine_of(r->node)}; by_system_.contains(here))
            known_.try_emplace(here, at);
    for (auto& [here, since] : known_)
      if (is_pinned(after, here.first) || makes_way(here, after)) since = at;
    std::erase_if(known_, [&](auto& k) {
      auto& [here, since] = k;
      if (since + at_once >= at) return false;
      bool calm = outside().network_calm(at, at_once) && outside().disks_calm(at, at_once) &&
                  outside().others_well(std::nullopt, at, at_once) && outside().agents_calm(here.first, at, at_once);
      for (auto& [key, h] : after.all<cluster::holder_key>()) // what comes after it there is stopped first
        calm = calm && (machine_of(key.node) != here.second || outside().agents_calm(key.resource.text, at, at_once));
      if (calm && active_[here.first].size() > limits_.of(here.first))
        report(at, "I3",
               fmt::format("{} runs on{}: the system has started it on n{}, and nothing ends it", here.first,
                           list_of(active_[here.first]), here.second.value + 1));
      return true;
    });
  }

  limits limits_;
  std::map<std::string, machines> active_;
  std::set<place> by_system_;
  std::map<place, instant> known_; // to the cluster, and not yet being stopped
};

// A claim: a machine that was declared lost may still run this, for all anybody knows.
class fence_first_observer final : public log_observer {
public:
  void operation(const operation_event& op) override {
    if (op.action == "migrate_to" && op.began())
      migrating_.insert({op.slice, op.machine});
    else if (op.action != "monitor")
      migrating_.erase({op.slice, op.machine});
  }
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_stopped && migrating_.erase({event.slice, event.machine}) > 0)
      departed_ = {event.slice, event.at};
    keys_.see(event);
    if (event.kind == truth_kind::power_off) release(event.machine);
    if (event.kind == truth_kind::service_stopped) active_[event.slice].erase(event.machine);
    if (event.kind != truth_kind::service_started || event.cause == truth_cause::system_start) return;
    if (configuration() && is_address(*configuration(), event.slice)) return; // its lease replaces fencing
    active_[event.slice].insert(event.machine);
    // A migration lands at the moment it leaves its source. That is the same instance, not a new start.
    if (std::exchange(departed_, {}) == std::pair{event.slice, event.at}) return;
    auto where = active_[event.slice];
    auto& claims = claimed_[event.slice];
    if (claims.empty()) return;
    where.insert(claims.begin(), claims.end());
    if (keys_.count(event.slice, where) <= limits_.of(event.slice)) return;
    report(event.at, "I4",
           fmt::format("{} starts on n{} while it may still run on{}, declared lost and not off", event.slice,
                       event.machine.value + 1, list_of(claims)));
  }

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (configured_since() == at) {
      limits_.note(*configuration());
      keys_.note(*configuration());
    }
    if (auto* lost = std::get_if<command::node_lost>(&what.what)) {
      auto* m = after.find(cluster::member_key{lost->node});
      if (!m || !std::holds_alternative<cluster::lost>(m->value.here)) return; // the brake
      auto where = machine_of(lost->node);
      for (auto& [slice, on] : active_)
        if (on.contains(where) && claimed_[slice].insert(where).second) count_case();
    }
    // Its watchdog has ended what takes its word, or it has stopped that itself: I3 sees whether it has.
    // With fencing = "off" the node is only assumed to be off.
    if (auto* proof = std::get_if<command::fence_proof>(&what.what);
        proof != nullptr && (proof->kind == config::proof_kind::watchdog || proof->kind == config::proof_kind::assumed))
      for (auto& r : configuration()->resources)
        if (r.accepts.contains(proof->kind)) claimed_[r.name.text].erase(machine_of(proof->target));
    // It came back: what it has looked for and reported is known again.
    if (auto* r = std::get_if<command::report>(&what.what))
      for (auto& item : r->items)
        if (auto* p = std::get_if<command::probed>(&item)) claimed_[p->resource.text].erase(machine_of(r->node));
  }
  void release(machine_index m) {
    for (auto& [slice, claims] : claimed_) claims.erase(m);
  }

  limits limits_;
  keyless keys_;
  std::map<std::string, machines> active_, claimed_;
  std::set<std::pair<std::string, machine_index>> migrating_;
  std::pair<std::string, instant> departed_;
};

} // namespace

std::unique_ptr<observer> single_active() {
  return std::make_unique<single_active_observer>(false);
}
std::unique_ptr<observer> found_twice() {
  return std::make_unique<found_twice_observer>();
}
std::unique_ptr<observer> single_promoted() {
  return std::make_unique<single_active_observer>(true);
}
std::unique_ptr<observer> fence_first() {
  return std::make_unique<fence_first_observer>();
}

} // namespace troupe::sim

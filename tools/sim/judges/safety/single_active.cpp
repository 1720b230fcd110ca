// I3 and I4: how often a service runs, and how often it may run as far as anybody can know. What a machine's system has
// started by itself is nobody's decision: it does not count, but must end soon where it is too much.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/weather.hpp"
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

// Who takes a watchdog's word for a death takes it of machines, too, that stood still with their clock, and with it.
class stopped_clocks {
public:
  void see(const truth_event& event) {
    if (event.kind == truth_kind::paused && event.detail == "with its clock") stood_still_.insert(event.machine);
    if (event.kind == truth_kind::power_off) stood_still_.erase(event.machine);
  }
  void note(const config::cluster& c) {
    for (auto& r : c.resources)
      if (r.accepts.contains(config::proof_kind::watchdog)) trusting_.insert(r.name.text);
  }
  [[nodiscard]] bool excuse(const std::string& slice, const machines& where) const {
    return trusting_.contains(slice) &&
           std::ranges::any_of(where, [&](machine_index m) { return stood_still_.contains(m); });
  }

private:
  machines stood_still_; // on this boot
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

class single_active_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    clocks_.see(event);
    keys_.see(event);
    if (event.kind == truth_kind::service_stopped) active_[event.slice].erase(event.machine);
    if (event.kind != truth_kind::service_started) return;
    if (event.detail == system_started) return;
    auto& where = active_[event.slice];
    where.insert(event.machine);
    if (keys_.count(event.slice, where) <= limits_.of(event.slice) || clocks_.excuse(event.slice, where)) return;
    report(event.at, "I3",
           fmt::format("{} runs on{} and may run on {}", event.slice, list_of(where), limits_.of(event.slice)));
  }

private:
  void fact(instant, const command::command&, const cluster::state&) override {
    limits_.note(*configuration());
    clocks_.note(*configuration());
    keys_.note(*configuration());
  }

  stopped_clocks clocks_;
  keyless keys_;
  limits limits_;
  std::map<std::string, machines> active_;
};

class found_twice_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override { weather_.struck(at, f); }
  void see(const truth_event& event) override {
    weather_.see(event);
    if (event.kind == truth_kind::service_stopped) {
      active_[event.slice].erase(event.machine);
      known_.erase({event.slice, event.machine});
    }
    if (event.kind != truth_kind::service_started) return;
    active_[event.slice].insert(event.machine);
    if (event.detail == system_started)
      by_system_.insert({event.slice, event.machine});
    else
      by_system_.erase({event.slice, event.machine});
  }
  void operation(const operation_event& op) override {
    if (op.action == "stop") known_.erase({op.slice, op.machine});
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
    limits_.note(*configuration());
    if (auto* r = std::get_if<command::report>(&what.what))
      for (auto& item : r->items)
        if (auto* p = std::get_if<command::probed>(&item); p && p->found != command::finding::not_held)
          if (place here{p->resource.text, machine_of(r->node)}; by_system_.contains(here))
            known_.try_emplace(here, at);
    if (!after.all<cluster::directive_key>().empty()) known_.clear();
    for (auto& [here, since] : known_)
      if (makes_way(here, after)) since = at;
    std::erase_if(known_, [&](auto& k) {
      auto& [here, since] = k;
      if (since + at_once >= at) return false;
      bool calm = weather_.network_calm(at, at_once) && weather_.disks_calm(at, at_once) &&
                  weather_.others_well(std::nullopt, at, at_once) && weather_.agents_calm(here.first, at, at_once);
      for (auto& [key, h] : after.all<cluster::holder_key>()) // what comes after it there is stopped first
        calm = calm && (machine_of(key.node) != here.second || weather_.agents_calm(key.resource.text, at, at_once));
      if (calm && active_[here.first].size() > limits_.of(here.first))
        report(at, "I3",
               fmt::format("{} runs on{}: the system has started it on n{}, and nothing ends it", here.first,
                           list_of(active_[here.first]), here.second.value + 1));
      return true;
    });
  }

  weather weather_;
  limits limits_;
  std::map<std::string, machines> active_;
  std::set<place> by_system_;
  std::map<place, instant> known_; // to the cluster, and not yet being stopped
};

class single_promoted_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    clocks_.see(event);
    keys_.see(event);
    auto& where = promoted_[event.slice];
    if (event.kind == truth_kind::service_stopped || event.kind == truth_kind::demoted) where.erase(event.machine);
    if (event.kind != truth_kind::promoted) return;
    where.insert(event.machine);
    if (keys_.count(event.slice, where) <= most_[event.slice] || clocks_.excuse(event.slice, where)) return;
    report(event.at, "I3",
           fmt::format("{} is promoted on{} and may be on {}", event.slice, list_of(where), most_[event.slice]));
  }

private:
  // As with instances: what was promoted within an earlier configuration's limit may go on.
  void fact(instant, const command::command&, const cluster::state&) override {
    clocks_.note(*configuration());
    keys_.note(*configuration());
    for (auto& r : configuration()->resources) {
      auto& most = most_[r.name.text];
      most = std::max(most, most_promoted(*configuration(), r.name.text));
    }
  }

  stopped_clocks clocks_;
  keyless keys_;
  std::map<std::string, std::size_t> most_;
  std::map<std::string, machines> promoted_;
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
    if (event.kind != truth_kind::service_started || event.detail == system_started) return;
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
  void fact(instant, const command::command& what, const cluster::state& after) override {
    limits_.note(*configuration());
    keys_.note(*configuration());
    if (auto* lost = std::get_if<command::node_lost>(&what.what)) {
      auto* m = after.find(cluster::member_key{lost->node});
      if (!m || !std::holds_alternative<cluster::lost>(m->value.here)) return; // the brake
      auto where = machine_of(lost->node);
      for (auto& [slice, on] : active_)
        if (on.contains(where)) claimed_[slice].insert(where);
    }
    // Its watchdog has ended what takes its word, or it has stopped that itself: I3 sees whether it has.
    if (auto* proof = std::get_if<command::fence_proof>(&what.what);
        proof != nullptr && proof->kind == config::proof_kind::watchdog)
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
  return std::make_unique<single_active_observer>();
}
std::unique_ptr<observer> found_twice() {
  return std::make_unique<found_twice_observer>();
}
std::unique_ptr<observer> single_promoted() {
  return std::make_unique<single_promoted_observer>();
}
std::unique_ptr<observer> fence_first() {
  return std::make_unique<fence_first_observer>();
}

} // namespace troupe::sim

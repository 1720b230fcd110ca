// I14 as well: who was told that something is about to be done to another instance is told when it is done. An agent
// that has prepared itself for a change waits for that word.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration well_and_told = std::chrono::seconds{20};
constexpr duration told_of_gone_within = std::chrono::seconds{45}; // after its machine: that has to be proved
constexpr duration told_within = std::chrono::seconds{8};          // after the last act on any of the instances

class told_after_observer final : public weather_observer {
public:
  void operation(const operation_event& op) override {
    auto& r = rounds_[op.slice];
    bool listens = up_.contains({op.slice, op.machine}); // its node may not have said yet that it is gone
    if (op.notice.starts_with("pre-") && !op.began() && listens) r.told[op.notice.substr(4)].insert(op.machine);
    if (!op.notice.empty()) hears(op);
    if (op.notice == "post-stop") told_of_stop_[{op.slice, op.machine}] = op.at;
    if (op.notice.starts_with("post-")) {
      if (r.owed.erase(op.notice.substr(5)) != 0 && judged(op.slice, op.at)) count_case();
      r.told.erase(op.notice.substr(5));
    }
    if (op.action == checks && op.status != 0 && op.status) r.last_act = op.at; // an action waits for its check
    if (!act_number(op)) return;
    r.last_act = op.at;
    r.under_way += op.began() ? 1 : r.under_way > 0 ? -1 : 0;
    if (!op.began() && op.status == 0) r.owed.insert(op.action);
    if (!op.began() && op.status != 0) r.told.clear(), r.owed.clear(); // it is retried, or undone
    if (!op.began() && op.action == "stop") // also of one that had died before: nobody is left there to be told
      for (auto& [action, told] : r.told) told.erase(op.machine);
    if (!op.began() && r.told[op.action].empty()) r.owed.erase(op.action); // who is told later is told of another one
  }

  void actors(instant at, machine_index, const std::vector<watching::actor_row>&) override {
    std::erase_if(gone_, [&](auto& g) {
      auto& [slice, when] = g;
      if (round_from_before(slice, when)) held_up_[slice] = at;
      if (std::max(when, held_up_[slice]) + told_of_gone_within > at) return false;
      for (auto& [where, since] : up_)
        if (where.first == slice && since < when && told_of_stop_[where] < when && judged(slice, at) &&
            configured_since() < when && outside().agents_calm(slice, at, at - when))
          report(at, "I14",
                 fmt::format("n{} was not told that another {} went with its machine at {}", where.second.value + 1,
                             slice, show_time(when)));
      return true;
    });
    for (auto& [slice, r] : rounds_) {
      if (r.owed.empty() || r.under_way > 0 || r.last_act + told_within > at) continue;
      for (auto& action : std::exchange(r.owed, {}))
        for (auto& who : std::exchange(r.told[action], {}))
          if (up_.contains({slice, who}) && judged(slice, at))
            report(at, "I14",
                   fmt::format("n{} was told that another {} is about to {}, and not that it has", who.value + 1, slice,
                               action));
    }
  }

private:
  struct round {
    std::map<std::string, std::set<machine_index>> told; // by action
    std::set<std::string> owed;                          // actions that are done
    instant last_act{};
    int under_way = 0;
  };

  void hears(const operation_event& op) {
    if (op.began())
      hearing_[{op.slice, op.machine}] = op.at;
    else
      hearing_.erase({op.slice, op.machine});
  }
  // One round after the other, and an agent that hangs in a notice has its whole timeout.
  [[nodiscard]] bool round_from_before(const std::string& slice, instant when) const {
    return std::ranges::any_of(hearing_, [&](auto& h) { return h.first.first == slice && h.second < when; });
  }

  [[nodiscard]] bool judged(const std::string& slice, instant at) const {
    return !failed_.contains(slice) && all_well(at, well_and_told) && outside().agents_calm(slice, at, well_and_told) &&
           configured_since() + well_and_told <= at;
  }
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::service_started) up_.try_emplace({event.slice, event.machine}, event.at);
    if (event.kind == truth_kind::service_stopped && event.cause == truth_cause::power_off &&
        healthy_.contains({event.slice, event.machine}))
      gone_[event.slice] = event.at;
    if (event.kind == truth_kind::service_stopped) {
      up_.erase({event.slice, event.machine});
      for (auto& [action, told] : rounds_[event.slice].told) told.erase(event.machine);
    }
    if (event.kind != truth_kind::daemon_down && event.kind != truth_kind::power_off) return;
    rounds_.clear();
    std::erase_if(hearing_, [&](auto& h) { return h.first.second == event.machine; });
  }
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (auto* begun = std::get_if<command::notice_begun>(&what.what)) // none waits for who is lost just then
      for (auto& n : configuration()->nodes)
        if (!cluster::acting_session(after, n.name)) told_of_stop_[{begun->resource.text, machine_of(n.name)}] = at;
    note_healthy(after);
    failed_.clear();
    for (auto& r : configuration()->resources)
      if (r.clone && r.clone->notify && is_pinned(after, r.name.text)) failed_.insert(r.name.text);
    for (auto& [key, f] : after.all<cluster::failure_key>()) failed_.insert(key.resource.text);
    for (auto& [key, h] : after.all<cluster::holder_key>()) // its agent said 0, and something of it is still there
      if (h.value.open ? h.value.open->action == config::action::stop : cluster::needs_death(h.value))
        failed_.insert(key.resource.text);
  }

  // As the cluster knows: of what it does not know nobody can tell.
  void note_healthy(const cluster::state& s) {
    healthy_.clear();
    for (auto& r : configuration()->resources) {
      if (!r.clone || !r.clone->notify) continue;
      cluster::for_each_holder_of(s, r.name, [&](const cluster::holder_key& key, const cluster::holder& h) {
        auto* up = std::get_if<cluster::running>(&h.now);
        if (up && up->healthy && !h.open) healthy_.insert({r.name.text, machine_of(key.node)});
      });
    }
  }

  using instance = std::pair<std::string, machine_index>;
  std::map<std::string, round> rounds_;
  std::map<instance, instant> up_, told_of_stop_; // since when; when last
  std::map<instance, instant> hearing_;           // a notice, since when
  std::map<std::string, instant> held_up_;        // by a round from before, until when
  std::set<instance> healthy_;                    // instances of who asked for notices
  std::map<std::string, instant> gone_;           // with their machine
  std::set<std::string> failed_;                  // or pinned: a round waits for their actions
};

} // namespace

std::unique_ptr<observer> told_after() {
  return std::make_unique<told_after_observer>();
}

} // namespace troupe::sim

// I7 as well: who can hear the others again reads soon what he has missed. A message that was lost, and that nobody
// asks for again, or a stream that stays stuck, shows here long before it costs anything.
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <deque>
#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration well_and_reading = std::chrono::seconds{20}; // machines and disks
constexpr duration heard_again = std::chrono::seconds{2};       // links: less than TCP waits before it tries again
constexpr duration read_within = std::chrono::seconds{2};

class following_observer final : public weather_observer {
public:
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader)
      leads_since_[line.machine] = line.at;
    else if (line.signal.kind == env::log_kind::leader_known || line.signal.kind == env::log_kind::leader_unknown)
      leads_since_.erase(line.machine);
  }

  void actors(instant at, machine_index who, const std::vector<watching::actor_row>&) override {
    auto due = furthest_of_the_well(at);
    if (!members_.contains(who) || due == log_index{} || !can_read(who, at)) return;
    count_case();
    if (came_to_[who] >= due) return;
    report(at, "I7",
           fmt::format("n{} has come to {} of the log, and others to {} for {}, though he and they have been well",
                       who.value + 1, came_to_[who].value, due.value, show(read_within)));
  }

private:
  struct mark {
    instant at;
    log_index index;
  };

  // One of the others may be away, even the one that he had asked. Only a leader tells him that he has missed
  // something.
  [[nodiscard]] bool can_read(machine_index who, instant at) const {
    auto troubled = outside().troubled(at, well_and_reading);
    bool led = std::ranges::any_of(leads_since_, [&](auto& l) { return l.second + read_within <= at; });
    return led && outside().network_calm(at, heard_again) && outside().disks_calm(at, well_and_reading) &&
           (troubled.empty() || (troubled.size() == 1 && troubled.front() != who));
  }

  // As of read_within ago. That something is chosen may have been known to one alone, who has died since.
  [[nodiscard]] log_index furthest_of_the_well(instant at) {
    auto troubled = outside().troubled(at, well_and_reading);
    log_index furthest;
    for (auto& [who, index] : came_to_)
      if (std::ranges::find(troubled, who) == troubled.end()) furthest = std::max(furthest, index);
    reach_.push_back({at, furthest});
    while (reach_.size() > 1 && reach_[1].at + read_within <= at) reach_.pop_front();
    return reach_.front().at + read_within <= at ? std::min(furthest, reach_.front().index) : log_index{};
  }

  void reached(machine_index who, log_index index) override { came_to_[who] = index; }
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up) came_to_[event.machine] = {};
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::paused) leads_since_.erase(event.machine);
  }
  void fact(instant, const command::command&, const cluster::state& after) override {
    members_.clear();
    for (auto& [key, m] : after.all<cluster::member_key>())
      if (std::holds_alternative<cluster::joined>(m.value.here)) members_.insert(machine_of(key.node));
  }

  std::deque<mark> reach_; // how far the well had come when; of the last read_within
  std::map<machine_index, instant> leads_since_;
  std::map<machine_index, log_index> came_to_;
  std::set<machine_index> members_;
};

} // namespace

std::unique_ptr<observer> following() {
  return std::make_unique<following_observer>();
}

} // namespace troupe::sim

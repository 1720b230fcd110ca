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
  void actors(instant at, machine_index who, const std::vector<watching::actor_row>&) override {
    while (!marks_.empty() && marks_.front().at + read_within <= at) {
      due_ = marks_.front().index;
      marks_.pop_front();
    }
    if (!members_.contains(who) || came_to_[who] >= due_ || !can_read(who, at)) return;
    report(at, "I7",
           fmt::format("n{} has come to {} of the log, and others to {} for {}, though he and they have been well",
                       who.value + 1, came_to_[who].value, due_.value, show(read_within)));
  }

private:
  struct mark {
    instant at;
    log_index index;
  };

  // One of the others may be away, even the one that he had asked; but not the only voter, for he asks no others.
  [[nodiscard]] bool can_read(machine_index who, instant at) const {
    auto troubled = outside().troubled(at, well_and_reading);
    return outside().network_calm(at, heard_again) && outside().disks_calm(at, well_and_reading) &&
           (troubled.empty() || (troubled.size() == 1 && troubled.front() != who && only_voter_ != troubled.front()));
  }

  void reached(machine_index who, log_index index) override { came_to_[who] = index; }
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up) came_to_[event.machine] = {};
  }
  void fact(instant at, const command::command&, const cluster::state& after) override {
    marks_.push_back({at, newest()});
    auto& voters = after.constitution().voters;
    only_voter_ = voters.size() == 1 ? std::optional(machine_of(voters.front().node)) : std::nullopt;
    members_.clear();
    for (auto& [key, m] : after.all<cluster::member_key>())
      if (std::holds_alternative<cluster::joined>(m.value.here)) members_.insert(machine_of(key.node));
  }

  std::deque<mark> marks_; // what was first applied when; of the last read_within
  log_index due_;
  std::optional<machine_index> only_voter_;
  std::map<machine_index, log_index> came_to_;
  std::set<machine_index> members_;
};

} // namespace

std::unique_ptr<observer> following() {
  return std::make_unique<following_observer>();
}

} // namespace troupe::sim

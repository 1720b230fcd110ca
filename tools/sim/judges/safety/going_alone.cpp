// Who goes on alone. Agreement fails only where the other side gets to decide something, too; these two object as soon
// as it could.
//
// I1: no two sides ever hold a vote by themselves at once. When half of the voters has elected itself, none of the
// others may be left who could do the same: who has joined since his machine booted, and still has his journal.
//
// I4: who was not the last never starts alone. A daemon that has met no other one since its machine booted starts
// nothing, unless the newest log of all has it as the only voter.
#include "tools/sim/judges/availability/lost_majority.hpp"
#include "tools/sim/judges/judges.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

class one_side_observer final : public observer {
public:
  void struck(instant at, const fault& f) override { journals_.struck(at, f); }
  void logged(const log_line& line) override { journals_.logged(line); }
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up) booted_after_.try_emplace(event.machine, newest_);
    if (event.kind != truth_kind::power_off) return;
    booted_after_.erase(event.machine);
    standing_.erase(event.machine);
  }

  void applied(instant at, machine_index who, const node::applied_command& what) override {
    if (what.what != nullptr && what.refused == refusal::none) {
      const auto* join = std::get_if<command::node_joined>(&what.what->what);
      if (join != nullptr && machine_of(join->node) == who && what.index > booted_after_[who]) standing_.insert(who);
      const auto* half = std::get_if<command::voters_elected>(&what.what->what);
      if (half != nullptr && what.index > newest_ && what.what->from.why == reason::node_silent) judge(at, *half);
    }
    newest_ = std::max(newest_, what.index);
    journals_.applied(at, who, what);
  }

private:
  void judge(instant at, const command::voters_elected& half) {
    count_case();
    for (const auto& v : journals_.voters_left())
      if (std::ranges::count(half.voters, v) == 0 && standing_.contains(machine_of(v.node)))
        report(
            at, "I1",
            fmt::format("half of the voters goes on alone, and {} of the other half has never been off", v.node.text));
  }

  lost_majority journals_;
  log_index newest_;
  std::map<machine_index, log_index> booted_after_; // joins up to there are those of earlier boots
  std::set<machine_index> standing_;                // have read their own join
};

class last_one_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off && only_voter_ != event.machine) must_wait_.insert(event.machine);
    if (event.kind == truth_kind::daemon_down) up_.erase(event.machine);
    if (event.kind == truth_kind::daemon_up) up_.insert(event.machine);
    if (event.kind == truth_kind::daemon_up && up_.size() > 1)
      for (auto m : up_) must_wait_.erase(m);
    if (event.kind == truth_kind::daemon_up && must_wait_.contains(event.machine)) count_case();
  }

  void operation(const operation_event& op) override {
    if (op.began() && op.action == "start" && must_wait_.contains(op.machine))
      report(op.at, "I4", fmt::format("{} starts {} alone, and was not the last", name_of(op.machine).text, op.slice));
  }

private:
  void fact(instant, const command::command&, const cluster::state& after) override {
    const auto& voters = after.constitution().voters;
    if (!std::exchange(formed_, true)) must_wait_.clear();
    only_voter_ = voters.size() == 1 ? std::optional(machine_of(voters.front().node)) : std::nullopt;
  }

  bool formed_ = false;
  std::optional<machine_index> only_voter_;
  std::set<machine_index> up_;
  std::set<machine_index> must_wait_; // until they meet another daemon
};

} // namespace

std::unique_ptr<observer> one_side_goes_on() {
  return std::make_unique<one_side_observer>();
}

std::unique_ptr<observer> only_the_last_starts() {
  return std::make_unique<last_one_observer>();
}

} // namespace troupe::sim

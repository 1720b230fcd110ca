// I1: a command is committed only after a majority of the voters has written it. So no request is faster than their
// disks, and a leader commits nothing while half of them has been off since its election.
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace written_judge {

using namespace std::chrono_literals;

class written_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) off_since_[name_of(event.machine)] = event.at;
    if (event.kind == truth_kind::daemon_up) off_since_.erase(name_of(event.machine));
    if (event.kind == truth_kind::daemon_down) leads_since_.erase(event.machine);
  }

  void logged(const log_line& line) override {
    using enum env::log_kind;
    if (line.signal.kind == became_leader) leads_since_[line.machine] = line.at;
    if (line.signal.kind == leader_known || line.signal.kind == leader_unknown) leads_since_.erase(line.machine);
  }

  void told(instant at, const told_outcome& t) override {
    if (t.answer.refused != refusal::none || t.asked_at <= elected_at_) return;
    const auto slow =
        std::ranges::count_if(voters_, [&](const voter& v) { return !could_write(v.node, t.asked_at, at); });
    if (slow > 0) count_case();
    if (2 * slow > std::ssize(voters_))
      report(
          at, "I1",
          fmt::format("a request is committed after {}, before a majority can have written it", show(at - t.asked_at)));
  }

private:
  void fact(instant at, const command::command&, const cluster::state& after) override {
    if (leads_since_.size() == 1 && !voters_.empty())
      judge_leader(at, leads_since_.begin()->first, leads_since_.begin()->second);
    if (voters_ == after.constitution().voters) return;
    voters_ = after.constitution().voters;
    elected_at_ = at;
  }

  void judge_leader(instant at, machine_index leader, instant since) {
    auto was_off = [&](const voter& v) { return off_since_.contains(v.node) && off_since_.at(v.node) < since; };
    if (elected_at_ < since && 2 * std::ranges::count_if(voters_, was_off) >= std::ssize(voters_))
      report(at, "I1",
             name_of(leader).text + " commits a command, although half of the voters has been off since its election");
  }

  [[nodiscard]] bool could_write(const node_name& node, instant from, instant to) const {
    return std::ranges::none_of(world_.health().periods(), [&](const auto& p) {
      if (p.from >= from || p.until <= to) return false;
      if (const auto* slow = std::get_if<faults::disk_slow>(&p.what)) return slow->node == node && to - from < slow->by;
      const auto* hung = std::get_if<faults::disk_hangs>(&p.what);
      return hung != nullptr && hung->node == node;
    });
  }

  std::vector<voter> voters_;
  instant elected_at_{};
  std::map<node_name, instant> off_since_;
  std::map<machine_index, instant> leads_since_;
};

} // namespace written_judge

std::unique_ptr<observer> majority_has_written(const situation& w) {
  return std::make_unique<written_judge::written_observer>(w);
}

} // namespace troupe::sim

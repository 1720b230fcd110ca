// I9: a short disk freeze, a freeze of all disks, and one failed link among three or more voters are tolerated. No node
// is declared lost, and no node stops its resources for lack of quorum.
//
// The judge applies during such a fault and shortly after it, unless a machine, a disk or a link has recently had
// another fault.
#include "conf/stall_limit.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/judges/weather.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace {

class tolerated_stall_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    weather_.begins(s);
    machines_ = s.machines;
    healed_ = s.faults_for;
  }
  void struck(instant at, const fault& f) override {
    const auto* cut = std::get_if<faults::partition>(&f.what);
    const bool one_link = cut != nullptr && cut->from.size() == 1 && cut->to.size() == 1;
    if (!one_link && !std::holds_alternative<faults::disk_hangs>(f.what)) return weather_.struck(at, f);
    const auto from = at.time_since_epoch();
    stalls_.push_back({from, f.lasts == duration{} ? healed_ - from : f.lasts, f.what});
  }
  void see(const truth_event& event) override {
    weather_.see(event);
    if (event.kind == truth_kind::daemon_down) without_journal_.erase(event.machine);
    if (event.kind == truth_kind::daemon_down) shutting_down_.erase(event.machine);
  }
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::disk_failed) without_journal_.insert(line.machine);
    if (line.signal.kind == env::log_kind::leave_failed) shutting_down_.insert(line.machine);
  }
  void each_second(instant at) override {
    if (tolerated_at(at) != nullptr) count_case();
  }
  void operation(const operation_event& op) override {
    // A node that is told to shut down stops its resources itself if the log is blocked.
    if (!op.scope.starts_with("alone-") || shutting_down_.contains(op.machine)) return;
    const auto* stall = tolerated_at(op.at);
    if (stall == nullptr) unsettled_until_ = op.at + after_effects; // the node's other stops follow this one
    if (stall == nullptr || !op.began() || op.action != "stop") return;
    // A watchdog's lease cannot be renewed while the log is blocked.
    if (uses_watchdog_ && std::holds_alternative<faults::disk_hangs>(stall->what)) return;
    report(op.at, "I9", fmt::format("n{} stops {} during a tolerated fault", op.machine.value + 1, op.slice));
  }

private:
  static constexpr duration after_effects = std::chrono::seconds{30};
  static constexpr duration catching_up = std::chrono::seconds{5}; // stalls that are closer together add up

  [[nodiscard]] bool is_tolerated(const fault& f) const {
    const auto overlapping = std::ranges::count_if(stalls_, [&](const fault& other) {
      return other.at <= f.at + f.lasts + catching_up && f.at <= other.at + other.lasts + catching_up;
    });
    if (std::holds_alternative<faults::partition>(f.what)) return overlapping == 1 && voters_.size() >= 3;
    if (overlapping == 1 && f.lasts < conf::tolerated_freeze) return true;
    return std::ranges::all_of(machines_, [&](const node_name& node) {
      return std::ranges::any_of(stalls_, [&](const fault& other) {
        return other.what == fault_kind{faults::disk_hangs{node}} && other.at == f.at &&
               f.lasts < other.lasts + conf::tolerated_freeze;
      });
    });
  }

  // The latest stall, if all recent ones must be tolerated.
  [[nodiscard]] const fault* tolerated_at(instant at) const {
    const fault* latest = nullptr;
    for (const auto& f : stalls_) {
      if (instant{f.at + f.lasts} + after_effects < at) continue;
      if (!is_tolerated(f)) return nullptr;
      latest = &f;
    }
    if (latest == nullptr || voters_.empty() || instant{latest->at} < unsettled_until_ || !without_journal_.empty())
      return nullptr;
    const auto span = at - instant{std::max(latest->at - after_effects, catching_up)}; // the first boot is no fault
    const bool calm =
        weather_.network_calm(at, span) && weather_.disks_calm(at, span) && weather_.others_well({}, at, span);
    return calm ? latest : nullptr;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (configured_since() == at)
      uses_watchdog_ = uses_watchdog_ || std::ranges::any_of(configuration()->resources, [](const auto& r) {
                         return r.accepts.contains(config::proof_kind::watchdog);
                       });
    const auto* lost = std::get_if<command::node_lost>(&what.what);
    if (lost != nullptr && !what.from.by.user && tolerated_at(at) != nullptr)
      report(at, "I9", fmt::format("{} is declared lost during a tolerated fault", lost->node.text));
    if (voters_ == after.constitution().voters) return;
    voters_ = after.constitution().voters;
    unsettled_until_ = std::max(unsettled_until_, at + catching_up);
  }

  weather weather_; // without the stalls
  std::vector<fault> stalls_;
  nodes machines_;
  duration healed_{};
  instant unsettled_until_{};
  std::set<machine_index> without_journal_, shutting_down_;
  std::vector<voter> voters_;
  bool uses_watchdog_ = false;
};

} // namespace

std::unique_ptr<observer> stalls_tolerated() {
  return std::make_unique<tolerated_stall_observer>();
}

} // namespace troupe::sim

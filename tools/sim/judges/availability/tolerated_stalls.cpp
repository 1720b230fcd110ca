// I9: a short disk freeze, a freeze of all disks, and one failed link among three or more voters are tolerated. No node
// is declared lost, and no node stops its resources for lack of quorum.
//
// The judge applies to plans that contain only such faults, for as long as all daemons run.
#include "conf/stall_limit.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace {

class tolerated_stall_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    known_ = s;
    applies_ = std::ranges::all_of(s.plan, [&](const fault& f) { return is_tolerated(f, s); });
  }

  void struck(instant /*at*/, const fault& f) override {
    if (std::holds_alternative<faults::heal>(f.what)) return;
    if (applies_ && std::ranges::count(known_.plan, f) == 0) { // injected by a drill: judged as if it were planned
      known_.plan.push_back(f);
      applies_ = is_tolerated(f, known_);
    }
    begun_ = true;
    link_failed_ = link_failed_ || std::holds_alternative<faults::partition>(f.what);
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::power_off) applies_ = false;
  }

  void operation(const operation_event& op) override {
    if (!judges() || !op.began() || op.action != "stop" || !op.scope.starts_with("alone-")) return;
    if (uses_watchdog_ && !link_failed_) return; // a watchdog's lease cannot be renewed while the log is blocked
    report(op.at, "I9", fmt::format("n{} stops {} during a tolerated fault", op.machine.value + 1, op.slice));
  }

private:
  static bool is_tolerated(const fault& f, const scenario& s) {
    if (std::holds_alternative<faults::heal>(f.what)) return true;
    if (f.lasts == duration{}) return false;
    const auto overlapping = std::ranges::count_if(s.plan, [&](const fault& other) {
      return !std::holds_alternative<faults::heal>(other.what) && other.at <= f.at + f.lasts &&
             f.at <= other.at + other.lasts;
    });
    if (const auto* cut = std::get_if<faults::partition>(&f.what))
      return overlapping == 1 && cut->from.size() == 1 && cut->to.size() == 1;
    if (!std::holds_alternative<faults::disk_hangs>(f.what)) return false;
    if (overlapping == 1 && f.lasts < conf::tolerated_freeze) return true;
    return std::ranges::all_of(s.machines, [&](const node_name& node) {
      return std::ranges::any_of(s.plan, [&](const fault& other) {
        return other.what == fault_kind{faults::disk_hangs{node}} && other.at == f.at &&
               f.lasts < other.lasts + conf::tolerated_freeze;
      });
    });
  }

  [[nodiscard]] bool judges() const { return applies_ && begun_ && (!link_failed_ || voters_ >= 3); }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto voters = after.constitution().voters.size();
    voters_ = begun_ ? std::min(voters_, voters) : voters;
    if (!applies_) return;
    uses_watchdog_ = uses_watchdog_ || std::ranges::any_of(after.config().value.resources, [](const auto& r) {
                       return r.accepts.contains(config::proof_kind::watchdog);
                     });
    const auto* lost = std::get_if<command::node_lost>(&what.what);
    if (lost != nullptr && judges() && !what.from.by.user)
      report(at, "I9", fmt::format("{} is declared lost during a tolerated fault", lost->node.text));
  }

  scenario known_;
  bool applies_ = false;
  bool begun_ = false;
  bool link_failed_ = false;
  bool uses_watchdog_ = false;
  std::size_t voters_ = 0; // the fewest since the first fault
};

} // namespace

std::unique_ptr<observer> stalls_tolerated() {
  return std::make_unique<tolerated_stall_observer>();
}

} // namespace troupe::sim

// I9: fencing never leaves more than half of the voters without power at once, so never both of two.
//
// A machine counts from the moment when a fence device takes its power until it gets power again. A machine that was
// already off does not count. Neither does one whose device reported a failure and acted later: the cluster cannot know
// when such an `off` lands.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/power_grid.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace troupe::sim {

namespace majority_judge {

class majority_observer final : public log_observer {
public:
  void struck(instant at, const fault& f) override {
    if (const auto* late = std::get_if<faults::fence_late>(&f.what))
      late_.push_back({late->target, at + late->by, f.lasts == duration{} ? instant::max() : at + f.lasts + late->by});
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_on) fenced_.erase(name_of(event.machine).text);
    if (event.kind != truth_kind::power_off || event.detail != by_fencing || lands_late(event)) return;
    fenced_.insert(name_of(event.machine).text);
    auto off = std::ranges::count_if(voters_, [&](const voter& v) { return fenced_.contains(v.node.text); });
    if (fenced_.size() > 1 && 2 * off > std::ssize(voters_))
      report(event.at, "I9",
             fmt::format("the cluster has powered off its own majority: {} ({} of {} voters)", fmt::join(fenced_, ", "),
                         off, voters_.size()));
  }

private:
  struct late_device {
    nodes targets;
    instant from, to; // when its calls land
  };

  void fact(instant, const command::command&, const cluster::state& after) override {
    if (voters_ != after.constitution().voters) voters_ = after.constitution().voters;
  }

  [[nodiscard]] bool lands_late(const truth_event& off) const {
    return std::ranges::any_of(late_, [&](const late_device& d) {
      return d.from <= off.at && off.at <= d.to &&
             (d.targets.empty() || std::ranges::count(d.targets, name_of(off.machine)) != 0);
    });
  }

  std::vector<voter> voters_;
  std::set<std::string> fenced_;
  std::vector<late_device> late_;
};

} // namespace majority_judge

std::unique_ptr<observer> keeps_majority() {
  return std::make_unique<majority_judge::majority_observer>();
}

} // namespace troupe::sim

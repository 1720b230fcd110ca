// I9: fencing never leaves more than half of the voters without power at once, so never both of two.
//
// A machine counts from the moment when a fence device takes its power until it gets power again. A machine that was
// already off does not count. Neither does one whose device reported a failure and acted later: the cluster cannot know
// when such an `off` lands.
//
// A fenced node that has not returned within boot-grace must not block all further fencing. The next node may then be
// rebooted, or powered off at an operator's request.
#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/power_grid.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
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
    if (event.kind != truth_kind::power_off || event.cause != truth_cause::fencing || lands_late(event)) return;
    auto target = name_of(event.machine);
    bool allowed =
        fenced_.empty() || (boot_grace_is_over(event.at) && (requested_.contains(target) || reboots(target)));
    fenced_[target.text] = event.at;
    auto off = std::ranges::count_if(voters_, [&](const voter& v) { return fenced_.contains(v.node.text); });
    if (std::ranges::count(voters_, target, &voter::node) != 0) count_case();
    if (allowed || 2 * off <= std::ssize(voters_)) return;
    std::string names;
    for (const auto& [name, since] : fenced_) names += (names.empty() ? "" : ", ") + name;
    report(
        event.at, "I9",
        fmt::format("the cluster has powered off its own majority: {} ({} of {} voters)", names, off, voters_.size()));
  }

private:
  struct late_device {
    nodes targets;
    instant from, to; // when its calls land
  };

  void fact(instant, const command::command& what, const cluster::state& after) override {
    if (voters_ != after.constitution().voters) voters_ = after.constitution().voters;
    const auto* attempt = std::get_if<command::fence_attempt>(&what.what);
    if (attempt == nullptr) return;
    requested_.erase(attempt->target);
    if (cluster::fencing_ordered(after, attempt->target) != nullptr) requested_.insert(attempt->target);
  }

  [[nodiscard]] bool boot_grace_is_over(instant now) const {
    return std::ranges::all_of(fenced_, [&](const auto& f) { return f.second + configuration()->boot_grace <= now; });
  }

  [[nodiscard]] bool reboots(const node_name& target) const {
    return std::ranges::all_of(configuration()->devices,
                               [&](const auto& d) { return d.reboot || !config::switches_power_of(d, target); });
  }

  [[nodiscard]] bool lands_late(const truth_event& off) const {
    return std::ranges::any_of(late_, [&](const late_device& d) {
      return d.from <= off.at && off.at <= d.to &&
             (d.targets.empty() || std::ranges::count(d.targets, name_of(off.machine)) != 0);
    });
  }

  std::vector<voter> voters_;
  std::map<std::string, instant> fenced_; // without power since
  std::set<node_name> requested_;         // their latest fence attempt is for an operator
  std::vector<late_device> late_;
};

} // namespace majority_judge

std::unique_ptr<observer> keeps_majority() {
  return std::make_unique<majority_judge::majority_observer>();
}

} // namespace troupe::sim

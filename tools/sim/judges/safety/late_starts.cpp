// I3: what a machine's system starts after the node's first look is looked for soon. What the look finds is judged like
// all that a system has started (single_active.cpp).
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

class late_starts_observer final : public weather_observer {
public:
  void happened(const truth_event& event) override {
    if (event.kind == truth_kind::started_unseen) unseen_[{event.machine, event.slice}] = event.at;
    if (event.kind == truth_kind::power_off)
      std::erase_if(looking_, [&](auto& l) { return l.first.first == event.machine; });
  }
  void operation(const operation_event& op) override {
    if (auto late = unseen_.extract({op.machine, op.slice}); late && was_calm(op.slice, op.at, op.at - late.mapped()))
      count_case();
    if (op.action != "monitor") return;
    if (op.began())
      looking_[{op.machine, op.slice}] = op.at;
    else
      looking_.erase({op.machine, op.slice});
  }

private:
  using place = std::pair<machine_index, std::string>;
  static constexpr duration soon = std::chrono::seconds{45};
  static constexpr duration slow_look = std::chrono::seconds{1}; // others wait behind it

  void fact(instant at, const command::command&, const cluster::state& after) override {
    std::erase_if(unseen_, [&](auto& each) {
      auto& [here, since] = each;
      if (is_excused(here, at, after)) return true;
      if (at < since + soon) return false;
      if (was_calm(here.second, at, at - since))
        report(at, "I3",
               fmt::format("the system of n{} has started {}, and nobody looks for it there", here.first.value + 1,
                           here.second));
      return true;
    });
  }

  [[nodiscard]] bool was_calm(const std::string& slice, instant at, duration span) const {
    return outside().network_calm(at, span) && outside().disks_calm(at, span) &&
           outside().others_well(std::nullopt, at, span) && outside().agents_calm(slice, at, span);
  }
  // It is to be started there anyway, or configured no more; or agents keep the node from looking.
  [[nodiscard]] bool is_excused(const place& here, instant at, const cluster::state& s) const {
    resource_name r{here.second};
    auto node = name_of(here.first);
    const auto* assigned = s.find(cluster::assignment_key{r});
    bool comes = assigned != nullptr && std::ranges::count(assigned->value.places, node, &command::placement::node) > 0;
    bool busy = std::ranges::any_of(looking_,
                                    [&](auto& l) { return l.first.first == here.first && l.second + slow_look < at; });
    const auto* n = config::find_node(s.config().value, node);
    if (n == nullptr || config::unassigned_on(s.config().value, *n).contains(r)) return true;
    return comes || busy || cluster::standing_of(s, r) == nullptr;
  }

  std::map<place, instant> unseen_, looking_; // since
};

} // namespace

std::unique_ptr<observer> late_starts() {
  return std::make_unique<late_starts_observer>();
}

} // namespace troupe::sim

// I9 as well: however many machines fall silent at once, no more are given up than the brake lets [K8], unless the
// configuration or an operator says so. Told by the losses in the log and the time that stands there. Guests are
// counted apart, and not at all when their machine runs nowhere.
#include "actors/cluster/guests.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <map>
#include <set>
#include <vector>

namespace troupe::sim {

namespace {

constexpr duration reading_is_told_within = std::chrono::minutes{1};

class brake_observer final : public log_observer {
public:
  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) on_since_.erase(event.machine);
    if (event.kind == truth_kind::power_on) on_since_[event.machine] = event.at;
  }

private:
  [[nodiscard]] bool can_have_been_read_as_off(const node_name& node, instant at) const {
    auto on = on_since_.find(machine_of(node));
    return on == on_since_.end() || at < on->second + reading_is_told_within;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    auto* lost = std::get_if<command::node_lost>(&what.what);
    auto* m = lost ? after.find(cluster::member_key{lost->node}) : nullptr;
    if (!m || !std::holds_alternative<cluster::lost>(m->value.here)) return;
    auto& c = *configuration();
    if (config::is_witness(c, lost->node) || cluster::machine_is_off(after, lost->node)) return; // nothing was there
    std::erase_if(losses_, [&](auto& l) { return l.second + 10 * c.tolerate < after.now(); });
    std::set<node_name> others;
    for (auto& [node, when] : losses_)
      if (node != lost->node && cluster::is_guest(after, node) == cluster::is_guest(after, lost->node))
        others.insert(node);
    losses_.emplace_back(lost->node, after.now());
    auto most = std::max<std::size_t>(2, c.nodes.size() / 4);
    bool known_dead =
        what.from.by.user || (what.from.why == reason::result && can_have_been_read_as_off(lost->node, at));
    if (others.size() < most || known_dead || c.mass_loss == config::mass_loss_policy::fence) return;
    report(at, "I9",
           fmt::format("{} is given up, and {} others were within {}: that many are more likely a fault of the network",
                       lost->node.text, others.size(), show(10 * c.tolerate)));
  }

  std::vector<std::pair<node_name, stamp>> losses_;
  std::map<machine_index, instant> on_since_;
};

} // namespace

std::unique_ptr<observer> loss_brake() {
  return std::make_unique<brake_observer>();
}

} // namespace troupe::sim

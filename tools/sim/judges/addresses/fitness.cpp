// I8: an address leaves a node whose track or carrier has failed, if a fit node exists. If the condition fails
// everywhere, the address stays where it is once all nodes have noticed that, unless the track is required.
//
// Only addresses without constraints are judged, because other resources may have a say in their place.
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/requests/catalog.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace fitness_judge {

using namespace std::chrono_literals;

constexpr duration move_takes = 2s; // from the last report

class fitness_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::service_stopped) return;
    const auto stayed = stays_since_.extract(event.slice);
    const auto node = name_of(event.machine);
    // A move after a loss of carrier is over before the next second.
    if (is_address(world_, event.slice) && may_be_unfit(world_, *world_.log().resource(event.slice), node))
      count_case();
    if (!stayed || event.at < stayed.mapped() + move_takes || !is_address(world_, event.slice) ||
        !must_stay(*world_.log().resource(event.slice), node))
      return;
    report(event.at, "I8",
           fmt::format("the address {} leaves {}, although no node is fit for it", event.slice, node.text));
  }

  void each_second(instant at) override {
    auto left_before = std::exchange(must_leave_, {});
    auto stayed_before = std::exchange(stays_since_, {});
    for (const auto& r : world_.config().resources) {
      const auto& name = r.name.text;
      if (!config::is_address(r) || world_.instances(name).size() != 1) continue;
      const auto& node = world_.instances(name).begin()->first;
      if (must_stay(r, node)) {
        count_case();
        stays_since_.insert(*stayed_before.try_emplace(name, at).first);
      }
      if (!is_free_to_move(r, node) || !may_be_unfit(world_, r, node)) continue;
      const auto* unfitness = noticed_unfitness(world_, r, node);
      const bool is_forbidden = unfitness != nullptr && breaks_required_track(r, *unfitness, node, at);
      if (!is_forbidden && hosts_for(world_, {name}).empty()) continue;
      count_case();
      if (unfitness == nullptr) continue;
      auto& clock = must_leave_.insert(*left_before.try_emplace(name, at).first).first->second;
      if (!is_in_progress(world_, name) && clock.count(world_))
        report(
            at, "I8",
            fmt::format("the address {} is on the unfit node {} {}; {}", name, node.text, clock.text(),
                        is_forbidden ? "its track is required" : hosts_for(world_, {name}).front().text + " is fit"));
    }
  }

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    auto is_health = [](const command::attribute_item& item) { return item.name == health_attribute; };
    const auto* set = std::get_if<command::attributes>(&what.what);
    const bool is_request = what.from.by.user && (set == nullptr || std::ranges::any_of(set->items, is_health));
    if (is_request || std::holds_alternative<command::node_joined>(what.what) ||
        !world_.log().all<cluster::directive_key>().empty())
      disturbed_at_ = at;
  }

  [[nodiscard]] bool is_free_to_move(const config::resource& r, const node_name& holder) const {
    const auto& name = r.name.text;
    auto has_failed = [&](const auto& f) { return f.first.resource == r.name; };
    return world_.relations(name).waits_for.size() == 1 && world_.quorum().contains(holder) &&
           world_.log().all<cluster::directive_key>().empty() && !is_blocked(world_, name) &&
           is_wanted(world_, {name}) && world_.health().agent_ok(name, holder, world_.now()) &&
           std::ranges::none_of(world_.log().all<cluster::failure_key>(), has_failed);
  }

  [[nodiscard]] bool must_stay(const config::resource& r, const node_name& holder) const {
    const auto* unfitness = noticed_unfitness(world_, r, holder);
    if (unfitness == nullptr || !affects_all_machines(r, *unfitness) ||
        breaks_required_track(r, *unfitness, holder, instant::max()) || !is_free_to_move(r, holder))
      return false;
    // Any other fault may have made one node worse than the others.
    const auto since = unfitness->from - 1s;
    auto is_another = [&](const world_health::fault_period& p) { return &p != unfitness && p.until > since; };
    auto is_well = [&](const config::node& n) { return world_.health().machine_ok(n.name, since); };
    return disturbed_at_ < since && std::ranges::none_of(world_.health().periods(), is_another) &&
           std::ranges::all_of(world_.config().nodes, is_well);
  }

  std::map<std::string, outage_clock> must_leave_;
  std::map<std::string, instant> stays_since_;
  instant disturbed_at_{};
};

} // namespace fitness_judge

std::unique_ptr<observer> addresses_follow_tracks(const situation& w) {
  return std::make_unique<fitness_judge::fitness_observer>(w);
}

} // namespace troupe::sim

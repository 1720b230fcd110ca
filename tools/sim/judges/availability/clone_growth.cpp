// I8: a further instance of a healthy clone that depends on nothing starts at once, whatever its dependents are doing
// on other nodes.
#include "tools/sim/judges/rules.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace growth_judge {

using namespace std::chrono_literals;

class growth_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    const auto before = std::exchange(due_since_, {});
    if (!world_.log().all<cluster::directive_key>().empty() || !world_.log().all<cluster::inventory_key>().empty())
      return;
    for (const auto& r : world_.config().resources) {
      const auto* assigned = r.clone ? world_.log().find(cluster::assignment_key{r.name}) : nullptr;
      if (assigned == nullptr || !is_independent(r)) continue;
      for (const auto& place : assigned->places) {
        if (!is_due(r.name.text, place.node)) continue;
        const std::pair key{r.name.text, place.node};
        const auto since = due_since_[key] = before.contains(key) ? before.at(key) : at;
        if (at == since + patience)
          report(at, "I8",
                 fmt::format("{} does not start on {}, although it depends on nothing", r.name.text, place.node.text),
                 {symptom::stays_down, r.name.text, place.node, since});
      }
    }
  }

private:
  static constexpr duration patience = 12s;

  // A correct cluster starts the instance before each_second() sees that it is due.
  void fact(instant, const command::command& what, const cluster::state&) override {
    const auto* act = std::get_if<command::act>(&what.what);
    if (act == nullptr || act->action != config::action::start) return;
    const auto& r = *world_.log().resource(act->at.resource.text);
    if (r.clone && is_independent(r) && !world_.instances(r.name.text).empty() &&
        world_.log().all<cluster::directive_key>().empty())
      count_case();
  }

  [[nodiscard]] bool is_independent(const config::resource& r) const {
    const auto& c = world_.config();
    const auto& name = r.name.text;
    auto binds = [&](const config::order& o) {
      return o.then == name ||
             (o.first == name && (o.kind == config::order_kind::serial || is_clone(c, members_of(c, o.then).front())));
    };
    return r.managed && !r.promotable && !r.clone->notify && !r.clone->ordered && !r.clone->max && r.uses.empty() &&
           std::ranges::none_of(c.orders, binds) &&
           std::ranges::none_of(c.colocations, [&](const auto& k) { return k.what == name || k.with == name; });
  }

  [[nodiscard]] bool is_due(const std::string& name, const node_name& node) const {
    if (world_.find(name, node) != nullptr || world_.instances(name).empty() || !is_requested(world_, {name}))
      return false;
    const auto& log = world_.log();
    auto is_unsettled = [&](const auto& h) {
      const auto* believed = std::get_if<cluster::running>(&h.second.value.now);
      return h.first.resource.text == name &&
             (h.first.node == node || h.second.value.open || believed == nullptr || !believed->healthy);
    };
    auto is_well = [&](const config::node& n) {
      return world_.quorum().contains(n.name) && log.find(cluster::failure_key{resource_name{name}, n.name}) == nullptr;
    };
    return std::ranges::none_of(log.all<cluster::holder_key>(), is_unsettled) &&
           std::ranges::all_of(world_.config().nodes, is_well) && outdated_on(world_, *log.resource(name)).empty() &&
           std::ranges::count(hosts_for(world_, {name}), node) > 0;
  }

  std::map<std::pair<std::string, node_name>, instant> due_since_;
};

} // namespace growth_judge

std::unique_ptr<observer> clones_grow_at_once(const situation& w) {
  return std::make_unique<growth_judge::growth_observer>(w);
}

} // namespace troupe::sim

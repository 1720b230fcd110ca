// What nodes are and have beside their names: remote and guest nodes, capacity, health.
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/pacemaker/import/draft.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace troupe::pacemaker::import_cib {

void drafter::placement() {
  auto& c = out_.cluster;
  if (in_.settings.strategy == sched::placement::balanced) c.placement = config::placement_policy::balanced;
  if (in_.settings.strategy == sched::placement::minimal) c.placement = config::placement_policy::packed;

  auto option = [&](cib::text name) {
    return cib::evaluate_one(from_.options, name, at(in_.now)).value_or(cib::text{});
  };
  auto is = [&](cib::text strategy) { return cib::same_text(option("node-health-strategy"), strategy); };
  auto worth = [&](cib::text name, score otherwise = {}) { return cib::to_score(option(name)).value_or(otherwise); };
  if (is("migrate-on-red")) c.health.emplace();
  if (is("only-green")) c.health = config::health_scores{.yellow = score::minus_infinity()};
  if (is("progressive") || is("custom"))
    c.health = config::health_scores{worth("node-health-red", score::minus_infinity()), worth("node-health-yellow"),
                                     worth("node-health-green"), is("custom") ? score{} : worth("node-health-base")};
}

// Here what is written counts; there only under a strategy.
config::amounts drafter::amounts(const cib::nv_sets& said, cib::text whose) {
  config::amounts out;
  for (const auto& [kind, amount] : cib::evaluate(said, at(in_.now))) {
    auto number =
        std::clamp<std::int64_t>(cib::to_number(amount).value_or(0), 0, std::numeric_limits<std::int32_t>::max());
    if (in_.settings.strategy == sched::placement::standard)
      remark("utilization", fmt::format("{}: utilization: no placement-strategy uses it; left out", whose));
    else if (out.size() == config::max_amounts || !out.emplace(usable_name(kind), number).second)
      differs("utilization",
              fmt::format("{}: utilization {}: too many kinds, or a duplicate name; left out", whose, kind));
  }
  return out;
}

void drafter::light_node(const sched::node& n, config::node& to) {
  to.light = true;
  to.restricted = true;
  to.always_fence = n.kind != sched::node_kind::guest && in_.settings.fencing; // as Pacemaker treats a remote node
  remark("remote node",
         fmt::format("node {}: converted to a light node; run `trouped` instead of pacemaker-remoted", n.name));
}

// A light node finds the cluster by itself.
void drafter::connection(const cib::resource& from) {
  met_.emplace(from.id);
  left_out_.emplace(from.id);
  if (known(from.id).target == sched::role::stopped)
    remark("standby",
           fmt::format("node {0}: its connection is stopped; run `troupe standby {0}` for the same effect", from.id));
}

void drafter::guests() {
  auto& c = out_.cluster;
  for (const auto& n : in_.nodes) {
    auto ours = std::ranges::find(c.nodes, node_name{usable_name(n.name)}, &config::node::name);
    if (n.kind != sched::node_kind::guest || ours == c.nodes.end() || !ours->light) continue;
    const auto& machine = in_.resources[n.container].name;
    auto name = name_of_.find(machine);
    ours->runs_in = resource_name{name == name_of_.end() ? machine : name->second};
    auto why = config::unfit_machine(c, *ours);
    if (why.empty()) continue;
    differs("guest node", fmt::format("node {}: {}; converted to a light node without fencing", n.name, why));
    ours->runs_in = {};
  }
}

} // namespace troupe::pacemaker::import_cib

// I9: a node loses its power only for a cause on the machines: a fault of the node, a link or an agent, or a request.
// needless_fencing.cpp takes the log's word for a failed stop. This judge does not.
// I4: a node with a power proof has really lost its power.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/power_grid.hpp"
#include "tools/sim/requests/catalog.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace fencing_cause_judge {

using namespace std::chrono_literals;

constexpr duration lands_within = 40s; // from a cause to the `off` of a slow device
constexpr duration brief_host_fault = 15s;

class cause_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void answered(instant at, const exchange& done) override {
    if (const auto* request = std::get_if<console::fence>(&done.call.what)) cause_at_[request->target] = at;
  }

  void operation(const operation_event& op) override {
    if (op.status.value_or(0) == 0 || op.action != "stop") return;
    const auto is_of_it = [&](const auto& h) { return h.first.resource.text == op.slice; }; // it may have been removed
    if (world_.log().resource(op.slice) != nullptr ||
        std::ranges::any_of(world_.log().all<cluster::holder_key>(), is_of_it))
      stop_failed_.insert(name_of(op.machine));
  }

  void each_second(instant at) override {
    for (const auto& n : world_.config().nodes)
      if (has_cause(n.name)) cause_at_[n.name] = at;
  }

  void see(const truth_event& event) override {
    const auto node = name_of(event.machine);
    if (event.kind == truth_kind::power_on) stop_failed_.erase(node);
    if (event.kind == truth_kind::power_off) off_at_[node] = event.at;
    if (event.kind != truth_kind::fence_landed) return;
    count_case();
    if (has_cause(node) || stop_failed_.contains(node) || event.at < cause_at_[node] + lands_within) return;
    report(event.at, "I9", node.text + " is fenced, although it is healthy and no agent has failed a stop there");
    cause_at_[node] = event.at;
  }

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what))
      boots_.try_emplace({join->node, newest()}, at);
    if (const auto* proof = std::get_if<command::fence_proof>(&what.what)) judge_proof(at, *proof);
    const auto* attempt = std::get_if<command::fence_attempt>(&what.what);
    if (attempt != nullptr && (has_cause(attempt->target) || at < cause_at_[attempt->target] + lands_within))
      cause_at_[attempt->target] = at;
  }

  void judge_proof(instant at, const command::fence_proof& proof) {
    const auto joined = boots_.find({proof.target, proof.boot});
    if (proof.kind != config::proof_kind::power || joined == boots_.end() || !world_.health().has_power(proof.target))
      return;
    if (off_at_.contains(proof.target) && off_at_[proof.target] + lands_within > joined->second) return; // a late join
    report(at, "I4", proof.target.text + " counts as powered off, and has never lost its power");
  }

  [[nodiscard]] bool has_cause(const node_name& node) const {
    const auto& health = world_.health();
    const auto since = world_.now() - 1s;
    auto is_here = [&](const auto& kind) { return includes(kind.on, node); };
    auto demands_it = [&](const auto& h) {
      if (h.first.node != node) return false;
      const auto* stop = std::get_if<cluster::stop_failed>(&h.second.value.now);
      if (stop == nullptr) return h.first.boot != world_.log().find(cluster::member_key{node})->boot;
      return stop->instead == config::consequence::fence || health.had<faults::agent_missing>({}, is_here) ||
             health.had<faults::agent_stuck>({}, is_here);
    };
    auto lasts = [&](const world_health::fault_period& p) {
      const auto* host = std::get_if<faults::launch_fails>(&p.what);
      return host != nullptr && is_here(*host) && p.until > since && p.from + brief_host_fault < since;
    };
    return !health.machine_ok(node, since) ||
           world_.log().directive(command::directive_kind::fence, node.text) != nullptr ||
           std::ranges::any_of(world_.config().nodes,
                               [&](const auto& n) { return !health.link_ok(node, n.name, since); }) ||
           std::ranges::any_of(world_.log().all<cluster::holder_key>(), demands_it) ||
           std::ranges::any_of(health.periods(), lasts);
  }

  std::map<node_name, instant> cause_at_, off_at_;
  std::map<std::pair<node_name, log_index>, instant> boots_; // when each joined
  std::set<node_name> stop_failed_;                          // in this boot
};

} // namespace fencing_cause_judge

std::unique_ptr<observer> fencing_has_a_cause(const situation& w) {
  return std::make_unique<fencing_cause_judge::cause_observer>(w);
}

} // namespace troupe::sim

// I17: admitted operations cost neither quorum nor the last working copy of a service, also in pairs.
//
// The assurance outlasts what operations must cope with: the reboot of a reserved node, a brief restart of a daemon,
// and starts that fail on other nodes.
#include "messages/operations/text.hpp"
#include "tools/sim/judges/user/assurance_judge.hpp"
#include "tools/sim/judges/user/feasibility.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim {

namespace costs_judge {

constexpr duration brief_restart = std::chrono::seconds{1};

bool fails_starts(const fault_kind& what) {
  const auto* agent = std::get_if<faults::agent_fails>(&what);
  return agent != nullptr && agent->action == "start" && agent->status == 1;
}

// The operator has accepted the consequences.
bool may_cost_anything(const operations::request& what) {
  const auto* update = std::get_if<operations::rolling_update>(&what);
  const auto* restart = std::get_if<operations::restart>(&what);
  return (update != nullptr && update->allow_outage) || (restart != nullptr && restart->allow_outage) ||
         std::holds_alternative<operations::revoke_ticket>(what);
}

class cost_observer final : public assurance_judge {
public:
  using assurance_judge::assurance_judge;

  void struck(instant at, const fault& f) override {
    const auto* reboot = std::get_if<faults::machine_shutdown>(&f.what);
    if (reboot != nullptr && is_being_updated(reboot->node)) return;
    if (std::holds_alternative<faults::daemon_restart>(f.what) && f.lasts <= brief_restart) return;
    fails_starts(f.what) ? exempt_without_way_back() : end(at);
  }

  void answered(instant at, const exchange& done) override {
    const auto& what = done.call.what;
    if (std::holds_alternative<console::leave>(what) || std::holds_alternative<console::fence>(what)) end(at);
  }

private:
  [[nodiscard]] bool is_hidden(const world_health::fault_period& p) const override {
    return !fails_starts(p.what) && assurance_judge::is_hidden(p);
  }

  // Restarts and reboots are what operations must cope with, so they gain no time.
  [[nodiscard]] bool has_slow_node() const override { return world_.quorum().has_degraded_node(); }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    assurance_judge::fact(at, what, after);
    if (what.from.by.user && !command::concerns_operation(what.what) && !is_harmless_request(what.what)) return end(at);
    for (const auto& [key, found] : after.all<cluster::operation_key>())
      if (found.value.admitted && admitted_.insert(key.id).second) admit(at, found.value.what);
  }

  void admit(instant at, const operations::request& what) {
    if (may_cost_anything(what)) return end(at);
    const auto said = operations::describe(what);
    begin({"I17", "the " + said.title + " was admitted", said.node, true});
    exempt_without_way_back();
    if (const auto* leaves = std::get_if<operations::leave>(&what))
      exempt([&](const service& s) {
        return world_.config().shutdown_lock || !could_do_without(world_, s, leaves->node);
      });
  }

  void exempt_without_way_back() {
    auto cannot_restart = [&](const std::string& resource) {
      const auto& running = world_.instances(resource);
      const auto policy = config::on_fail(*world_.log().resource(resource), config::action::start);
      const bool has_one_try = policy == config::consequence::stop || policy == config::consequence::block;
      return std::ranges::any_of(world_.config().nodes, [&](const config::node& n) {
        return (has_one_try || running.empty() || running.contains(n.name)) &&
               !world_.health().agent_ok(resource, n.name, world_.now());
      });
    };
    exempt([&](const service& s) { return std::ranges::any_of(world_.relations(s.resource).tied, cannot_restart); });
  }

  [[nodiscard]] bool is_being_updated(const node_name& node) const {
    return std::ranges::any_of(world_.log().all<cluster::operation_key>(), [&](const auto& r) {
      return std::holds_alternative<operations::rolling_update>(r.second.value.what) &&
             std::ranges::count(r.second.value.reserved.nodes, node) != 0;
    });
  }

  std::set<log_index> admitted_;
};

} // namespace costs_judge

std::unique_ptr<observer> operations_cost_nothing(const situation& w) {
  return std::make_unique<costs_judge::cost_observer>(w);
}

} // namespace troupe::sim

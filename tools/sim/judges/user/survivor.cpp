// I9: when the link of a calm pair is cut, a node that cannot serve leaves the first turn to its healthy peer.
//
// A node cannot serve if it is in standby, or if the interface of an address has no carrier. Its `off` must then not
// land before the shortest possible turn of its peer has ended.
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/address_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace survivor_judge {

using namespace std::chrono_literals;
using command::directive_kind;

constexpr duration calm_for = 20s, shortest_turn = 3s;

class survivor_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void struck(instant at, const fault& f) override {
    const auto& log = world_.log();
    if (!std::holds_alternative<faults::partition>(f.what) || log.empty() || log.voters().size() != 2) return;
    const auto& health = world_.health();
    const auto &a = log.voters()[0].node, &b = log.voters()[1].node;
    const auto is_other_fault = [&](const world_health::fault_period& p) {
      return p.until > at - calm_for && !std::holds_alternative<faults::agent_slow>(p.what) &&
             !(p.from == at && (std::holds_alternative<faults::partition>(p.what) ||
                                std::holds_alternative<faults::carrier_loss>(p.what)));
    };
    if (std::ranges::any_of(health.periods(), is_other_fault) || !health.machine_ok(a, at - calm_for) ||
        !health.machine_ok(b, at - calm_for) || has_special_resources())
      return;
    if (cannot_serve(a, at) == cannot_serve(b, at)) return;
    healthy_ = cannot_serve(a, at) ? b : a;
    cut_at_ = at;
    protected_until_ = at + log.config().tolerate * 3 / 4 + shortest_turn;
    count_case();
  }

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::power_off || event.cause != truth_cause::fencing || event.at >= protected_until_ ||
        name_of(event.machine) != healthy_)
      return;
    const auto is_later = [&](const world_health::fault_period& p) { return p.from > cut_at_; };
    if (std::ranges::none_of(world_.health().periods(), is_later))
      report(event.at, "I9", fmt::format("{} was fenced first, although its peer cannot serve", healthy_.text));
  }

private:
  // Such resources may stay on a node in standby, and such requests change who is first or what is wanted.
  [[nodiscard]] bool has_special_resources() const {
    return std::ranges::any_of(world_.config().resources,
                               [](const auto& r) { return !r.managed || r.target == config::role::stopped; }) ||
           std::ranges::any_of(world_.log().all<cluster::directive_key>(),
                               [](const auto& d) { return d.first.kind != directive_kind::standby; });
  }

  [[nodiscard]] bool cannot_serve(const node_name& node, instant now) const {
    if (world_.log().directive(directive_kind::standby, node.text) != nullptr) return true;
    const auto is_on = [&](const std::string& interface) {
      return std::ranges::any_of(world_.config().resources, [&](const config::resource& r) {
        if (!config::is_address(r) || world_.find(r.name.text, node) == nullptr) return false;
        const auto ip = config::virtual_ip_of(r);
        return ip && (ip->interface.empty() ? default_interface : ip->interface) == interface;
      });
    };
    return world_.health().had<faults::carrier_loss>(now, [&](const faults::carrier_loss& f) {
      return (f.machines.empty() || std::ranges::count(f.machines, node) > 0) && is_on(f.interface);
    });
  }

  node_name healthy_;
  instant cut_at_{}, protected_until_{};
};

} // namespace survivor_judge

std::unique_ptr<observer> survivor_can_serve(const situation& w) {
  return std::make_unique<survivor_judge::survivor_observer>(w);
}

} // namespace troupe::sim

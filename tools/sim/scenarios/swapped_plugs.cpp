#include "tools/sim/scenarios/swapped_plugs.hpp"

#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/scenarios/restores.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

namespace swapped_plug_detail {

using namespace std::chrono_literals;

constexpr instant tested_at{25s};
constexpr instant daemon_dies_at{75s};
constexpr duration daemon_stays_dead = 40s;

class swapped_plugs final : public drill {
public:
  explicit swapped_plugs(world_options& options)
    : machines_(options.plan.machines) {
    TROUPE_ASSERT(machines_.size() >= 3, "a third node runs the fence agent");
    std::ranges::sort(machines_);
    options.given = cluster_for_restores(machines_, options.drawn);
    options.given->devices.front().plugs = {{tested(), victim().text}, {victim(), tested().text}};
    options.given->stickiness = score{};
    options.given->locations.push_back({"db", victim(), score{100}});
    options.calm = true;
  }

  void start(world& w) override {
    auto& k = w.inside();
    w.people()->stay_away_until(daemon_dies_at + daemon_stays_dead);
    k.at(tested_at, k.world(), [this, &w] {
      w.people()->order(
          command::directive{.kind = command::directive_kind::fence, .subject = tested().text, .boot = tested_boot_});
    });
    k.at(daemon_dies_at, k.world(),
         [this, &w] { w.kill_daemon(w.inside().find(victim()), "killed", daemon_stays_dead); });
  }

  void applied(instant, machine_index, const node::applied_command& entry) override {
    if (entry.after != nullptr) tested_boot_ = std::max(tested_boot_, cluster::member_of(*entry.after, tested())->boot);
  }

private:
  [[nodiscard]] const node_name& tested() const { return machines_[1]; }
  [[nodiscard]] const node_name& victim() const { return machines_[2]; }

  std::vector<node_name> machines_;
  log_index tested_boot_;
};

} // namespace swapped_plug_detail

std::unique_ptr<drill> prepare_swapped_plugs(world_options& options) {
  if (!options.drawn.has("swapped-plugs")) return nullptr;
  return std::make_unique<swapped_plug_detail::swapped_plugs>(options);
}

invariant_registry invariants_for_swapped_plugs() {
  invariant_registry all;
  all.add("I3", "a service runs on no more machines than it may", single_active);
  all.add("I11", "nothing halts a replica or breaks an assertion", no_poison);
  return all;
}

} // namespace troupe::sim

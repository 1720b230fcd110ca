#include "tools/sim/machines/gateway_monitors.hpp"

#include "tools/sim/scenarios/dice.hpp"

#include <memory>

namespace troupe::sim {

namespace gateway_detail {

using namespace std::chrono_literals;

struct gateway {
  kernel& machines;
  std::function<void(machine_index, const command::attribute_item&)> note;
  random_source random;
  instant silent_until{};
};

void plan_outage(const std::shared_ptr<gateway>& g) {
  g->machines.after(time_between(g->random, 30s, 50s), g->machines.world(), [g] {
    g->silent_until = g->machines.now() + (g->random.below(2) == 0 ? 3s : 15s);
    plan_outage(g);
  });
}

void monitor(const std::shared_ptr<gateway>& g, machine_index m, duration after) {
  g->machines.after(after, g->machines.world(), [g, m] {
    const auto* value = g->machines.now() < g->silent_until ? "0" : "1000";
    if (g->machines.answers(m))
      g->note(m, {g->machines.hardware(m).name, command::lifetime::reboot, std::string(gateway_attribute), value});
    monitor(g, m, gateway_interval);
  });
}

} // namespace gateway_detail

void start_gateway_monitors(kernel& k, std::function<void(machine_index, const command::attribute_item&)> note) {
  using namespace gateway_detail;
  auto g = std::make_shared<gateway>(gateway{k, std::move(note), k.random_for("gateway")});
  plan_outage(g);
  for (std::uint32_t i = 0; i < k.machine_count(); ++i)
    monitor(g, machine_index{i}, 15s + time_between(g->random, 0s, gateway_interval));
}

} // namespace troupe::sim

#include "tools/sim/judges/judges.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::removed_device_test {

using namespace std::chrono_literals;

struct device_calls final : observer {
  void applied(instant at, machine_index, const node::applied_command& what) override {
    if (what.after != nullptr) log.follow(at, *what.after);
  }
  void operation(const operation_event& op) override {
    if (op.slice.starts_with(agents::device_slices)) open += op.began() ? 1 : -1;
  }
  log_view log;
  int open = 0;
};

TEST_CASE("a fence device can be removed during a call of its agent") {
  world_options options{.seed = 5, .calm = true};
  options.plan.machines = machine_names(3);
  device_calls calls;
  auto judge = no_poison();
  world w{std::move(options)};
  w.watch(calls);
  w.watch(*judge);
  w.run_until(instant{3s}); // the cluster has formed, and the nodes check their devices
  while (calls.open == 0 && w.inside().now() < instant{60s}) w.run_until(w.inside().now() + 10ms);
  REQUIRE(calls.open > 0);

  auto next = calls.log.config();
  next.devices.clear();
  next.fencing = config::fencing_policy::none;
  w.people()->order_at(machine_index{0}, command::config_set{calls.log.config_version(), next});
  w.run_until(w.inside().now() + 5s);
  CHECK(calls.log.config().devices.empty());
  CHECK(judge->found().empty());
}

} // namespace troupe::sim::removed_device_test

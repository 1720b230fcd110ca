// The automatic raise of the level in a whole simulated cluster. Its day lasts three minutes.
#include "actors/supervisor/upgrade/level_raiser.hpp"
#include "conf/check.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::level_raise_test {

using namespace std::chrono_literals;

constexpr auto short_day = 3min;
constexpr duration until_raise = short_day + supervisor::raise_calm_time;
constexpr duration margin = 90s; // to boot, form the cluster and look

// The world replaces the addresses and keys.
config::cluster three_nodes(bool held) {
  auto text = fmt::format("cluster = {{ name = 'upgraded', attributes = {{ hold-level = {} }} }}\n", held);
  text += "fence.power = { agent = 'fence_sim', targets = ['n1', 'n2', 'n3'] }\n";
  for (int i = 1; i <= 3; ++i)
    text += fmt::format("node.n{0} = {{ addresses = ['192.0.2.{0}:5410'], key = 'troupe-ed25519:{0:042}A=' }}\n", i);
  const auto checked = conf::check_text(text, conf::file_kind::cluster);
  REQUIRE_MESSAGE(checked.cluster, checked.found.text("cluster.toml"));
  return checked.cluster.value();
}

// It is founded at the previous level. In a calm world, no operator raises it.
class upgraded_cluster final : observer {
public:
  explicit upgraded_cluster(bool held = false)
    : world_(options(held)) {
    world_.watch(*this);
  }

  std::uint32_t level_at(duration time) {
    world_.run_until(instant{time});
    return level_;
  }

  void strike(fault_kind what, duration lasts) {
    world_.begin({world_.inside().now().time_since_epoch(), lasts, std::move(what)});
  }

private:
  static world_options options(bool held) {
    world_options o{.seed = 1,
                    .sizes = node::tuning{.raise_level_after = short_day},
                    .calm = true,
                    .drawn = draws(std::set<std::string>{"raise-level"}),
                    .given = three_nodes(held)};
    o.plan.machines = machine_names(3);
    o.plan.faults_for = longest_run;
    return o;
  }

  void applied(instant, machine_index, const node::applied_command& what) override {
    if (what.after != nullptr) level_ = std::max(level_, what.after->constitution().level);
  }

  world world_;
  std::uint32_t level_ = 0;
};

TEST_CASE("level raise: the cluster raises its level after the day, and not before") {
  upgraded_cluster c;
  CHECK(c.level_at(until_raise) == known_level - 1);
  CHECK(c.level_at(until_raise + margin) == known_level);
}

TEST_CASE("level raise: a held level stays") {
  upgraded_cluster c(true);
  CHECK(c.level_at(until_raise + 2 * margin) == known_level - 1);
}

TEST_CASE("level raise: it waits for an offline node, and then for the rest of the day") {
  upgraded_cluster c;
  constexpr auto outage = 5min;
  REQUIRE(c.level_at(2min) == known_level - 1);
  c.strike(faults::power_loss{node_name{"n3"}, true}, outage);
  CHECK(c.level_at(until_raise + outage - 30s) == known_level - 1);
  CHECK(c.level_at(until_raise + outage + margin) == known_level);
}

} // namespace troupe::sim::level_raise_test

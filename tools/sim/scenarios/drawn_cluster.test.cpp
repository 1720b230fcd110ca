// What seeds draw as clusters, and what their operators make of them.
#include "tools/sim/scenarios/drawn_cluster.hpp"

#include "conf/validate/validate.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::drawn_cluster_test {

using namespace std::chrono_literals;

TEST_CASE("two and four vote in some clusters of each size, and addresses go with ordinary clones") {
  std::map<std::size_t, std::set<std::size_t>> votes; // by nodes
  std::size_t with_clones = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    kernel k{{seed, machine_names(2 + seed % 4), 1ms, {}}};
    auto drawn = draw_cluster(identities(k), k.random_for("cluster"));
    draw_voters(drawn, {}, k.random_for("voters"));
    votes[drawn.nodes.size()].insert(config::voters(drawn).size());
    for (auto& c : drawn.colocations)
      with_clones += c.weight.must() && !c.with_role && is_clone(drawn, c.with) && !is_clone(drawn, c.what);
  }
  CHECK(votes == std::map<std::size_t, std::set<std::size_t>>{{2, {1, 2}}, {3, {2, 3}}, {4, {3, 4}}, {5, {4, 5}}});
  CHECK(with_clones > 10);
}

TEST_CASE("drawn clusters, and what operators make of them, are sound and differ") {
  std::set<std::size_t> resources, constraints, devices;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    kernel k{{seed, machine_names(1 + seed % 7), 1ms, {}}};
    auto random = k.random_for("cluster");
    auto drawn = draw_cluster(identities(k), random);
    for (int change = 0; change < 10; ++change) {
      for (auto& found : conf::validate(drawn))
        if (found.level == conf::severity::error) FAIL(fmt::format("seed {}: {}", seed, found.what));
      drawn = draw_change(std::move(drawn), random);
    }
    resources.insert(drawn.resources.size());
    constraints.insert(drawn.orders.size() + drawn.colocations.size() + drawn.locations.size());
    devices.insert(drawn.devices.size());
  }
  CHECK(resources.size() > 5);
  CHECK(constraints.size() > 10);
  CHECK(devices.size() > 3);
}

} // namespace troupe::sim::drawn_cluster_test

// Nodes that are asked to end in the middle of something.
#include "actors/cluster/holdings.hpp"
#include "actors/env/caf.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/observer.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::leaving_test {

using namespace std::chrono_literals;

constexpr machine_index n1{0};
const node_name n2{"n2"};

// What the cluster thinks of n2, whenever that changes.
class reputation final : public observer {
public:
  void applied(instant, machine_index who, const node::applied_command& what) override {
    auto* m = who == n1 && what.after ? cluster::member_of(*what.after, n2) : nullptr;
    if (!m) return;
    auto now = std::holds_alternative<cluster::lost>(m->here)   ? "lost"
               : std::holds_alternative<cluster::left>(m->here) ? "left"
               : cluster::is_present(*m)                        ? "present"
                                                                : "away";
    if (now != last) (said += said.empty() ? "" : ", ") += now;
    last = now;
  }
  std::string said;

private:
  std::string_view last;
};

// Three nodes without resources; n2 stands still until it is lost, and is asked to end so long after it has woken.
std::string lost_and_asked_to_end(duration after_waking) {
  world_options o;
  o.seed = 5;
  o.plan.machines = machine_names(3);
  o.plan.faults_for = 60s;
  o.plan.quiet_for = 10s;
  o.with_operators = false;
  world w{std::move(o)};
  reputation of_n2;
  w.watch(of_n2);
  auto& k = w.inside();
  auto drawn = draw_cluster(identities(k), k.random_for("cluster"));
  config::cluster formed;
  formed.name = drawn.name;
  formed.nodes = drawn.nodes;
  formed.tolerate = 2s;
  formed.fencing = config::fencing_policy::devices;
  k.at(instant{5s}, k.world(), [&] {
    auto form = [](caf::event_based_actor* self, const caf::actor& root, const config::cluster& c) {
      self->request(root, caf::infinite, node::init_cluster{c}).then([](const node::formed_cluster&) {});
    };
    auto root = w.daemon_of(n1)->root();
    root->home_system().spawn(form, root, formed);
  });
  w.run_until(instant{20s});
  w.begin({20s, 10s, faults::pause{n2}});
  w.run_until(instant{30s + after_waking});
  w.begin({30s + after_waking, 15s, faults::daemon_leaves{n2}});
  w.run_until(instant{60s});
  return of_n2.said;
}

TEST_CASE("a node that is asked to end while it joins anew leaves in order") {
  for (auto after = 0ms; after < 60ms; after += 1ms) {
    CAPTURE(after.count());
    CHECK(lost_and_asked_to_end(after) == "away, present, lost, present, left, present");
  }
}

} // namespace troupe::sim::leaving_test

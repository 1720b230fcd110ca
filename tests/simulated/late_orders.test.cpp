// Orders that are given while no majority is there, on simulated machines: nothing comes of them later.
#include "actors/cluster/holdings.hpp"
#include "actors/env/caf.hpp"
#include "tools/sim/observer.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

namespace troupe::sim::late_orders_test {

using namespace std::chrono_literals;

class standbys final : public observer {
public:
  void applied(instant, machine_index, const node::applied_command& what) override {
    auto* d = what.what ? std::get_if<command::directive>(&what.what->what) : nullptr;
    if (d && what.what->from.by.user) carried_out.insert(d->note);
  }
  std::set<std::string> carried_out;
};

struct told {
  int answered = 0;
  std::vector<std::string> refused;
};

// Three nodes, of which two are away from 20 s on. Orders are given at the third, each so long after: the first ones to
// a leader, perhaps, which has not noticed yet. One comes back at 50 s, and then there is no majority without the
// third: what that has written down counts.
struct plot {
  machine_index left{};
  std::uint64_t seed = 1;
  std::vector<duration> orders{};
  duration patience = 2s;
};

told play(const plot& p, standbys& seen) {
  told out;
  world_options o;
  o.seed = p.seed;
  o.plan.machines = machine_names(3);
  o.plan.faults_for = 90s;
  o.plan.quiet_for = 10s;
  o.with_operators = false;
  world w{std::move(o)};
  w.watch(seen);
  auto& k = w.inside();
  auto drawn = draw_cluster(identities(k), k.random_for("cluster"));
  config::cluster formed;
  formed.name = drawn.name;
  formed.nodes = drawn.nodes;
  formed.tolerate = 2s;
  formed.fencing = config::fencing_policy::devices;
  k.at(instant{5s}, k.world(), [&] {
    auto root = w.daemon_of(machine_index{0})->root();
    root->home_system().spawn(
        [](caf::event_based_actor* self, const caf::actor& to, const config::cluster& c) {
          self->request(to, caf::infinite, node::init_cluster{c}).then([](const node::formed_cluster&) {});
        },
        root, formed);
  });
  k.at(instant{20s}, k.world(), [&] {
    auto one = (p.left.value + 1) % 3, other = (p.left.value + 2) % 3;
    w.kill_daemon(machine_index{one}, "by the test", 30s);
    w.kill_daemon(machine_index{other}, "by the test", 1h);
  });
  auto order = [&](std::size_t number) {
    auto root = w.daemon_of(p.left)->root();
    command::directive d{.subject = formed.nodes[0].name.text, .note = std::to_string(number)};
    node::operator_command said{"lane " + std::to_string(number), "root (0)", std::move(d)};
    said.patience = p.patience;
    root->home_system().spawn(
        [&out](caf::event_based_actor* self, const caf::actor& to, const node::operator_command& c) {
          self->request(to, caf::infinite, c)
              .then([&out](const cluster::told_outcome&) { ++out.answered; },
                    [&out, self](const caf::error& e) { out.refused.push_back(self->system().render(e)); });
        },
        root, std::move(said));
  };
  for (std::size_t i = 0; i < p.orders.size(); ++i)
    k.at(instant{20s + p.orders[i]}, k.world(), [&order, i] { order(i); });
  w.run_until(instant{90s});
  return out;
}

TEST_CASE("what was given to a minority is not carried out when the others are back") {
  for (std::uint32_t left = 0; left < 3; ++left) { // one of them led
    CAPTURE(left);
    standbys seen;
    auto out = play({.left = machine_index{left}, .orders = {1ms, 20ms, 300ms, 1s, 3s, 10s}}, seen);
    CHECK(out.answered == 0);
    CHECK(out.refused.size() == 6);
    CHECK(seen.carried_out.empty());
  }
}

TEST_CASE("who waits long enough is served when there is a leader") {
  standbys seen;
  auto out = play({.left = machine_index{1}, .orders = {1ms, 10s}, .patience = 60s}, seen);
  CHECK(out.answered == 2);
  CHECK(seen.carried_out == std::set<std::string>{"0", "1"});
}

} // namespace troupe::sim::late_orders_test

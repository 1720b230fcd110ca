// Site a fails in each way that docs/guide/quorum.md lists. Whole nodes run in the simulator under all standard judges.
#include "actors/diagnosis/survival.hpp"
#include "actors/env/caf.hpp"
#include "actors/fencing/messages.hpp"
#include "messages/config/sites.hpp"
#include "tests/simulated/site_clusters.hpp"
#include "tools/sim/scenarios/site_draws.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sites_test {

using namespace std::chrono_literals;
using console::obstacle_kind;
using sim::site_fault, sim::truth_kind;

constexpr duration forming_time = 20s;

// The judges need the machine names n1, n2 ... They are given in the order a1, a2 ... b1, b2 ... w9.
config::cluster with_machine_names(config::cluster c) {
  std::map<node_name, node_name> renamed;
  const auto machines = sim::machine_names(c.nodes.size());
  for (std::size_t i = 0; i < machines.size(); ++i) renamed[std::exchange(c.nodes[i].name, machines[i])] = machines[i];
  for (auto& l : c.locations) l.node = renamed.at(l.node);
  for (auto& d : c.devices)
    for (auto& target : d.targets) target = renamed.at(target);
  return c;
}

class stretched final : public sim::observer {
public:
  explicit stretched(layout l, std::vector<sim::fault> planned = {})
    : judges_(sim::standard_invariants().make_all())
    , world_(options_for(with_machine_names(cluster_of(l)), std::move(planned))) {
    l.declared = true;
    real_ = with_machine_names(cluster_of(l));
    for (auto& judge : judges_) world_.watch(*judge);
    world_.watch(*this);
    world_.people()->stay_away_until(instant{1h});
    run(forming_time);
    REQUIRE(running_at("a") == l.at_a);
    REQUIRE(running_at("b") == l.at_b);
    seen.clear();
  }

  void run(duration time) {
    world_.run_until(world_.inside().now() + time);
    for (const auto& judge : judges_)
      for (const auto& v : judge->found()) FAIL(v.invariant, ": ", v.text);
  }
  void strike(const char* site, site_fault what, duration lasts = 10min) {
    for (const auto& f : faults_of_site(real_, site, what, world_.inside().now().time_since_epoch(), lasts))
      world_.begin(f);
  }
  void power_off(const char* name) {
    world_.begin({world_.inside().now().time_since_epoch(), 10min, sim::faults::power_loss{node_name{name}}});
  }
  void order(command::body what) { world_.people()->order_at(console(), std::move(what)); }
  void confirm_off() {
    for (const auto& n : config::nodes_in(real_, "a"))
      order(command::fence_proof{n, cluster::member_of(state, n)->boot, config::proof_kind::operator_word, {}, "seen"});
  }
  void confirm_off_without_quorum() {
    auto root = world_.daemon_of(console())->root();
    auto confirm = [this](caf::event_based_actor* self, const caf::actor& daemon) {
      self->request(daemon, caf::infinite, node::ask_parts{}).then([this, self](const node::node_parts& parts) {
        for (const auto& n : config::nodes_in(real_, "a"))
          self->request(parts.fencing, caf::infinite,
                        fencing::vouched_for{n, cluster::member_of(state, n)->boot, "root", "seen"})
              .then([](bool taken) { CHECK(taken); });
      });
    };
    root->home_system().spawn(confirm, root);
  }

  int running_at(const char* site) {
    std::size_t count = 0;
    for (const auto& n : config::nodes_in(real_, site))
      count += world_.processes(world_.inside().find(n)).services().size();
    return static_cast<int>(count);
  }
  [[nodiscard]] console::survival forecast() const {
    return diagnosis::survival_of(state, {}, console_node(), state.now());
  }
  [[nodiscard]] std::optional<console::failover_obstacle> obstacle() const { return forecast().sites.at(0).obstacle; }

  void see(const sim::truth_event& e) override { ++seen[e.kind]; }
  void applied(instant, sim::machine_index, const node::applied_command& c) override {
    if (c.after == nullptr || c.index <= state.index()) return;
    state = *c.after;
    if (const auto* act = c.what == nullptr ? nullptr : std::get_if<command::act>(&c.what->what))
      acted_on.insert(act->at.node.text);
  }

  cluster::state state;
  std::map<truth_kind, int> seen;
  std::set<std::string> acted_on;

private:
  static sim::world_options options_for(const config::cluster& c, std::vector<sim::fault> planned) {
    sim::world_options o{.seed = 1, .calm = true, .given = c};
    for (const auto& n : c.nodes) o.plan.machines.push_back(n.name);
    o.plan.faults_for = 1h;
    o.plan.plan = std::move(planned);
    return o;
  }
  [[nodiscard]] node_name console_node() const { return config::nodes_in(real_, "b").at(1); }
  sim::machine_index console() { return world_.inside().find(console_node()); }

  config::cluster real_; // where the machines really are
  std::vector<std::unique_ptr<sim::observer>> judges_;
  sim::world world_;
};

TEST_CASE("site loss: without watchdogs, failover waits for a confirmation, as forecast") {
  for (int size : {2, 3}) {
    stretched c({size, size});
    CHECK(c.obstacle().value().kind == obstacle_kind::fence_device_lost);
    CHECK(static_cast<int>(c.forecast().tolerated_losses) < size);
    c.strike("a", site_fault::dark);
    c.run(30s);
    CHECK(c.running_at("b") == size);
    c.confirm_off();
    c.run(5s);
    CHECK(c.running_at("b") == 2 * size);
  }
}

TEST_CASE("site loss: with watchdogs, all resources move, as forecast") {
  layout l{.watchdogs = true};
  SUBCASE("2 + 2 + 1") {
    l.at_a = l.at_b = 2;
  }
  SUBCASE("3 + 3 + 1") {}
  SUBCASE("a restricted witness") {
    l.of_witness = "restricted = true\n";
  }
  SUBCASE("without the brake") {
    l.settings = "mass-loss = 'fence'\n";
  }
  stretched c(l);
  CHECK_FALSE(c.obstacle());
  c.strike("a", site_fault::dark);
  c.run(30s);
  CHECK(c.running_at("b") == l.at_a + l.at_b);
}

TEST_CASE("site loss: watchdogs also free a node beyond the brake, where no site is declared") {
  stretched c({.watchdogs = true, .declared = false});
  c.strike("a", site_fault::cut_off, 35s);
  c.run(30s);
  CHECK(c.running_at("b") == 6);
  CHECK(c.state.all<cluster::attempt_key>().size() == 2);
}

TEST_CASE("site loss: a surviving switch fences all nodes, and nothing is sent to the one that fails last") {
  stretched c({.settings = as_written::prefers("on-a1", "a3", "50"), .of_devices = "site = 'c'\naction = 'off'\n"});
  CHECK_FALSE(c.obstacle());
  c.acted_on.clear();
  c.power_off("n1");
  c.run(1800ms);
  c.power_off("n2");
  c.power_off("n3");
  c.run(15s);
  CHECK(c.running_at("b") == 6);
  CHECK_FALSE(c.acted_on.contains("n3"));
}

TEST_CASE("site loss: a site that is cut off stops, and is not fenced when the link returns") {
  for (bool watchdogs : {true, false}) {
    // The fault is part of the plan, because the judges allow no failback after a plan without faults.
    const layout l{.watchdogs = watchdogs};
    stretched c(l, faults_of_site(with_machine_names(cluster_of(l)), "a", site_fault::cut_off, forming_time, 40s));
    c.run(10s);
    CHECK(c.running_at("a") == 0);
    CHECK(c.running_at("b") == 3);
    c.run(25s);
    CHECK(c.running_at("b") == (watchdogs ? 6 : 3));
    c.run(30s);
    CHECK(c.running_at("a") + c.running_at("b") == 6);
    CHECK(c.seen[truth_kind::power_off] == 0);
  }
}

TEST_CASE("site loss: nothing moves if only the link between the sites is cut") {
  for (int size : {3, 4}) {
    stretched c({.at_a = size, .at_b = size, .watchdogs = true});
    c.strike("a", site_fault::link_cut);
    c.run(30s);
    CHECK(c.seen[truth_kind::service_stopped] == 0);
    CHECK(c.seen[truth_kind::power_off] == 0);
  }
}

TEST_CASE("site loss: a restricted witness also relays between the sites") {
  stretched c({.at_a = 2, .at_b = 2, .watchdogs = true, .of_witness = "restricted = true\n"});
  c.strike("a", site_fault::link_cut);
  c.run(35s);
  CHECK(c.seen[truth_kind::service_stopped] == 0);
  CHECK(c.seen[truth_kind::power_off] == 0);
}

TEST_CASE("site loss: after the witness, a confirmation restores quorum") {
  stretched c({.watchdogs = true});
  c.power_off("n7");
  c.run(10s);
  CHECK(c.obstacle());
  c.strike("a", site_fault::dark);
  c.run(30s);
  CHECK(c.seen[truth_kind::service_started] == 0);
  c.confirm_off_without_quorum();
  c.run(10s);
  CHECK(c.running_at("b") == 6);
}

TEST_CASE("site loss: 4 + 4 + 1 spreads its votes when sites are declared, and can spare a voter of the other site") {
  stretched c({.at_a = 4, .at_b = 4, .watchdogs = true, .declared = false, .of_devices = "action = 'off'\n"});
  auto next = c.state.config().value;
  sim::divide_into_sites(next);
  c.order(command::config_set{c.state.version_of(cluster::configuration_key{}), next});
  c.run(5s);
  CHECK(voters_in(c.state) == "n1 n2 n3 n5 n6 n7 n9");
  c.power_off("n5");
  c.run(10s);
  CHECK_FALSE(c.obstacle());
  c.strike("a", site_fault::dark);
  c.run(30s);
  CHECK(c.running_at("b") == 8);
}

} // namespace troupe::sites_test

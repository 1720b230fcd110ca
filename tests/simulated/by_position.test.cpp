// `promotable.by-position` in a whole simulated cluster, with a client that writes all the time.
#include "conf/check.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/scenarios/restores.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::by_position_test {

using namespace std::chrono_literals;

const resource_name db{"db"};

// The world replaces the addresses and keys.
config::cluster three_nodes() {
  std::string text = R"(
cluster = { name = 'positions', boot-grace = '10s', no-quorum = 'freeze' }
fence.power = { agent = 'fence_sim', targets = ['n1', 'n2', 'n3'] }
resource.db = { agent = 'ocf:troupe:replicating', promotable = { by-position = true }, monitor = { interval = '2s' } }
)";
  for (int i = 1; i <= 3; ++i)
    text += fmt::format("node.n{0} = {{ addresses = ['192.0.2.{0}:5410'], key = 'troupe-ed25519:{0:042}A=' }}\n", i);
  const auto checked = conf::check_text(text, conf::file_kind::cluster);
  REQUIRE_MESSAGE(checked.cluster, checked.found.text("cluster.toml"));
  return *checked.cluster;
}

// It begins with a primary and two replicas, which are all members.
class database_cluster final : observer {
public:
  explicit database_cluster(const invariant_registry& invariants = standard_invariants())
    : judges_(invariants.make_all()) {
    for (const auto& judge : judges_) world_.watch(*judge);
    world_.watch(restorer_);
    world_.watch(*this);
    REQUIRE(passes_until([&] { return !set.primary.empty() && set.members.size() == 3 && set.lags.size() == 2; }));
    primary = set.primary;
    replicas = set.members;
    std::erase(replicas, primary);
  }

  ~database_cluster() override {
    for (const auto& judge : judges_)
      for (const auto& found : judge->found()) FAIL_CHECK(found.invariant << ": " << found.text);
  }

  [[nodiscard]] instant now() { return world_.inside().now(); }
  void pass(duration time) { world_.run_until(now() + time); }
  bool passes_until(const std::function<bool()>& done) {
    for (const auto end = now() + 2min; !done() && now() < end;) pass(100ms);
    return done();
  }
  void strike(fault_kind what, duration lasts = {}) {
    world_.begin({now().time_since_epoch(), lasts, std::move(what)});
  }
  void request(const node_name& at, command::body what) { world_.people()->order_at(machine_of(at), std::move(what)); }

  replicated_database& data() { return *world_.database(db.text); }
  database_server& server(const node_name& node) { return data().on(machine_of(node)); }
  bool takes_over(const node_name& node) {
    return passes_until([&] { return set.primary == node; }) && server(node).is_primary;
  }
  bool has_no_primary_for(duration time) {
    for (const auto end = now() + time; now() < end && data().primaries().empty();) pass(100ms);
    return data().primaries().empty();
  }

  replication::sync_set set; // the newest record
  node_name primary;
  nodes replicas;

private:
  static world_options options() {
    world_options o{.seed = 1, .sizes = node::tuning{}, .calm = true, .given = three_nodes()};
    o.plan.machines = machine_names(3);
    o.plan.faults_for = longest_run;
    return o;
  }

  // After `troupe recover`, the log has another lineage.
  void applied(instant, machine_index, const node::applied_command& what) override {
    if (what.after == nullptr || (what.lineage == lineage_ && what.index <= newest_)) return;
    lineage_ = what.lineage;
    newest_ = what.index;
    if (const auto* found = what.after->find(cluster::sync_set_key{db})) set = found->value;
  }

  std::vector<std::unique_ptr<observer>> judges_;
  world world_{options()};
  disk_restorer restorer_{world_};
  lineage_id lineage_;
  log_index newest_;
};

TEST_CASE("by position: the replica that has received more is promoted, although it has applied less") {
  for (const std::size_t behind : {0U, 1U}) {
    database_cluster c;
    const auto complete = c.replicas[1 - behind];
    c.server(c.replicas[behind]).receives_from = c.server(complete).applies_from = c.now() + 10s;
    c.pass(5s);
    const auto confirmed = c.data().last_confirmed();
    REQUIRE_FALSE(contains(c.server(c.replicas[behind]).log, confirmed));
    REQUIRE(c.server(complete).applied < confirmed.position);
    c.strike(faults::power_loss{c.primary, true});
    CHECK(c.takes_over(complete));
    CHECK(contains(c.server(complete).log, confirmed));
  }
}

TEST_CASE("by position: after the restart of the only replica with a commit, nobody replaces the primary") {
  database_cluster c;
  const auto restarted = c.replicas[0], behind = c.replicas[1];
  c.server(restarted).applies_from = c.server(behind).receives_from = c.now() + 20s;
  c.pass(2s);
  c.server(restarted).receives_from = c.now() + 18s;
  c.strike(faults::service_dies{restarted, db.text});
  c.pass(5s);
  const auto confirmed = c.data().last_confirmed();
  c.strike(faults::power_loss{c.primary, true}, 90s);
  CHECK(c.has_no_primary_for(1min));

  SUBCASE("it returns with the commit") {
    CHECK(c.takes_over(c.primary));
    CHECK(contains(c.server(c.primary).log, confirmed));
  }
  SUBCASE("an operator accepts the loss") {
    c.request(behind, command::loss_accepted{db, behind});
    CHECK(c.takes_over(behind));
    CHECK_FALSE(contains(c.server(behind).log, confirmed));
    CHECK(c.passes_until([&] { return c.set.lags.size() == 2; })); // the old primary follows
  }
}

TEST_CASE("by position: a primary without quorum cannot go on alone") {
  database_cluster c;
  int requests = 0;
  c.data().set_requests().subscribe([&](const machine_index&) { ++requests; });
  const auto before = c.set;
  c.strike(faults::fence_fails{}, 40s);
  c.strike(faults::partition{{c.primary}, c.replicas}, 2min);
  const auto confirmed = c.data().last_confirmed();
  c.pass(30s);
  REQUIRE(c.server(c.primary).is_primary);
  REQUIRE(requests > 0);
  CHECK(c.set.members == before.members);
  CHECK(c.data().last_confirmed().id == confirmed.id);
  REQUIRE(c.passes_until([&] { return !c.set.primary.empty() && c.set.primary != c.primary; }));
  CHECK(contains(c.server(c.set.primary).log, confirmed));
}

// The record on the recovered node names that node as the last primary.
TEST_CASE("by position: `troupe recover` promotes no stale copy") {
  database_cluster c{invariant_registry{}}; // the judges assume one log that only grows
  c.strike(faults::power_loss{c.primary, true}, 1min);
  REQUIRE(c.passes_until([&] { return !c.set.primary.empty() && c.set.primary != c.primary; }));
  c.pass(10s);
  const auto confirmed = c.data().last_confirmed();
  REQUIRE_FALSE(contains(c.server(c.primary).log, confirmed));
  for (const auto& node : c.replicas) c.strike(faults::power_loss{node, true});
  c.pass(1min);
  c.strike(faults::recovered{c.primary});
  REQUIRE(c.passes_until([&] { return c.set.is_invalid && c.server(c.primary).runs; }));
  CHECK(c.has_no_primary_for(2min));
  c.request(c.primary, command::loss_accepted{db, c.primary});
  CHECK(c.takes_over(c.primary));
}

} // namespace troupe::sim::by_position_test

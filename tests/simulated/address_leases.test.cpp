// What docs/guide/virtual-ips.md promises of one address. Whole nodes run in the simulator, under all standard judges.
#include "tests/simulated/as_written.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/world.hpp"

#include <fmt/format.h>

namespace troupe::address_leases_test {

using namespace std::chrono_literals;
using sim::truth_kind;
namespace faults = sim::faults;

struct layout {
  std::size_t nodes = 3;
  std::size_t voters = 0; // the first ones; 0: the default
  std::string holder = "n1";
  duration tolerate = config::default_tolerate;
  std::string of_address{}, rest{};
};

config::cluster cluster_of(const layout& l) {
  auto text = fmt::format("[cluster]\nname = 'leases'\ntolerate = '{}ms'\n", l.tolerate / 1ms);
  for (std::size_t i = 1; i <= l.nodes; ++i)
    text += as_written::node(fmt::format("n{}", i), i <= l.voters ? "voter = true\n" : "");
  text += "[resource.vip]\nagent = 'troupe:address'\nparams.ip = '198.51.100.10/24'\n" + l.of_address;
  return as_written::read_text(text + as_written::prefers("vip", l.holder) + l.rest);
}

class leasing final : public sim::observer {
public:
  struct gap {
    instant from;
    std::optional<instant> to{};
  };

  explicit leasing(const layout& l)
    : judges_(sim::standard_invariants().make_all())
    , world_(options_for(cluster_of(l))) {
    for (auto& judge : judges_) world_.watch(*judge);
    world_.watch(*this);
    world_.people()->stay_away_until(instant{1h});
    run(30s);
    REQUIRE(served_on() == l.holder);
    gaps.clear();
  }

  void run(duration time) {
    world_.run_until(now() + time);
    for (const auto& judge : judges_)
      for (const auto& v : judge->found()) FAIL(v.invariant, ": ", v.text);
  }
  void strike(duration lasts, sim::fault_kind what) {
    world_.begin({now().time_since_epoch(), lasts, std::move(what)});
  }
  void order(const char* console, command::body what) { world_.people()->order_at(machine(console), std::move(what)); }

  instant now() { return world_.inside().now(); }
  std::string served_on() {
    return nodes_where([&](auto m) { return world_.addresses(m).serves("vip"); });
  }
  std::string present_on() {
    return nodes_where([&](auto m) { return world_.addresses(m).has("vip"); });
  }
  std::string running_on(const char* resource) {
    return nodes_where([&](auto m) { return world_.processes(m).services().contains(resource); });
  }
  bool has_daemon(const char* node) { return world_.daemon_of(machine(node)) != nullptr; }
  [[nodiscard]] bool is_online(const char* node) const {
    return std::holds_alternative<cluster::joined>(cluster::member_of(state, node_name{node})->here);
  }
  [[nodiscard]] std::string voters() const {
    std::vector<std::string> names;
    for (const auto& v : state.constitution().voters) names.push_back(v.node.text);
    return fmt::format("{}", fmt::join(names, " "));
  }

  void see(const sim::truth_event& e) override {
    if (e.slice != "vip") return;
    if (e.kind == truth_kind::service_stopped) gaps.push_back({e.at});
    if (e.kind == truth_kind::service_started && !gaps.empty()) gaps.back().to = e.at;
  }
  void logged(const sim::log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader) leader = sim::name_of(line.machine);
  }
  void applied(instant, sim::machine_index, const node::applied_command& c) override {
    if (c.after == nullptr || c.index <= state.index()) return;
    state = *c.after;
    for (const auto& [key, lease] : state.all<cluster::address_lease_key>())
      most_terms = std::max(most_terms, lease.value.terms.size());
  }

  cluster::state state;
  std::vector<gap> gaps;
  node_name leader;
  std::size_t most_terms = 0;

private:
  static sim::world_options options_for(const config::cluster& c) {
    sim::world_options o{.seed = 1, .calm = true, .given = c};
    o.plan.machines = sim::machine_names(c.nodes.size());
    o.plan.faults_for = 1h;
    return o;
  }
  sim::machine_index machine(const char* name) { return world_.inside().find(node_name{name}); }
  std::string nodes_where(const std::function<bool(sim::machine_index)>& test) {
    std::vector<std::string> names;
    for (const auto& node : world_.options().plan.machines)
      if (test(world_.inside().find(node))) names.push_back(node.text);
    return fmt::format("{}", fmt::join(names, " "));
  }

  std::vector<std::unique_ptr<sim::observer>> judges_;
  sim::world world_;
};

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

TEST_CASE("address: without a fence device, a power loss costs at most tolerate + 0.15 s") {
  for (const duration tolerate : {duration{500ms}, config::default_tolerate})
    for (const auto& holder : {n1, n2, n3}) { // one of them leads
      INFO(holder.text, ", tolerate in ms: ", tolerate / 1ms);
      leasing c({.holder = holder.text, .tolerate = tolerate});
      c.strike(10min, faults::power_loss{holder});
      c.run(20s);
      REQUIRE(c.gaps.size() == 1);
      CHECK((c.gaps[0].to.value() - c.gaps[0].from) / 1ms <= (tolerate + 150ms) / 1ms);
    }
}

TEST_CASE("address: its failover frees no database, and the lost node rejoins by itself") {
  leasing c({.rest = "[resource.db]\nagent = 'ocf:troupe:simulated'\nmonitor.interval = '10s'\n" +
                     as_written::prefers("db", "n1")});
  REQUIRE(c.running_on("db") == "n1");
  c.strike(60s, faults::power_loss{n1});
  c.run(59s);
  CHECK((c.served_on() == "n2" || c.served_on() == "n3"));
  CHECK(c.running_on("db").empty());
  c.run(30s);
  CHECK(c.is_online("n1"));
  CHECK(c.running_on("db") == "n1");
  CHECK(c.served_on() == "n1");
}

TEST_CASE("address: a paused daemon loses it on time, and removes it when it resumes") {
  leasing c({});
  const auto paused_at = c.now();
  c.strike(20s, faults::pause{n1});
  c.run(10s);
  c.order("n2", command::directive{.kind = command::directive_kind::standby, .subject = "n1"}); // against a failback
  c.run(9s);
  REQUIRE(c.gaps.size() == 1);
  CHECK((c.gaps[0].from - paused_at) / 1ms <= config::default_tolerate / 1ms);
  const auto holder = c.served_on();
  CHECK(c.present_on() == "n1 " + holder);
  c.run(20s);
  CHECK(c.present_on() == holder);
  CHECK(c.gaps.size() == 1);
}

TEST_CASE("address: it has no gap when the leader dies") {
  std::size_t tested = 0;
  for (const auto& holder : {n1, n2, n3}) {
    leasing c({.holder = holder.text});
    if (c.leader == holder) continue;
    ++tested;
    c.strike(10min, faults::power_loss{c.leader});
    c.run(30s);
    CHECK(c.gaps.empty());
    CHECK(c.served_on() == holder.text);
  }
  CHECK(tested > 0);
}

TEST_CASE("address: it has no gap when all disks pause for longer than its lease") {
  leasing c({.tolerate = 500ms});
  for (const auto& node : {n1, n2, n3}) c.strike(1s, faults::disk_hangs{node});
  c.run(20s);
  CHECK(c.gaps.empty());
}

TEST_CASE("address: the holder of a pair keeps serving while it fences its peer") {
  for (const auto& holder : {n1, n2}) {
    leasing c(
        {.nodes = 2, .holder = holder.text, .rest = "[fence.power]\nagent = 'fence_sim'\ntargets = ['n1', 'n2']\n"});
    REQUIRE(c.voters() == "n1 n2");
    c.strike(10min, faults::power_loss{holder == n1 ? n2 : n1, true});
    c.run(60s);
    CHECK(c.gaps.empty());
    CHECK(c.served_on() == holder.text);
  }
}

TEST_CASE("address: in maintenance it is served while the daemon restarts, and it fails over again afterwards") {
  leasing c({});
  c.order("n2", command::directive{.kind = command::directive_kind::maintenance});
  c.run(3s);
  c.strike(20s, faults::daemon_leaves{n1});
  c.run(15s);
  REQUIRE_FALSE(c.has_daemon("n1"));
  CHECK(c.served_on() == "n1");
  c.run(20s);
  c.order("n2", command::directive{.kind = command::directive_kind::maintenance, .lifted = true});
  c.run(20s);
  CHECK(c.gaps.empty());

  c.strike(10min, faults::daemon_restart{n1});
  c.run(5s);
  CHECK(c.gaps.size() == 1);
  CHECK((c.served_on() == "n2" || c.served_on() == "n3"));
}

TEST_CASE("address: it moves once when the voters change while its holder is cut off") {
  constexpr duration tolerate = 5s;
  leasing c({.nodes = 5, .voters = 3, .holder = "n5", .tolerate = tolerate});
  auto next = c.state.config().value;
  std::swap(next.nodes.at(0).voter, next.nodes.at(3).voter);
  const auto cut_at = c.now();
  c.most_terms = 0;
  c.strike(10min, faults::partition{{node_name{"n5"}}, {n1, n2, n3, node_name{"n4"}}});
  c.order("n1", command::config_set{c.state.version_of(cluster::configuration_key{}), std::move(next)});
  c.run(30s);
  CHECK(c.voters() == "n2 n3 n4");
  CHECK(c.most_terms >= 2); // the old and the new voters have had to agree
  REQUIRE(c.gaps.size() == 1);
  CHECK((c.gaps[0].from - cut_at) / 1ms <= tolerate / 1ms);
  CHECK((c.gaps[0].to.value() - cut_at) / 1ms <= (2 * tolerate + 1s) / 1ms);
}

TEST_CASE("address: it leaves a node whose track or carrier fails, and stays if the track fails everywhere") {
  leasing c({.of_address = fmt::format("track = {{ tcp = '127.0.0.1:{}' }}\n", sim::tracked_port)});
  SUBCASE("the track on the holder") {
    c.strike(10min, faults::tracked_service_fails{{n1}});
    c.run(3s);
    CHECK((c.served_on() == "n2" || c.served_on() == "n3"));
  }
  SUBCASE("the carrier on the holder") {
    c.strike(10min, faults::carrier_loss{{n1}, std::string(sim::default_interface)});
    c.run(1s);
    CHECK((c.served_on() == "n2" || c.served_on() == "n3"));
  }
  SUBCASE("the track everywhere") {
    c.strike(10min, faults::tracked_service_fails{});
    c.run(30s);
    CHECK(c.gaps.empty());
  }
}

TEST_CASE("address: a required track forbids a node, even if no other node remains") {
  leasing c({.of_address = fmt::format("track = {{ tcp = '127.0.0.1:{}', required = true }}\n", sim::tracked_port)});
  c.strike(60s, faults::tracked_service_fails{{n2, n3}});
  c.run(5s);
  SUBCASE("the track fails") {
    c.strike(10min, faults::tracked_service_fails{{n1}});
  }
  SUBCASE("the holder crashes") {
    c.strike(10min, faults::power_loss{n1});
  }
  c.run(50s);
  CHECK(c.served_on().empty());
  c.run(10s);
  CHECK((c.served_on() == "n2" || c.served_on() == "n3"));
  CHECK(c.gaps.size() == 1);
}

TEST_CASE("address: a required track stops it also without quorum") {
  leasing c({.nodes = 2,
             .holder = "n2",
             .of_address = fmt::format("track = {{ tcp = '127.0.0.1:{}', required = true }}\n", sim::tracked_port)});
  c.strike(10min, faults::power_loss{n1, true});
  c.run(20s);
  REQUIRE(c.gaps.empty());
  c.strike(10min, faults::tracked_service_fails{{n2}});
  c.run(3s);
  CHECK(c.present_on().empty());
}

TEST_CASE("address: a track with `nodes` counts only there") {
  leasing c(
      {.of_address = fmt::format("track = {{ tcp = '127.0.0.1:{}', nodes = ['n1', 'n2'] }}\n", sim::tracked_port)});
  c.strike(10min, faults::tracked_service_fails{});
  c.run(10s);
  CHECK(c.served_on() == "n3");
}

// Every set of nodes loses the service network, in clusters of 2 to 5 nodes.
TEST_CASE("address: it leaves a holder that is cut off if two other nodes reach each other, and otherwise stays") {
  for (std::size_t count = 2; count <= 5; ++count) {
    leasing c({.nodes = count});
    for (unsigned set = 1; set < 1U << count; ++set) {
      sim::nodes cut;
      for (std::size_t i = 0; i < count; ++i)
        if ((set >> i & 1U) != 0) cut.push_back(node_name{fmt::format("n{}", i + 1)});
      if (count > 4 && cut.size() > 2) continue; // a node asks only three peers
      INFO(count, " nodes, of which these are cut off: ", set);
      c.gaps.clear();
      c.strike(8s, faults::service_network_cut{cut});
      c.run(config::default_tolerate + 1s);
      const bool moves = cut.front() == n1 && cut.size() + 2 <= count;
      CHECK(c.served_on().size() == 2);
      CHECK(sim::includes(cut, node_name{c.served_on()}) == (cut.front() == n1 && !moves));
      c.run(4s);
      CHECK(c.gaps.size() == (moves ? 1 : 0));
      c.run(4s);
      REQUIRE(c.served_on() == "n1");
    }
  }
}

TEST_CASE("address: it does not fail back to a node that returns without the service network") {
  for (const std::size_t count : {2U, 3U}) {
    leasing c({.nodes = count});
    c.strike(10s, faults::daemon_leaves{n1});
    c.run(5s);
    c.strike(60s, faults::service_network_cut{{n1}});
    c.run(55s);
    CHECK(c.is_online("n1"));
    CHECK(c.gaps.size() == 1);
    c.run(10s);
    CHECK(c.served_on() == "n1");
  }
}

TEST_CASE("address: it returns at once when another program removes it") {
  leasing c({});
  for (int round = 0; round < 6; ++round) {
    c.strike(1ms, faults::addresses_removed{{n1}});
    c.run(200ms);
    CHECK(c.served_on() == "n1");
  }
  CHECK(c.state.all<cluster::failure_key>().empty());
}

TEST_CASE("address: the holder of a pair without fence devices outlasts whatever happens to its peer") {
  for (const auto& holder : {n1, n2}) {
    const auto peer = holder == n1 ? n2 : n1;
    for (const sim::fault_kind& what : std::vector<sim::fault_kind>{
             faults::power_loss{peer, true}, faults::daemon_leaves{peer}, faults::partition{{holder}, {peer}}}) {
      INFO(holder.text, ", fault ", what.index());
      leasing c({.nodes = 2, .holder = holder.text});
      c.strike(60s, what);
      c.run(59s);
      CHECK(c.gaps.empty());
      c.run(40s);
      CHECK(c.gaps.empty());
      CHECK(c.is_online(peer.text.c_str()));
    }
  }
}

TEST_CASE("address: its holder outlasts the graceful shutdown of all other nodes, and it fails over again afterwards") {
  leasing c({.holder = "n3"});
  SUBCASE("the first one shuts down") {
    c.strike(60s, faults::daemon_leaves{n1});
  }
  SUBCASE("the first one crashes") {
    c.strike(60s, faults::power_loss{n1});
  }
  c.run(10s);
  c.strike(50s, faults::daemon_leaves{n2});
  c.run(45s);
  CHECK_FALSE(c.has_daemon("n2"));
  c.run(45s);
  CHECK(c.gaps.empty());
  c.strike(10min, faults::power_loss{n3});
  c.run(5s);
  CHECK((c.served_on() == "n1" || c.served_on() == "n2"));
}

TEST_CASE("address: a fence request that fails leaves it on its healthy node") {
  leasing c({.rest = "[fence.power]\nagent = 'fence_sim'\ntargets = ['n1', 'n2', 'n3']\n"});
  c.run(40s); // the judge of fence tests needs a calm cluster
  c.strike(10min, faults::fence_fails{{n1}});
  c.order("n2", command::directive{.kind = command::directive_kind::fence,
                                   .subject = "n1",
                                   .boot = cluster::member_of(c.state, n1)->boot});
  c.run(30s);
  REQUIRE(c.state.find(cluster::attempt_key{n1}) != nullptr);
  CHECK(c.gaps.empty());
}

// --- docs/reference/outages.md ---

const std::string database = "[resource.db]\nagent = 'ocf:troupe:simulated'\nmonitor.interval = '1s'\n";

duration recorded_downtime(const leasing& c, const char* resource) {
  const auto& known = c.state.find(cluster::availability_key{resource_name{resource}})->value;
  return known.planned.downtime + known.unplanned.downtime + known.correction;
}

void check_record(const leasing& c) {
  duration real{};
  for (const auto& gap : c.gaps) real += gap.to.value() - gap.from;
  std::string records;
  for (const auto& [key, o] : c.state.all<cluster::outage_key>())
    records += fmt::format(" {}+{}", o.value.began.time_since_epoch() / 1ms, o.value.downtime / 1ms);
  for (const auto& gap : c.gaps)
    records += fmt::format(" real {}..{}", gap.from.time_since_epoch() / 1ms, gap.to->time_since_epoch() / 1ms);
  INFO("begins and lengths in ms:", records);
  REQUIRE(real > 2s);
  CHECK(recorded_downtime(c, "vip") / 1ms >= (real - 500ms) / 1ms);
  CHECK(recorded_downtime(c, "vip") / 1ms <= (real + 20s) / 1ms);
}

TEST_CASE("outages: a time without quorum counts although the leader never changed meanwhile") {
  for (const auto& holder : {n1, n2, n3}) { // one of them leads
    INFO(holder.text);
    leasing c({.holder = holder.text});
    c.strike(30s, faults::partition{{n1}, {n2, n3}});
    c.strike(30s, faults::partition{{n2}, {n3}});
    c.strike(10min, faults::power_loss{holder, true});
    c.run(60s);
    check_record(c);
  }
}

TEST_CASE("outages: a failure that a stalled node could not report counts") {
  leasing c({.rest = database + as_written::prefers("db", "n3") +
                     "[fence.power]\nagent = 'fence_sim'\ntargets = ['n1', 'n2', 'n3']\n"});
  c.strike(10min, faults::tcp_blocked{n3});
  c.run(1s);
  c.strike(1ms, faults::service_dies{n3, "db"});
  const auto died_at = c.now();
  do c.run(1s);
  while (c.running_on("db").empty() && c.now() < died_at + 2min);
  const auto real = c.now() - died_at;
  c.run(5s);
  CHECK(recorded_downtime(c, "db") / 1ms >= (real - 1s) / 1ms);
}

TEST_CASE("outages: an address that was stopped without quorum starts again when quorum returns") {
  for (const duration tolerate : {duration{500ms}, config::default_tolerate})
    for (const auto& [holder, returns, stays_off] :
         {std::tuple(n1, n2, n3), std::tuple(n3, n2, n1), std::tuple(n2, n1, n3), std::tuple(n3, n1, n2)}) {
      const auto node = holder.text;
      INFO(node, ", tolerate in ms: ", tolerate / 1ms);
      leasing c({.holder = node, .tolerate = tolerate, .of_address = "monitor.interval = '90s'\n"});
      c.strike(10min, faults::power_loss{stays_off, true});
      c.run(10s);
      c.strike(10s, faults::power_loss{returns, true});
      c.run(35s);
      REQUIRE_FALSE(c.served_on().empty());
      check_record(c);
    }
}

TEST_CASE("outages: a claim that has waited during a pause does not shorten the downtime of a pair") {
  leasing c({.nodes = 2, .voters = 1, .of_address = "pair-failover = true\n"});
  c.strike(12s, faults::pause{n1});
  c.run(5s);
  REQUIRE(c.served_on() == "n2");
  c.strike(10min, faults::power_loss{n2, true});
  c.run(40s);
  CHECK(recorded_downtime(c, "vip") / 1ms >= 7s / 1ms);
}

TEST_CASE("outages: a pair counts the silence of the holder before a restart of its voter") {
  leasing c({.nodes = 2, .voters = 1, .holder = "n2", .of_address = "pair-failover = true\n"});
  c.strike(10min, faults::power_loss{n2, true});
  c.run(config::default_tolerate - 300ms);
  c.order("n1", command::cleanup{}); // a write to the data directory
  c.run(100ms);
  c.strike(400ms, faults::daemon_restart{n1});
  c.run(40s);
  check_record(c);
}

TEST_CASE("outages: maintenance does not erase the downtime of a pair's address") {
  leasing c({.nodes = 2, .voters = 1, .of_address = "pair-failover = true\n"});
  c.strike(10min, faults::power_loss{n2, true});
  c.run(20s);
  c.strike(15s, faults::carrier_loss{{n1}, "eth0"});
  c.run(8s);
  c.order("n1", command::directive{.kind = command::directive_kind::maintenance});
  c.run(1s);
  c.order("n1", command::directive{.kind = command::directive_kind::maintenance, .lifted = true});
  c.run(30s);
  check_record(c);
}

} // namespace troupe::address_leases_test

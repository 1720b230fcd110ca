#include "tools/client/views/forecast/rehearsal.hpp"

#include "actors/history/describe.hpp"
#include "conf/timers.hpp"

#include <doctest/doctest.h>

namespace troupe::rehearsal_test {

using namespace std::chrono_literals;
using cli::fate, cli::lost_thing, cli::loss;
using console::plan_answer;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"}, site{"site"}, cache{"cache"};

config::cluster three() {
  config::cluster c;
  c.fencing = config::fencing_policy::devices;
  for (const auto& n : {n1, n2, n3}) {
    config::node node;
    node.name = n;
    node.addresses = {{"10.0.0." + n.text.substr(1), 5410}};
    c.nodes.push_back(node);
  }
  for (const auto& r : {db, site, cache}) {
    config::resource resource;
    resource.name = r;
    resource.start_timeout = 40s;
    c.resources.push_back(resource);
  }
  c.groups = {{config::group_name{"web"}, {db, site}, {}}};
  config::fence_device power;
  power.name = device_name{"power"};
  power.timeout = 20s;
  c.devices = {power};
  return c;
}

plan_answer harms(std::vector<console::effect_line> harmed, std::uint32_t unharmed = 0) {
  plan_answer p;
  p.effects = {std::move(harmed), unharmed};
  return p;
}
console::effect_line moves(const resource_name& r, const node_name& n) {
  return {r, fate::moves, {n}, true};
}
const plan_answer calm = harms({}, 3), all_down = harms({{cache}, {db}, {site}}), site_down = harms({{site}}, 2);

// db has started within 3 s and site within 1 s; n3 was once proved dead within 2 s.
std::vector<console::event> history() {
  std::vector<console::event> out;
  auto add = [&](int ms, command::body what, std::vector<log_index> causes = {}) {
    command::command c;
    c.from.at = stamp{std::chrono::milliseconds{ms}};
    c.from.causes = std::move(causes);
    c.what = std::move(what);
    out.push_back(history::event_of(log_index{out.size() + 1}, c, refusal::none));
    out.back().what = console::text_of(out.back());
    return out.back().index;
  };
  auto first = add(0, command::act{{db, 0, n2}, config::action::start, {}, {}});
  auto second = add(0, command::act{{site, 2, n2}, config::action::start, {}, {}});
  add(1'000, command::report{n2, {}, 1, {command::act_done{site, 2, second, command::act_end::ok, 0, ""}}});
  add(3'000, command::report{n2, {}, 2, {command::act_done{db, 0, first, command::act_end::ok, 0, ""}}});
  auto lost = add(10'000, command::node_lost{n3, {}, "no answer for 2s"});
  add(12'000, command::fence_proof{n3, log_index{1}, config::proof_kind::power, lost, ""});
  return out;
}

plan_answer without_n1() {
  auto p = harms({moves(db, n2), moves(site, n2), {cache, fate::reduced, {n2}}});
  p.steps = {{2, console::step_kind::act, db, n2, "start db on n2", "", console::step_action::start},
             {3, console::step_kind::act, site, n2, "start site on n2", "", console::step_action::start}};
  return p;
}

TEST_CASE("how long a service is away: noticed, proved dead, and its start after those that it waits for") {
  auto c = three();
  auto noticed = conf::timers_of(c).lost_if_suspected;
  cli::agent_times seen(c, history());
  auto l = cli::judge_loss(lost_thing::node, "n1", c, without_n1(), seen);
  REQUIRE(l.harmed.size() == 3);
  CHECK(l.harmed[0] == cli::service_fate{site, fate::moves, {n2}, {noticed + 2s + 3s + 1s, false}});
  CHECK(l.harmed[1] == cli::service_fate{db, fate::moves, {n2}, {noticed + 2s + 3s, false}});
  CHECK(l.harmed[2] == cli::service_fate{cache, fate::reduced, {n2}, {}});
  SUBCASE("a death that was assumed, or vouched for, says nothing of how long a device takes") {
    auto unfenced = history();
    unfenced.back().data.result = console::event_result::assumed;
    CHECK(cli::agent_times(c, unfenced).proved() == cli::length_of_time{20s, true});
  }
  SUBCASE("a node that has rejoined is fenced for another reason than its loss") {
    auto later = history();
    const console::event joined{.data = {.kind = console::event_kind::node_joined, .node = n3}};
    later.insert(later.end() - 1, joined);
    CHECK(cli::agent_times(c, later).proved() == cli::length_of_time{20s, true});
  }
  SUBCASE("what stays, and is stopped because it comes after what moves, is away as well") {
    auto then = harms({moves(db, n3), {site, fate::restarts, {n2}}});
    then.steps = {{1, console::step_kind::act, site, n2, "stop site on n2", "", console::step_action::stop},
                  {2, console::step_kind::act, db, n3, "start db on n3", "", console::step_action::start},
                  {3, console::step_kind::act, site, n2, "start site on n2", "", console::step_action::start}};
    l = cli::judge_loss(lost_thing::node, "n1", c, then, seen);
    CHECK(l.unharmed == 0);
    CHECK(cli::rehearsal_text({l}).find("; restarts: site (4.0s)") != std::string::npos);
  }
  SUBCASE("what nobody has measured is the most that is allowed, and said to be assumed") {
    l = cli::judge_loss(lost_thing::node, "n1", c, without_n1(), cli::agent_times(c, {}));
    CHECK(l.harmed[1].away == cli::length_of_time{noticed + 20s + 40s, true});
    CHECK(cli::rehearsal_text({l}).find("db to n2 (at most 6") != std::string::npos);
  }
}

TEST_CASE("the weakest spot is a single loss that leaves most down; pairs come after that") {
  auto c = three();
  cli::agent_times times(c, {});
  auto judged = [&](lost_thing kind, const char* name, const plan_answer& then) {
    return cli::judge_loss(kind, name, c, then, times);
  };
  auto borne = judged(lost_thing::node, "n1", without_n1());
  auto pair = judged(lost_thing::pair, "n1 and n2", all_down);
  auto bad = judged(lost_thing::node, "n2", site_down);
  CHECK(cli::weakest({borne, pair, bad})->name == "n2");
  CHECK(cli::weakest({borne, pair})->name == "n1 and n2");
  CHECK(cli::bears_each_loss({borne, pair}));
  CHECK_FALSE(cli::bears_each_loss({borne, pair, bad}));
  CHECK(cli::rehearsal_text({borne, pair, bad}).find("\nWeakest spot: the loss of node n2 leaves 1 resource down.") !=
        std::string::npos);
  CHECK(cli::rehearsal_text({borne, pair})
            .starts_with("Any one node can fail.\nWeakest spot: the loss of n1 and n2 leaves 3 resources down.\n"));
  CHECK(cli::weakest({judged(lost_thing::node, "n3", calm)}) == nullptr);
  auto json = cli::rehearsal_json({bad});
  CHECK(json["weakest"]["name"] == "n2");
  CHECK(json["losses"][0]["services"][0]["fate"] == "down");
}

TEST_CASE("that the only network is needed everybody knows: it does not hide the weakest spot") {
  auto c = three();
  cli::agent_times times(c, {});
  auto judged = [&](lost_thing kind, const char* name, const plan_answer& then) {
    return cli::judge_loss(kind, name, c, then, times);
  };
  auto only = judged(lost_thing::network, "1", all_down);
  auto bad = judged(lost_thing::node, "n2", site_down);
  CHECK(cli::rehearsal_text({bad, only}).find("\nWeakest spot: the loss of node n2 leaves 1 resource down.") !=
        std::string::npos);
  CHECK(cli::rehearsal_text({only}).starts_with("Any one node can fail. Single points of failure: the network.\n"));
  CHECK_FALSE(cli::bears_each_loss({only}));
  auto second = judged(lost_thing::network, "2", calm); // that some nodes are not in
  CHECK(cli::rehearsal_text({bad, only, second}).find("Weakest spot: the loss of network 1 leaves 3") !=
        std::string::npos);
}

TEST_CASE("a device is as good as what would wait without it; the n-th addresses are a network") {
  auto c = three();
  cli::agent_times times(c, {});
  auto with = cli::judge_loss(lost_thing::node, "n1", c, without_n1(), times);
  auto without = cli::judge_loss(lost_thing::node, "n1", c, harms({{db}, {site}}), times);
  auto power = cli::judge_device(device_name{"power"}, {{n1, with, without}, {n2, with, with}});
  CHECK(power.waiting == std::vector<node_name>{n1});
  CHECK(cli::rehearsal_text({power}).find("no automatic failover of db, site from n1") != std::string::npos);
  CHECK(cli::judge_device(device_name{"power"}, {{n1, with, without}, {n2, with, without}}).waiting ==
        std::vector{n1, n2}); // also where the same services wait for both
  cli::loss away{.kind = lost_thing::node, .name = "n3", .not_rehearsed = "it has not joined"};
  CHECK_FALSE(cli::bears_each_loss({with, away}));
  CHECK(cli::rehearsal_text({with, away}).find("\nWARNING: Not every failure could be rehearsed.\n") !=
        std::string::npos);
  CHECK(cli::judge_device(device_name{"power"}, {{n1, with, with}}).harmed.empty());
  CHECK(cli::bears_each_loss({with, power})); // its loss alone stops nothing
  CHECK(cli::rehearsal_text({with, power})
            .starts_with("Any one node can fail. Single points of failure: fence device power."));
  auto less = cli::judge_loss(lost_thing::node, "n2", c, site_down, times);
  CHECK(cli::rehearsal_text({power, less}).find("\nWeakest spot: the loss of node n2 leaves 1 resource down.") !=
        std::string::npos);

  c.nodes[0].addresses.push_back({"10.1.0.1", 5410});
  auto networks = cli::networks_of(c);
  REQUIRE(networks.size() == 2);
  CHECK(networks[0].name == "1 (10.0.0.1)");
  CHECK(networks[0].only_here == std::vector<node_name>{n2, n3});
  CHECK(networks[1].only_here.empty());
}

TEST_CASE("a dead network leaves the other one as the only path") {
  auto c = three();
  for (auto& n : c.nodes) n.addresses.push_back({"10.1.0." + n.name.text.substr(1), 5410});
  CHECK(cli::networks_of(c)[0].only_here.empty());
  auto networks = cli::networks_of(c, {{n2, 1}, {n3, 1}});
  CHECK(networks[0].only_here == std::vector{n2, n3});
  CHECK(networks[1].unreachable == std::vector{n2, n3});
}

TEST_CASE("a failover by watchdog takes as long as the lease") {
  auto c = three();
  auto planned = without_n1();
  planned.watchdog_wait = 22s;
  auto l = cli::judge_loss(lost_thing::node, "n1", c, planned, cli::agent_times(c, history()));
  CHECK(l.harmed.at(1).away == cli::length_of_time{22s + 3s, false});
}

TEST_CASE("an address fails over without the time for fencing") {
  auto c = three();
  const cli::agent_times times(c, history());
  auto planned = harms({moves(db, n2)});
  planned.steps = {{1, console::step_kind::release, db, n1}};
  CHECK(cli::judge_loss(lost_thing::node, "n1", c, planned, times).harmed.at(0).away == times.noticed());
}

} // namespace troupe::rehearsal_test

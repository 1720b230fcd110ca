#include "actors/diagnosis/forecast.hpp"

#include "actors/cluster/testing/pair_script.hpp"
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::diagnosis::forecast_test {

using namespace supervisor::ready_test;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

// "db down; web moves n2"
std::string effects(const cluster::state& s, const std::vector<node_name>& lost, bool cut_off = false) {
  constexpr std::array words{" down", " moves", " restarts", " reduced"};
  const auto found =
      effects_of_loss(s, supervisor::make_plan(s, {}, n1), supervisor::make_plan(s, {.failing = lost}, n1), cut_off);
  std::string out;
  for (const auto& each : found.harmed) {
    out += (out.empty() ? "" : "; ") + each.resource.text + words.at(std::to_underlying(each.is));
    for (const auto& node : each.to) out += " " + node.text;
  }
  return out;
}

// db runs on n1, web after it on n2, and cache on each node.
cluster::state shop(config::no_quorum_policy policy = config::no_quorum_policy::stop) {
  auto cache = plain("cache");
  cache.clone.emplace();
  auto c = of({cache, plain("db"), plain("web")});
  c.no_quorum = policy;
  c.resources[1].accepts.insert(config::proof_kind::watchdog);
  c.devices = {cluster::test::power_switch()};
  c.orders = {ordered("db", "web")};
  c.locations = {{"db", n1, score{100}}, {"db", n3, score{50}}, {"web", n2, score{100}}};
  return supervisor::make_plan(planned(c).s, {}, n1).after;
}

TEST_CASE("effects: a loss moves, restarts and reduces") {
  CHECK(effects(shop(), {n1}) == "db moves n3; web restarts n2; cache reduced n2 n3");
  CHECK(effects(shop(), {n3}) == "cache reduced n1 n2");
}

TEST_CASE("effects: without quorum, the policy decides what the remaining nodes keep") {
  CHECK(effects(shop(), {n1, n3}) == "cache down; db down; web down");
  const auto frozen = shop(config::no_quorum_policy::freeze);
  CHECK(effects(frozen, {n1, n3}) == "db down; cache reduced n2");
  CHECK(effects(frozen, {n1, n3}, true) == "");
  const auto guarded = cluster::what_if(
      frozen, [&](auto& t) { t.put(cluster::lease_key{n1}, {*cluster::acting_session(frozen, n1), frozen.index()}); });
  CHECK(effects(guarded, {n1, n3}, true) == "db down; cache reduced n2 n3");
}

TEST_CASE("effects: the survivor of a pair takes the address over without quorum") {
  const auto pair = cluster::test::running_pair("n1");
  CHECK(effects(pair.s, {n1}) == "vip moves n2");
  CHECK(effects(pair.s, {n2}) == "");
  CHECK(effects(pair.s, {n1, n2}) == "vip down");
  CHECK(effects(pair.s, {n1, n2}, true) == "");
}

TEST_CASE("forecast: an instance serves only when its health check has passed") {
  auto db = plain("db");
  db.check.emplace().command = {"/bin/true"};
  db.check->timeout = 1s;
  planned p(of({db}));
  p.assign("db", {"n1"});
  p.settle();
  REQUIRE(cluster_diagnosis(p.s).instances_of(db.name).at(0).state == instance_state::checking);
  CHECK(present_outage(p.s).value().resources == std::vector{db.name});
  CHECK(census(p.s).of(db.name).running == 0);
}

} // namespace troupe::diagnosis::forecast_test

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/testing/pair_script.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "actors/console/inquiry/why.hpp"
#include "actors/diagnosis/survival.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/testing.hpp"
#include "tools/client/views/status/services_text.hpp"

namespace troupe::console::pair_status_test {

using namespace std::chrono_literals;
using address::obstacle;
using cluster::test::plain_pair, cluster::test::running_pair, cluster::test::script;
using supervisor::ready_test::lines, supervisor::ready_test::plain;

const node_name n1{"n1"}, n2{"n2"};
const resource_name vip{"vip"};

// n2 has lost the voter, and n1 has lost n2.
own_knowledge apart(const node_name& self, address::local_address local) {
  own_knowledge known{self, self == n2, {}, {}};
  known.unled_for = known.unled ? duration{1min} : duration{};
  known.addresses.status = {{{vip, local}}, self == n1 ? n2 : n1, true, self == n1};
  return known;
}

struct shown {
  node_status status;
  std::string why;

  shown(const script& c, const own_knowledge& known) {
    const auto whole = std::make_shared<const cluster::state>(c.s);
    const auto s = as_known_here(whole, with_lapsed_addresses(c.s, known));
    status = {.node = known.self, .session = session_id{}, .cluster = whole_status(*s, c.clock, known)};
    status.replica = {.as = part::follower, .leader = known.unled ? node_name{} : n1};
    status.links = {{known.self == n1 ? n2 : n1, false, false}};
    if (known.unled) status.unled = known.unled_for;
    why = explain(*s, {}, "vip", known).value().now.at(0);
  }
  [[nodiscard]] std::vector<finding> findings() const { return flattened(assess_health(status).problems); }
  [[nodiscard]] lines found() const {
    lines out;
    for (const auto& f : findings()) out.push_back(signature_of(f));
    return out;
  }
  [[nodiscard]] std::string row() const {
    const auto c = *without_stale_reports(status).cluster;
    return cli::runs_on(c, c.services.back()) + " " + cli::state_text(c, c.services.back());
  }
};

lines found_in(const script& c) {
  lines out;
  for (const auto& f : cluster_findings(c.s, c.clock)) out.push_back(signature_of(f));
  return out;
}

survival forecast_of(const script& c) {
  return diagnosis::survival_of(c.s, {}, n1, c.clock);
}

void request(script& c, command::directive d) {
  REQUIRE(c.operator_says(std::move(d)) == refusal::none);
}

const std::string peer_down = "pair-peer-down n2 [n1 vip]", silent = "peers-unreachable [n1]";

TEST_CASE("a healthy pair of addresses has no finding, and without the key it is told of it") {
  CHECK(found_in(running_pair("n1")).empty());
  auto without = plain_pair();
  without.resources.back().pair_failover = false;
  const auto found = cluster_findings(running_pair("n1", without).s, {});
  const auto notice = std::ranges::find(found, finding_kind::address_needs_witness, &finding::kind);
  REQUIRE(notice != found.end());
  CHECK(notice->way_out.find("`pair-failover = true` for vip") != std::string::npos);
}

TEST_CASE("a node without quorum names itself as the stand-in") {
  const shown s(running_pair("n1"), apart(n2, {true, true}));
  CHECK(s.row() == "n2 running (stand-in)");
  CHECK(s.found() == lines{peer_down, silent, "address-stand-in n2 [n1 vip]"});
  CHECK(s.why == "vip runs on n2 as a stand-in (pair-failover)");
}

TEST_CASE("a logged holder without quorum shows what it really does") {
  const auto c = running_pair("n2");
  const shown serving(c, apart(n2, {true}));
  CHECK(serving.row() == "n2 running");
  CHECK(serving.found() == lines{peer_down, silent});
  CHECK(serving.findings().front().what == "n1 is down or cut off; n2 serves vip");
  CHECK(shown(c, apart(n2, {.why_not = obstacle::peer_serves})).row() == "n1 running");
  CHECK(shown(c, apart(n2, {.why_not = obstacle::no_carrier})).row() == "- NOT SERVED");
}

TEST_CASE("an address that nobody serves has a finding with the failed rule") {
  auto config = plain_pair();
  auto& track = config.resources.back().tracks.emplace_back();
  track.tcp = "127.0.0.1:80";
  track.required = true;
  auto c = running_pair("n1", config);
  auto known = apart(n2, {.why_not = obstacle::track_failed});
  known.addresses.failed_conditions = {
      {cluster::conditions_of(config.resources.back()).back().id, address::verdict::failed, "connection refused"}};
  const shown unfit(c, known);
  CHECK(unfit.found() == lines{"address-not-served n2 vip track-failed [n1]", "pair-peer-down n2 [n1]", silent});
  CHECK(unfit.why.starts_with("n2 does not serve vip: a required track has failed: connection refused"));
  CHECK(shown(c, apart(n2, {.why_not = obstacle::waiting})).found().back() ==
        "address-stand-in-pending n2 vip waiting [n1]");
  CHECK(shown(c, apart(n2, {.why_not = obstacle::stopped})).row() == "- stopped (disabled)");
}

TEST_CASE("an override is shown, and needs a plain pair and the key") {
  const auto c = running_pair("n1", plain_pair({plain("db")}));
  auto known = apart(n2, {.why_not = obstacle::overridden});
  known.addresses.overrides.serves[vip] = false;
  const shown s(c, known);
  CHECK(s.status.cluster->services.back().stand_in_override == false);
  CHECK(std::ranges::count(s.found(), "address-overridden n2 vip off [n1]") == 1);
  CHECK_FALSE(override_refusal(c.s, vip));
  CHECK(override_refusal(c.s, resource_name{"db"})->cause.is(cause_kind::unknown_resource));
  auto three = cluster::test::address_cluster();
  CHECK(override_refusal(script(three).s, vip)->why.find("is not set") != std::string::npos);
  three.resources.back().pair_failover = true;
  CHECK(override_refusal(script(three).s, vip)->why.find("does not act") != std::string::npos);
  CHECK(explain(script(three).s, {}, "vip")->now.back().starts_with("`pair-failover` is set, but does not act"));
}

TEST_CASE("the voter asks for no fencing of a cut-off peer that serves") {
  auto c = running_pair("n2");
  cluster::test::cut_off_serving(c);
  const shown s(c, apart(n1, {.why_not = obstacle::peer_serves}));
  CHECK(s.row() == "n2 running");
  CHECK(s.found() == lines{"address-on-lost-node n2 [vip]"});
  CHECK(found_in(c) == s.found());
  CHECK(forecast_of(c).obstacle == failover_obstacle{obstacle_kind::no_quorum, n2, {}, {}, {n1}});
  const auto planned = answer_plan(c.s, {}, n1, {}, c.clock);
  CHECK(planned.others.empty());
  CHECK(std::ranges::count(planned.waits, wait_reason::unclean, &wait_line::why) == 0);
  request(c, {.kind = command::directive_kind::target_role, .subject = "vip", .role = config::role::stopped});
  const shown missed(c, apart(n1, {.why_not = obstacle::peer_serves}));
  CHECK(missed.row() == "n2 waiting");
  CHECK(missed.why == "vip runs on n2, which is cut off and has missed a stop, ban or standby");
}

TEST_CASE("only the other resources of a lost node wait for fencing") {
  auto c = running_pair("n2", plain_pair({plain("db")}));
  cluster::test::cut_off_serving(c);
  CHECK(std::ranges::count(found_in(c), "no-fence-device n2 [db]") == 1);
}

TEST_CASE("a pair of addresses survives the loss of either node") {
  for (const auto* holder : {"n1", "n2"}) {
    const auto c = running_pair(holder);
    CHECK(forecast_of(c).tolerated_losses == 1);
    const auto planned = answer_plan(c.s, ask_plan{.failing = {node_name{holder}}}, n1, {}, c.clock);
    CHECK(planned.after == std::vector{running_line{vip, holder == n1.text ? n2 : n1, config::role::started}});
    CHECK_FALSE(planned.obstacle);
  }
}

TEST_CASE("the forecast of a pair names what keeps the survivor from serving") {
  auto c = running_pair("n1");
  SUBCASE("standby") {
    request(c, {.subject = "n2"});
    CHECK(forecast_of(c).obstacle == failover_obstacle{obstacle_kind::standby, n2, {}, {}, {n1}, {vip}});
  }
  SUBCASE("it is offline") {
    c.lose("n2");
    CHECK(forecast_of(c).obstacle == failover_obstacle{obstacle_kind::no_quorum, n2, {}, {}, {n1}, {vip}});
  }
  CHECK(forecast_of(c).pair_addresses.empty());
}

TEST_CASE("other resources of a pair still need the voter") {
  const auto forecast = forecast_of(running_pair("n1", plain_pair({plain("db")})));
  CHECK(forecast.tolerated_losses == 0);
  CHECK(forecast.obstacle->kind == obstacle_kind::single_voter);
  CHECK(forecast.pair_addresses == std::vector{vip});
}

} // namespace troupe::console::pair_status_test

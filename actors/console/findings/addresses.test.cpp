#include "actors/cluster/testing/address_steps.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/why.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/findings/testing.hpp"

namespace troupe::console::address_findings_test {

using namespace supervisor::ready_test;
using cluster::test::address_cluster, cluster::test::lapse;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};

config::cluster with_monitors(config::cluster c) {
  for (auto& r : c.resources) r.monitors = {{std::chrono::seconds{10}, std::chrono::seconds{20}, {}}};
  return c;
}

// Every resource runs on n1.
struct served : planned {
  explicit served(const config::cluster& c = address_cluster())
    : planned(with_monitors(c)) {
    for (const auto& r : c.resources) assign(r.name.text.c_str(), {"n1"});
    settle();
  }
  void fail_over() {
    lapse(*this, "n1", "n2");
    lapse(*this, "n1", "n3");
    lose("n1");
    assign("vip", {"n2"});
    run("vip", "n2");
  }
  void maintain(bool on) {
    REQUIRE(operator_says(command::directive{command::directive_kind::maintenance, "vip", !on}) == refusal::none);
  }
  [[nodiscard]] lines found() const {
    lines out;
    for (const auto& f : cluster_findings(s, clock)) out.push_back(signature_of(f));
    return out;
  }
  [[nodiscard]] bool has(const std::string& signature) const { return std::ranges::count(found(), signature) == 1; }
};

TEST_CASE("a cluster of addresses needs no fencing, and a lost node is only offline") {
  served c;
  CHECK(c.found().empty());
  c.fail_over();
  CHECK(c.found() == lines{"node-lost n1", "quorum-at-risk n1 [n1]"});
  const auto why = explain(c.s, {}, "n1").value();
  CHECK(why.now.at(0).starts_with("n1 is offline since "));
  CHECK(why.now.at(1) == "the address lease of n1 has expired");
  CHECK(why.others.empty());
}

TEST_CASE("only a clone with an independent instance on every node needs no fencing") {
  auto proxy = plain("proxy");
  proxy.clone.emplace();
  const auto by_lease = [&] { return whole_status(planned(address_cluster({proxy})).s, {}).fails_over_by_lease; };
  CHECK(by_lease());
  proxy.clone->max = 2;
  CHECK_FALSE(by_lease());
  proxy.clone = config::clone_options{.max = {}, .notify = true};
  CHECK_FALSE(by_lease());
}

TEST_CASE("a node that is always fenced does not make the holders of addresses need a device") {
  auto c = address_cluster();
  c.fencing = config::fencing_policy::devices;
  c.nodes.back().always_fence = true;
  const auto all = whole_status(planned(c).s, {}).findings;
  CHECK(std::ranges::count(all, finding_kind::node_without_fence_device, &finding::kind) == 0);
  CHECK(std::ranges::count(all, finding_kind::node_not_fenceable, &finding::kind) == 1);
}

TEST_CASE("a database on a lost node waits for fencing after the address has moved") {
  served c(address_cluster({plain("db")}));
  c.fail_over();
  CHECK(c.has("no-fence-device n1 [db]"));
  CHECK(c.has("fencing-not-configured"));
}

TEST_CASE("an address on a lost node says what it waits for") {
  served c;
  SUBCASE("its lease") {
    c.lose("n1");
    CHECK(c.has("address-lease-expiring n1 [vip]"));
    CHECK(whole_status(c.s, c.clock).proofs.empty());
  }
  SUBCASE("it is or was in maintenance") {
    c.maintain(true);
    c.lose("n1");
    CHECK(c.has("address-pinned n1 [vip]"));
    c.maintain(false);
    CHECK(c.has("address-unguarded n1 [vip]"));
  }
  SUBCASE("too few voters") {
    c.lose("n1");
    c.lose("n3");
    CHECK(c.has("address-lease-unproved n1 [n3 vip]"));
  }
}

TEST_CASE("a lapse is reported when it has lasted, and an expiry until the node confirms it") {
  served c;
  lapse(c, "n1", "n2");
  CHECK(c.found().empty());
  c.clock += lasting_lapse;
  CHECK(c.found() == lines{"address-lease-lapsed n1 [n2]"});
  lapse(c, "n1", "n3");
  CHECK(c.has("address-lease-expired n1"));
  cluster::test::confirm_lease(c, "n1");
  CHECK_FALSE(c.has("address-lease-expired n1"));
}

TEST_CASE("fewer than three voters are told to add a witness") {
  served c;
  c.say(command::voters_elected{{{n1, journal_id{1}}}});
  CHECK(c.has("address-needs-witness [n1 vip]"));
  CHECK(c.has("fencing-not-configured"));
}

TEST_CASE("a node without quorum does not show an address as served when its lease may have run out") {
  const served c;
  const auto whole = std::make_shared<const cluster::state>(c.s);
  own_knowledge known{n1, true, {}, {}};
  const auto holders = [&] {
    return whole_status(*as_known_here(whole, with_lapsed_addresses(c.s, known)), c.clock).holders;
  };
  CHECK(holders().at(0).now == phase::running);
  known.unled_for = c.s.config().value.tolerate;
  CHECK(holders().empty());
  known.answering = {n2};
  CHECK(holders().at(0).now == phase::unknown);
}

} // namespace troupe::console::address_findings_test

#include "actors/cluster/testing/tracking.hpp"
#include "actors/console/findings/finders.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::console::tracking_findings_test {

using address::verdict;
using cluster::test::http_track;
using cluster::test::tracked_address;

struct held_on_n1 : cluster::test::script {
  static config::cluster cluster_with(config::resource r) {
    auto c = cluster::test::three_nodes();
    c.resources = {std::move(r)};
    return c;
  }
  explicit held_on_n1(config::resource r)
    : script(cluster_with(std::move(r))) {
    for (const auto* name : {"n1", "n2", "n3"}) {
      join(name);
      probe(name, "vip");
    }
    run("vip", "n1");
  }
  std::string after(const char* name, const std::vector<verdict>& verdicts) {
    REQUIRE(report_tracking(*this, name, "vip", verdicts) == refusal::none);
    std::string out;
    for (const auto& f : tracking_findings(s)) out += signature_of(f) + ";";
    return out;
  }
};

TEST_CASE("a node is cut off only if a peer that reaches another node says so") {
  held_on_n1 c(tracked_address("vip", "10.0.0.200/24"));
  const auto link = cluster::conditions_of(c.s.config().value.resources.front()).front().id;
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  const auto after = [&](const char* name, const std::vector<node_name>& reached,
                         const std::vector<node_name>& silent) {
    const address::tracking_results results{{{link, verdict::holds}}, {{link, "ip", "mac", reached, silent, true}}};
    REQUIRE(c.say(command::address_report{node_name{name}, c.session(name), results}, name) == refusal::none);
    const auto found = tracking_findings(c.s);
    return found.empty() ? std::string{} : signature_of(found.front());
  };
  CHECK(after("n2", {n1, n3}, {}).empty());
  CHECK(after("n3", {n1, n2}, {}).empty());
  CHECK(after("n1", {}, {n2, n3}).empty()); // as if both had just died
  CHECK(after("n2", {n3}, {n1}).empty());
  CHECK(after("n3", {n2}, {n1}).starts_with("address-unreachable n1"));
  CHECK(after("n1", {node_name{"n4"}}, {n2, n3}).starts_with("address-network-silent")); // two parts
  after("n1", {}, {n2, n3});
  after("n2", {}, {n1, n3});
  CHECK(after("n3", {}, {n1, n2}).starts_with("address-network-silent"));
}

TEST_CASE("a failed track or link is a warning on a candidate, and critical on the holder") {
  using enum verdict;
  held_on_n1 c(tracked_address("vip", "10.0.0.200/24", {http_track("http://a/"), http_track("http://b/", 10)}));
  CHECK(c.after("n2", {holds, falling, unknown}).empty());
  CHECK(c.after("n2", {holds, rising}) == "track-failed n2 vip;");
  CHECK(c.after("n2", {failed, failed}) == "no-carrier n2 vip;");
  CHECK(urgency_of(describe(tracking_findings(c.s).at(0))) == urgency::warning);
  REQUIRE(c.operator_says(command::directive{.kind = command::directive_kind::standby, .subject = "n2"}) ==
          refusal::none);
  CHECK(c.after("n1", {holds, holds, failed}) == "track-failed n1 vip;");
  CHECK(c.after("n1", {holds, failed, failed}) == "track-failed-on-holder n1 vip;");
  CHECK(urgency_of(describe(tracking_findings(c.s).at(0))) == urgency::critical);
}

TEST_CASE("a lost carrier under IPaddr2 is a finding") {
  auto r = tracked_address("vip", "10.0.0.200");
  r.agent = {"ocf", "heartbeat", "IPaddr2"};
  held_on_n1 c(r);
  CHECK(c.after("n1", {verdict::failed}) == "no-carrier-on-holder n1 vip;");
}

} // namespace troupe::console::tracking_findings_test

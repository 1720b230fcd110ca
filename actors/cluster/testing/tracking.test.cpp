#include "actors/cluster/testing/tracking.hpp"

#include "messages/embedded/codec.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::tracking_test {

using namespace test;
using enum address::verdict;

const node_name n1{"n1"};
const resource_name vip{"vip"};

config::cluster with_tracks(std::vector<config::track> tracks) {
  auto c = three_nodes();
  c.resources = {tracked_address("vip", "10.0.0.200/24", std::move(tracks))};
  return c;
}

struct reported : script {
  reported()
    : script(with_tracks({http_track("http://a/"), http_track("http://b/")})) {
    for (const auto* name : {"n1", "n2", "n3"}) join(name);
    REQUIRE(report_tracking(*this, "n1", "vip", {holds, failed, holds}) == refusal::none);
  }
  [[nodiscard]] std::size_t results() const {
    const auto* record = s.find(tracking_key{n1});
    return record != nullptr ? record->value.conditions.size() : 0;
  }
  refusal send(address::tracking_results what) {
    return say(command::address_report{n1, session("n1"), std::move(what)});
  }
};

TEST_CASE("tracking results survive a daemon restart, and end with the boot or the loss of the node") {
  reported c;
  REQUIRE(c.join("n1") == refusal::none);
  CHECK(c.results() == 3);
  CHECK(is_unfit(c.s, vip, n1));
  SUBCASE("reboot") {
    REQUIRE(c.join("n1", 2) == refusal::none);
  }
  SUBCASE("loss") {
    REQUIRE(c.lose("n1") == refusal::none);
    CHECK(report_tracking(c, "n1", "vip", {holds}) == refusal::not_joined);
  }
  CHECK(c.results() == 0);
}

TEST_CASE("a tracking result stays with its track when the list changes") {
  reported c;
  const auto old_report = c.s.find(tracking_key{n1})->value;
  REQUIRE(reconfigure(c, with_tracks({http_track("http://b/"), http_track("http://a/")})) == refusal::none);
  CHECK(c.results() == 3);
  REQUIRE(reconfigure(c, with_tracks({http_track("http://b/")})) == refusal::none);
  CHECK(c.results() == 2);
  CHECK(!is_unfit(c.s, vip, n1));
  CHECK(c.send(old_report) == refusal::none);
  CHECK(c.results() == 2);
  REQUIRE(reconfigure(c, three_nodes()) == refusal::none);
  CHECK(c.s.all<tracking_key>().empty());
}

TEST_CASE("tracking results are sorted and limited") {
  reported c;
  const auto numbered = [](std::size_t count, const std::string& cause) {
    address::tracking_results out;
    for (std::size_t i = 0; i < count; ++i) out.conditions.push_back({address::condition_id{i}, failed, cause});
    return out;
  };
  auto twice = numbered(2, "");
  twice.conditions[1].id = twice.conditions[0].id;
  CHECK(c.send(twice) == refusal::bad_config);
  CHECK(c.send(numbered(address::max_results + 1, "")) == refusal::too_large);
  CHECK(c.send(numbered(address::max_causes + 1, "x")) == refusal::too_large);
  CHECK(c.send(numbered(1, std::string(address::max_cause_bytes + 1, 'x'))) == refusal::too_large);

  auto largest = numbered(address::max_results, "");
  largest.conditions.back() = {address::condition_id{~std::uint64_t{0}}, rising,
                               std::string(address::max_cause_bytes, 'x')};
  CHECK(c.send(largest) == refusal::none);
  const auto decoded = embedded::decode<address::tracking_results>(embedded::encode(largest));
  REQUIRE(decoded.has_value());
  CHECK(*decoded == largest);
}

TEST_CASE("a node tests no address that the configuration never allows there") {
  auto c = with_tracks({});
  c.nodes[1].witness = true;
  c.locations = {{"vip", node_name{"n3"}, score::minus_infinity()}};
  CHECK(tracked_on(c, n1).size() == 1);
  CHECK(tracked_on(c, node_name{"n2"}).empty());
  CHECK(tracked_on(c, node_name{"n3"}).empty());
  CHECK(tracked_on(three_nodes(), n1).empty());
}

TEST_CASE("the link of IPaddr2 and similar agents is read from their parameters") {
  const auto link_of = [](const char* type, config::parameters params) {
    config::resource r;
    r.agent = {"ocf", "heartbeat", type};
    r.params = std::move(params);
    const auto found = conditions_of(r);
    return found.empty() ? "none" : config::to_text(*found[0].link) + " " + found[0].link->interface;
  };
  CHECK(link_of("IPaddr2", {{"ip", "10.0.0.9"}, {"cidr_netmask", "24"}, {"nic", "eth1:0"}}) == "10.0.0.9/24 eth1");
  CHECK(link_of("IPaddr", {{"ip", "10.0.0.9"}, {"cidr_netmask", "255.255.255.0"}}) == "10.0.0.9/32 ");
  CHECK(link_of("IPv6addr", {{"ipv6addr", "fd00::9/64"}}) == "fd00::9/64 ");
  CHECK(link_of("IPaddr2", {{"ip", "www.example.org"}}) == "none");
  CHECK(link_of("Dummy", {{"ip", "10.0.0.9"}}) == "none");
}

} // namespace troupe::cluster::tracking_test

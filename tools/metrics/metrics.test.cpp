#include "tools/metrics/metrics.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <limits>

namespace troupe::metrics_test {

using namespace troupe::console;
using namespace std::chrono_literals;
using metrics::answers, metrics::labels;

member_line member(const char* name, presence here = presence::joined) {
  member_line m;
  m.node = node_name{name};
  m.here = here;
  return m;
}

// n1 leads and runs db, n2 is lost with the broken web, n3 is on standby.
answers three() {
  cluster_status c;
  c.name = "shop";
  c.fencing = config::fencing_policy::devices;
  c.members = {member("n1"), member("n2", presence::lost), member("n3")};
  for (const auto* n : {"n1", "n2", "n3"}) c.voters.push_back({node_name{n}, standing::votes});
  c.holders = {{resource_name{"db"}, 0, node_name{"n1"}, phase::running, config::role::promoted, 0, {}},
               {resource_name{"web"}, 0, node_name{"n2"}, phase::stop_failed, config::role::started, 1, {}}};
  c.failures = {{resource_name{"web"}, node_name{"n2"}, 3, {}, 1, ""}};
  directive_line standby;
  standby.kind = command::directive_kind::standby;
  standby.subject = "n3";
  standby.left = 90s;
  c.directives = {standby};
  for (const auto* r : {"db", "web"}) {
    service_line s;
    s.resource = resource_name{r};
    s.now = r == std::string("db") ? service_state::good : service_state::waits;
    c.services.push_back(s);
  }
  node_status s;
  s.node = node_name{"n1"};
  s.session = session_id{4};
  s.cluster = c;
  s.links = {{node_name{"n3"}, true, true}};
  s.replica = {part::leader, node_name{"n1"}, slot_number{30}, slot_number{30}, {}};

  config_answer a;
  a.configuration.fencing = config::fencing_policy::devices;
  config::resource db, web;
  db.name = resource_name{"db"};
  db.agent = {"ocf", "heartbeat", "pgsql"};
  db.failure_threshold = 3;
  web.name = resource_name{"web"};
  web.agent = {"systemd", "", "nginx"};
  a.configuration.resources = {db, web};
  a.configuration.groups = {{config::group_name{"front"}, {resource_name{"web"}}, {}}};
  a.configuration.locations = {{"db", node_name{"n3"}, score::minus_infinity()}};
  config::fence_device power;
  power.name = device_name{"power"};
  a.configuration.devices = {power};
  attribute_list said;
  said.items = {{node_name{"n3"}, command::lifetime::reboot, "trouble/fence/power", "no route"}};
  return {s, a, said};
}

// The one value with these labels, among others that it may have.
std::optional<double> value(const answers& of, const std::string& name, const labels& wanted = {}) {
  std::optional<double> out;
  for (const auto& f : metrics::families(of))
    for (const auto& s : f.samples)
      if (f.name == name &&
          std::ranges::all_of(wanted, [&](const auto& w) { return std::ranges::count(s.of, w) == 1; })) {
        CHECK_MESSAGE(!out, name << " has several");
        out = s.value;
      }
  return out;
}

TEST_CASE("nodes have the states that dashboards look for") {
  auto now = three();
  auto state = [&](const char* node, const char* status) {
    return value(now, "ha_cluster_pacemaker_nodes", {{"node", node}, {"status", status}, {"type", "member"}});
  };
  CHECK(state("n1", "dc") == 1);
  CHECK(state("n3", "dc") == 0);
  CHECK(state("n1", "online") == 1);
  CHECK(state("n2", "online") == 0);
  CHECK(state("n2", "unclean") == 1);
  CHECK(state("n3", "standby") == 1);
  CHECK(value(now, "ha_cluster_corosync_quorum_votes", {{"type", "total_votes"}}) == 2);
  CHECK(value(now, "ha_cluster_corosync_quorum_votes", {{"type", "quorum"}}) == 2);
  CHECK(value(now, "ha_cluster_corosync_quorate") == 1);
}

TEST_CASE("resources have their agent, group and failures") {
  auto now = three();
  CHECK(value(now, "ha_cluster_pacemaker_resources",
              {{"agent", "ocf:heartbeat:pgsql"}, {"node", "n1"}, {"role", "promoted"}, {"status", "active"}}) == 1);
  CHECK(value(now, "ha_cluster_pacemaker_resources",
              {{"agent", "systemd:nginx"}, {"group", "front"}, {"node", "n2"}, {"status", "blocked"}}) == 1);
  CHECK(value(now, "ha_cluster_pacemaker_fail_count", {{"node", "n2"}, {"resource", "web"}}) == 3);
  CHECK(value(now, "ha_cluster_pacemaker_migration_threshold", {{"resource", "db"}}) == 3);
  CHECK(value(now, "ha_cluster_pacemaker_location_constraints", {{"node", "n3"}, {"resource", "db"}}) ==
        -std::numeric_limits<double>::infinity());
  CHECK(value(now, "troupe_service_as_wanted", {{"resource", "web"}}) == 0);
}

TEST_CASE("a fence device is told by each node that may use it") {
  auto now = three();
  CHECK(value(now, "troupe_fence_device_usable", {{"device", "power"}, {"node", "n1"}}) == 1);
  CHECK(value(now, "troupe_fence_device_usable", {{"device", "power"}, {"node", "n3"}}) == 0);
  CHECK_FALSE(value(now, "troupe_fence_device_usable", {{"device", "power"}, {"node", "n2"}})); // it is lost
  CHECK(value(now, "troupe_directive_expires_seconds", {{"kind", "standby"}, {"subject", "n3"}}) == 90);
}

TEST_CASE("a disk has one series, for dashboards count them") {
  auto now = three();
  auto& device = now.config->configuration.devices[0];
  device.agent = "sbd";
  device.params = {{"devices", "/dev/a,/dev/b"}};
  CHECK(value(now, "ha_cluster_sbd_devices", {{"device", "/dev/a"}, {"status", "unhealthy"}}) == 1);
  CHECK_FALSE(value(now, "ha_cluster_sbd_devices", {{"status", "healthy"}}));
  now.attributes->items.clear();
  CHECK(value(now, "ha_cluster_sbd_devices", {{"device", "/dev/b"}, {"status", "healthy"}}) == 1);
  CHECK_FALSE(value(now, "ha_cluster_sbd_devices", {{"status", "unhealthy"}}));
}

TEST_CASE("no series has two values, and a silent daemon has one metric") {
  for (const auto& f : metrics::families(three()))
    for (const auto& s : f.samples)
      CHECK_MESSAGE(std::ranges::count(f.samples, s.of, &metrics::sample::of) == 1, f.name);
  auto silent = metrics::families({});
  REQUIRE(silent.size() == 1);
  CHECK(silent[0].name == "troupe_up");
  CHECK(silent[0].samples == std::vector<metrics::sample>{{{}, 0}});
}

TEST_CASE("an unreachable node is not online, and its resources are not active") {
  auto now = three();
  auto& s = *now.status;
  s.cluster->holders[0].node = node_name{"n3"};
  s.links.clear();
  SUBCASE("no quorum") {
    s.replica = {.as = part::follower};
    s.unled = 60s;
  }
  SUBCASE("lost") {
    s.cluster->members[2].here = presence::lost;
  }
  SUBCASE("suspected") {
    s.cluster->members[2].here = presence::suspected;
  }
  CHECK(value(now, "ha_cluster_pacemaker_nodes", {{"node", "n1"}, {"status", "online"}}) == 1);
  CHECK(value(now, "ha_cluster_pacemaker_nodes", {{"node", "n3"}, {"status", "online"}}) == 0);
  CHECK(value(now, "ha_cluster_corosync_quorum_votes", {{"type", "total_votes"}}) == 1);
  CHECK(value(now, "ha_cluster_pacemaker_resources", {{"resource", "db"}, {"status", "active"}}) == 0);
  CHECK(value(now, "ha_cluster_pacemaker_resources", {{"resource", "db"}, {"status", "blocked"}}) == 1);
  CHECK(value(now, "troupe_service_as_wanted", {{"resource", "db"}}) == 0);
}

} // namespace troupe::metrics_test

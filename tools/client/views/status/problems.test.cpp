#include "messages/findings/kinds.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

TEST_CASE("status: a confirmation is advised only if the cluster can accept it") {
  const auto advice = [](const node_status& s) {
    for (const auto& f : flattened(assess_health(s).problems))
      if (f.kind == finding_kind::fencing_failed) return f.next_command;
    return std::string("no finding");
  };
  auto s = failing_fencing();
  CHECK(advice(s) == "troupe fence n2 --confirmed-off --reason TEXT");
  auto tested = s;
  std::ranges::find(tested.cluster->members, n2, &member_line::node)->here = presence::joined;
  tested.cluster->directives.push_back({.kind = command::directive_kind::fence, .subject = "n2"});
  CHECK(advice(tested) == "troupe fence n2 --take-back");
  s.replica.leader = {};
  s.unled = 1min;
  s.links.clear();
  CHECK(advice(s) == "");
}

TEST_CASE("status: failed fencing is one problem, with the device errors and all dependent resources") {
  auto s = failing_fencing();
  add(s.cluster->findings, {.kind = finding_kind::fence_device_failing, .node = n1, .device = device_name{"kvm"}});
  CHECK(outline(s) ==
        "fencing-failed n2 kvm < resources-blocked n2 [db vip haproxy redis], fencing-in-progress n2 [n1], "
        "node-unclean n2, quorum-at-risk n2 [n2], fence-device-failing n1 kvm");
  auto json = status_json(s);
  CHECK(json["health"] == "critical");
  CHECK(json["findings"][0]["caused_by"] == nullptr);
  CHECK(json["findings"][1]["caused_by"] == 0);
}

TEST_CASE("status: an unrelated failure is a separate problem") {
  auto s = failing_fencing();
  s.cluster->services.push_back(service("mail", {"n1"}, service_state::due));
  s.cluster->failures = {{.resource = resource_name{"mail"}, .node = n1, .failed_starts = 1}};
  CHECK(outline(s).ends_with("; start-failed n1 mail < action-scheduled mail"));
}

TEST_CASE("status: lost quorum is one problem") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.replica.leader = {};
  s.links = {{n2}, {n3}};
  c.members[2].here = presence::down;
  CHECK(outline(s) == "no-quorum [n2 n3] < resources-unknown [db redis], peers-unreachable [n2 n3], node-fenced n3");
}

TEST_CASE("status: an election is a problem only if it lasts") {
  auto s = healthy();
  s.replica.leader = {};
  s.links = {{n2, true, true}, {n3, true, true}};
  s.unled = 500ms;
  CHECK(outline(s) == "leader-election");
  s.unled = 5s;
  CHECK(outline(s) == "no-leader");
}

TEST_CASE("status: resources that can run nowhere are listed under what they need") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.holders.clear();
  c.services.pop_back();
  for (auto& line : c.services) line.now = service_state::nowhere;
  CHECK(outline(s) == "no-eligible-node db [db vip haproxy]");
  c.services[1].needs_resource = db;
  c.services[2].needs_resource = vip;
  SUBCASE("a failed dependency") {
    c.failures = {{.resource = db, .node = n1, .failed_starts = 1}};
    CHECK(outline(s) == "start-failed n1 db < resources-blocked db [vip haproxy], no-eligible-node db [db]");
  }
  SUBCASE("a stopped dependency") {
    c.services[0].now = service_state::stopped;
    CHECK(outline(s) == "dependency-stopped db [db] < resources-blocked db [vip haproxy]");
  }
  SUBCASE("an offline node") {
    c.members[1].here = presence::down;
    c.services[0].needs_node = n2;
    CHECK(outline(s) == "node-fenced n2 < resources-blocked [db vip haproxy], quorum-at-risk n2 [n2]");
  }
  SUBCASE("a cycle") {
    c.services[0].needs_resource = haproxy;
    CHECK(cli::problems(s).size() == 1);
  }
}

TEST_CASE("status: nothing is shown as running on a lost or suspected node") {
  for (const auto state : {presence::lost, presence::suspected, presence::down}) {
    auto s = healthy();
    s.cluster->members[1].here = state;
    const auto view = cli::view_of(s);
    CHECK(view.services[0].runs_on == "-");
    CHECK(view.services[0].is == cli::health::danger);
    CHECK(view.services[3].runs_on == "n1");
    CHECK(view.nodes[1].running == 0);
    CHECK(status_json(s)["cluster"]["holders"][0]["phase"] == "unknown");
    CHECK(status_json(s)["cluster"]["services"][0]["state"] == "waits");
    CHECK(status_json(s, {.state = "running"})["cluster"]["services"].size() == 2);
  }
}

TEST_CASE("status: a new cluster is in progress, unless its nodes stay away") {
  auto s = healthy();
  auto& c = *s.cluster;
  c.holders.clear();
  for (auto& m : c.members) m.here = presence::never_seen;
  for (auto& line : c.services) line.now = service_state::not_placed;
  s.session.reset();
  s.replica.leader = {};
  s.links = {{n2}, {n3}};
  s.unled = 1s;
  CHECK(outline(s).starts_with("cluster-starting"));
  CHECK(status_json(s)["health"] == "in-progress");
  s.unled = 1min;
  CHECK(outline(s).starts_with("no-quorum"));
  s.replica.leader = n1;
  c.members[0].here = presence::joined;
  s.links = {{n2, true}, {n3, true}};
  CHECK(status_json(s)["health"] == "in-progress");
}

TEST_CASE("status: a thousand problems of one kind are cut, but not the lists in JSON") {
  auto s = healthy();
  auto& c = *s.cluster;
  for (int i = 0; i < 1000; ++i)
    c.waits.push_back({resource_name{"r" + std::to_string(i)}, 0, n2, wait_reason::turn, "waits"});
  CHECK(cli::problems(s).size() == 51);
  CHECK(find_kind(s, finding_kind::truncated).value().count == 950);
  CHECK(status_json(s)["cluster"]["waits"].size() == 1000);
}

} // namespace troupe::status_test

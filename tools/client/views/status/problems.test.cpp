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

TEST_CASE("status: lost quorum is one problem") {
  auto s = healthy();
  auto& c = *s.cluster;
  s.replica.leader = {};
  s.links = {{n2}, {n3}};
  c.members[2].here = presence::down;
  for (auto* line : {&c.services.front(), &c.services.back()}) blame(*line, diagnosis::blocker_kind::no_quorum, n1);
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

TEST_CASE("status: nothing is shown as running on a lost or suspected node") {
  for (const auto state : {presence::lost, presence::suspected, presence::down}) {
    auto s = healthy();
    s.cluster->members[1].here = state;
    blame(s.cluster->services[0], diagnosis::blocker_kind::node_unclean, n2);
    const auto view = cli::view_of(judged(s));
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
  for (auto& line : c.services) {
    line.now = service_state::not_placed;
    blame(line, diagnosis::blocker_kind::not_placed);
  }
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
  for (int i = 0; i < 1000; ++i) {
    auto& line = c.services.emplace_back(service(("r" + std::to_string(i)).c_str(), {"n2"}, service_state::waits));
    blame(line, diagnosis::blocker_kind::waiting);
    c.waits.push_back({line.resource, 0, n2, wait_reason::turn, "waits"});
  }
  CHECK(problems(s).size() == 51);
  CHECK(find_kind(s, finding_kind::truncated).value().count == 950);
  CHECK(status_json(s)["cluster"]["waits"].size() == 1000);
}

} // namespace troupe::status_test

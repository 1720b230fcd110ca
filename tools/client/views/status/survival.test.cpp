#include "tools/client/views/status/survival.hpp"

#include "messages/level.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::survival_test {

using console::presence;

// `here`: those that have joined; all are configured. The first `voters` of them vote.
std::string said(std::initializer_list<bool> here, std::size_t voters, std::uint32_t level = known_level,
                 config::fencing_policy fencing = config::fencing_policy::devices) {
  console::cluster_status c;
  c.level = level;
  c.fencing = fencing;
  for (bool joined : here) {
    console::member_line m;
    m.node = node_name{"n" + std::to_string(c.members.size() + 1)};
    m.here = joined ? presence::joined : presence::lost;
    if (c.voters.size() < voters) c.voters.push_back({m.node, console::standing::votes});
    c.members.push_back(m);
  }
  console::node_status s;
  s.cluster = c;
  s.replica.leader = node_name{"n1"};
  return survival_text(s);
}

TEST_CASE("how many may be lost") {
  CHECK(said({true, true, true}, 3) == "survives the loss of any one node");
  CHECK(said({true, true, true, true, true}, 5) == "survives the loss of any 2 nodes");
  CHECK(said({true, true, false}, 3) == "one more loss stops it: n3 is to come back first");
  CHECK(said({true, true, true, true}, 4) == "survives the loss of any 2 nodes");
  CHECK(said({true, true, true, true}, 4, 6) == "survives the loss of any one node");
  CHECK(said({true}, 1) == "does not survive the loss of n1, its only node");
}

TEST_CASE("two nodes") {
  CHECK(said({true, true}, 2) == "survives the loss of either node");
  CHECK(said({true, false}, 1) == "one more loss stops it: n2 is to come back first");
  CHECK(said({true, true}, 1, known_level, config::fencing_policy::none) ==
        "does not survive the loss of n1, which alone has a vote; what helps: a fence device for each node, or a third "
        "node");
  CHECK(said({true, true}, 1, 6) ==
        "does not survive the loss of n1, which alone has a vote; what helps: `troupe raise-level`, and a fence device "
        "for each node");
}

TEST_CASE("the voters may go on where services do not") {
  console::node_status s;
  s.replica.leader = node_name{"n1"};
  auto& c = s.cluster.emplace();
  c.level = known_level;
  c.fencing = config::fencing_policy::devices;
  auto add = [&](const char* name) {
    c.members.push_back({.node = node_name{name}, .here = presence::joined});
    c.voters.push_back({node_name{name}, console::standing::votes});
  };
  add("n1");
  add("n2");
  c.holders.push_back({.resource = resource_name{"db"}, .node = node_name{"n1"}});
  SUBCASE("the other node is on standby") {
    c.directives.push_back({.kind = command::directive_kind::standby, .subject = "n2"});
    CHECK(survival_text(s) == "survives the loss of either node; but services have no other node than n1; what helps: "
                              "`troupe unstandby n2`");
  }
  SUBCASE("the other node is in maintenance") {
    c.directives.push_back({.kind = command::directive_kind::maintenance, .subject = "n2"});
    CHECK(survival_text(s).ends_with("no other node than n1; what helps: `troupe maintenance off n2`"));
    add("n3");
    CHECK(survival_text(s) == "survives the loss of any one node");
  }
  SUBCASE("the resource or its node is in maintenance") {
    for (std::string subject : {"db", "n1"}) {
      c.directives = {{.kind = command::directive_kind::maintenance, .subject = subject}};
      CHECK(survival_text(s).ends_with("can block a failover; what helps: `troupe maintenance off " + subject + "`"));
    }
  }
  SUBCASE("the whole cluster is in maintenance") {
    c.directives.push_back({.kind = command::directive_kind::maintenance});
    CHECK(survival_text(s) ==
          "one more loss stops it: nobody is proved dead in maintenance; what helps: `troupe maintenance off`");
    add("w");
    CHECK(survival_text(s) ==
          "survives the loss of any one node; but no service would move; what helps: `troupe maintenance off`");
  }
  SUBCASE("the witness passes on what both say") {
    add("w");
    c.members[1].cut_from = node_name{"n1"};
    CHECK(survival_text(s) == "one more loss can stop it: the link between n2 and n1 is to be mended first");
  }
  SUBCASE("no device works") {
    c.members[0].unprovable = true;
    CHECK(survival_text(s) ==
          "does not survive the loss of n1, whose death nothing could prove; what helps: a fence device that works");
    add("w");
    CHECK(survival_text(s) == "survives the loss of any one node; but what runs on n1 would wait for your word; what "
                              "helps: a fence device that works");
    c.members[1].shut_out = true;
    CHECK(survival_text(s).ends_with("would wait for your word; what helps: a reboot of n2"));
  }
}

} // namespace troupe::cli::survival_test

// What is decided for what only a CIB can say: guests, remote nodes and bundles; and how it is shown.
#include "tools/pacemaker/cib/cib_fixture.hpp"
#include "tools/pacemaker/simulate/plan_text.hpp"
#include "tools/pacemaker/simulate/status_text.hpp"
#include "tools/pacemaker/simulate/what_if.hpp"
#include "tools/pacemaker/transition/schedule.hpp"

namespace troupe::pacemaker::simulate::simulate_test {

using namespace cib_fixture;

const std::string a_fence_device = R"(<primitive id="st" class="stonith" type="fence_x"/>)";

TEST_CASE("order: what comes after a bundle restarts when a replica starts, on whichever node") {
  auto i = read_cib({.constraints = R"(<rsc_order id="o" first="box" then="a"/>)" + located("box", "n1", "-INFINITY"),
                     .resources = box("", "replicas=\"1\"", with_addresses),
                     .on_n1 = started("a")});
  CHECK(does(i, "Restart    a ( n1 )"));
}

TEST_CASE("colocation: a bundle of several replicas takes its nodes before what it would like to be with") {
  auto i = read_cib({.constraints = R"(<rsc_colocation id="c" rsc="box" with-rsc="a" score="50"/>)",
                     .resources_first = box("", "replicas=\"3\"", with_addresses)});
  CHECK(does(i, "Start      box-podman-0 ( n1 )"));
}

TEST_CASE("instances: a container's own address says nothing about its turn") {
  auto text = text_of(
      {.constraints = located("a", "n2", "INFINITY") + located("b", "n2", "INFINITY") + located("box", "n1", "1000"),
       .resources = box("", "replicas=\"2\"", with_addresses),
       .on_n1 = started("box-podman-1", "podman")});
  text.insert(text.find("</nodes>"), R"(<node id="3" uname="n3"/>)");
  text.replace(text.find("/></status>"), 2,
               "><lrm id=\"2\"><lrm_resources>" + started("box-podman-0", "podman") +
                   R"(</lrm_resources></lrm></node_state>
      <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>)");
  CHECK(does(imported_from(text), "Move       box-podman-0 ( n2 -> n3 )"));
}

const std::string a_disk_device =
    R"(<primitive id="st" class="stonith" type="fence_scsi">)" + meta("provides", "unfencing") + "</primitive>";

TEST_CASE("unfencing: what is unmanaged is not restarted for it, and so keeps nothing from starting again") {
  auto i = read_cib({.constraints = R"(<rsc_order id="o" first="db" then="a"/>)" + located("a", "n1", "100"),
                     .resources = a_disk_device + primitive("db", "D", meta("is-managed", "false")),
                     .on_n1 = started("db") + started("a"),
                     .fencing = true});
  CHECK(does(i, "Restart    a ( n1 )"));
}

TEST_CASE("unfencing: nothing is looked for in a guest that is down, so it is not let in for that") {
  std::string elsewhere;
  for (const char* r : {"a", "b", "c"}) elsewhere += located(r, "far", "-INFINITY");
  auto i = read_cib({.constraints = elsewhere, .resources = a_disk_device + way_to_far, .fencing = true});
  CHECK(does(i, "Fence (on) n1"));
  CHECK_FALSE(does(i, "Fence (on) far"));
}

TEST_CASE("bundles: a container on a guest is connected to from that guest's host") {
  for (const std::string host : {"n1", "n2"}) {
    auto i = read_cib(
        {.constraints = located("vm", host, "INFINITY") + located("box", "far", "INFINITY"),
         .resources = primitive("vm", "V", meta("remote-node", "far")) + box(primitive("inner", "D"), "replicas=\"1\""),
         .has_three = false});
    CHECK(does(i, "Start      box-podman-0 ( far )"));
    CHECK(does(i, ("Start      box-0 ( " + host + " )").c_str()));
  }
}

TEST_CASE("bundles: a container may run on a guest, if there is nothing inside of it that would be connected to") {
  for (bool something : {false, true}) {
    auto i =
        read_cib({.constraints = located("a", "n1", "-INFINITY") + located("box", "far", "100"),
                  .resources = R"(<primitive id="vm" class="ocf" provider="p" type="V">)" + meta("remote-node", "far") +
                               "</primitive>" + box(something ? primitive("inner", "D") : "", "replicas=\"1\"")});
    CHECK(does(i, "Start      box-podman-0 ( far )") == !something);
  }
}

TEST_CASE("bundles: one that is come upon again while its containers are placed counts them anew") {
  auto i = read_cib({.constraints = R"(<rsc_colocation id="ca" rsc="a" with-rsc="box" score="-100"/>
      <rsc_colocation id="cb" rsc="box" with-rsc="b" score="-100"/>
      <rsc_colocation id="cc" rsc="b" with-rsc="box" score="1"/>)",
                     .resources = box("", "replicas=\"2\"", with_addresses)});
  i.input.nodes[pacemaker::node_id{std::size_t{1}}].standby = true;
  CHECK(does(i, "Start      box-podman-1 ( n1 )")); // more than one a host
}

TEST_CASE("what stops says why, also if nothing but its place is gone") {
  auto i = read_cib({.constraints = located("a", "n1", "-INFINITY") + located("a", "n2", "-INFINITY"),
                     .on_n1 = started("a") + started("b")});
  CHECK(does(i, "Stop       a ( n1 )  due to node availability\n"));
  named(i, "b").target = pacemaker::role::stopped;
  CHECK(does(i, "Stop       b ( n1 )  due to target-role\n"));
}

TEST_CASE("bundles: what is inside waits for its own container, wherever another bundle stands in the alphabet") {
  auto ark = box(primitive("ark-in", "D"));
  ark.replace(ark.find("box"), 3, "ark");
  auto i = read_cib({.resources = ark + box(primitive("box-in", "D"))});
  for (auto& n : i.input.nodes) n.standby = true;
  CHECK(does(i, "Start      box-in:0 ( box-0 )"));
  CHECK(does(i, "Start      ark-in:0 ( ark-0 )"));
}

TEST_CASE("bundles: what failed hard inside is started there again, until it has failed as often as it may") {
  for (bool often : {false, true}) {
    auto failed = reported("in", "D", op("in", "start", "0", "0") + op("in", "monitor", "10000", "5"));
    auto i =
        read_cib({.resources = box(R"(<primitive id="in" class="ocf" provider="p" type="D">)" +
                                   meta("migration-threshold", "2") + "</primitive>"),
                  .on_n1 = box_is_up,
                  .states = state_behind("box-0", failed, nvpair("fail-count-in#monitor_10000", often ? "2" : "1"))});
    CHECK(does(i, often ? "Stop       in:0" : "Recover    in:0"));
  }
}

TEST_CASE("status: an instance on a node that left is listed nowhere") {
  auto i = read_cib({.resources = "<clone id=\"cl\">" + primitive("x", "D") + "</clone>", .on_n1 = started("x")});
  auto lines = [&] {
    auto all = reported_text(i.input, false);
    return all.substr(all.find("Clone Set"));
  };
  CHECK(lines() == "Clone Set: cl [x]:\n      * Started: [ n1 ]\n      * Stopped: [ n2 ]\n");
  i.input.settings.shutdown_lock = true; // so what is gone is asked what it had, without fencing, too
  i.input.nodes[pacemaker::node_id{std::size_t{0}}].in_membership = false;
  CHECK(lines() == "Clone Set: cl [x]:\n      * Stopped: [ n2 ]\n");
  auto& last = i.input.histories[0].operations[0];
  last.rc = 1; // nor is one that had failed
  last.status = pacemaker::operation_status::error;
  CHECK(lines() == "Clone Set: cl [x]:\n      * Stopped: [ n2 ]\n");
}

TEST_CASE("status: an instance that is shown by itself is not listed as stopped as well") {
  auto i = read_cib({.resources = "<clone id=\"cl\">" + primitive("x", "D") + "</clone>",
                     .on_n1 = reported("x", "D", op("x", "start", "0", "0") + op("x", "monitor", "10000", "1"))});
  auto all = reported_text(i.input, false);
  CHECK(all.find("FAILED n1\n") != std::string::npos);
  CHECK(all.find("Stopped: [ n2 ]") != std::string::npos);
}

TEST_CASE("status: what a lost ticket freezes is shown as the nodes report it") {
  auto i = read(R"(<rsc_ticket id="t" rsc="a" ticket="site" loss-policy="freeze"/>)");
  i.input.histories.push_back({.where = pacemaker::node_id{std::size_t{0}}, .what = i.input.top.front()});
  i.input.histories[0].operations.push_back(
      {.what = pacemaker::task::start, .call_id = 1, .rc = 0, .status = pacemaker::operation_status::done});
  auto line = [](const std::string& text) {
    return text.substr(text.find("* a"), text.find("* b") - text.find("* a"));
  };
  CHECK(line(status_text(i.input, pacemaker::unpack(i.input), true)).find("blocked") != std::string::npos);
  CHECK(line(reported_text(i.input, true)).find("Started n1\n") != std::string::npos);
}

TEST_CASE("status: an orphan on a node that is gone is listed only if it is not managed") {
  auto i = behind(way_to_far, "");
  i.input.settings.fencing = true; // then also who is gone is asked what it had
  named(i, "a").orphan = true;
  auto listed = [&] { return status_text(i.input, pacemaker::unpack(i.input), true).find("p:D") != std::string::npos; };
  CHECK_FALSE(listed());
  i.input.settings.stop_orphans = false;
  CHECK(listed());
}

TEST_CASE("execution: a guest that comes up is probed for what is configured, but not yet if its container comes up as "
          "well") {
  for (bool up : {true, false})
    for (bool configured : {true, false}) {
      auto i = behind(way_to_far, reported("box", "V", op("box", up ? "start" : "stop", "0", "0")));
      auto& a = named(i, "a");
      a.orphan = !configured;
      a.target = pacemaker::role::stopped;
      auto after = pacemaker::execute(i.input, pacemaker::schedule(i.input));
      bool kept = status_text(after, pacemaker::unpack(after), false).find("Started far") != std::string::npos;
      CHECK(kept == (!up || !configured));
    }
}

TEST_CASE("capacity: what is to run on a guest that finds no host waits for it, however small the guest is") {
  for (bool host : {true, false}) {
    auto i = behind(way_to_far, "");
    i.input.settings.strategy = pacemaker::placement::utilization;
    for (auto r : pacemaker::ids_of(i.input.resources)) {
      auto& it = i.input.resources[r];
      if (it.name == "a") it.uses = {{.kind = 0, .amount = 1}};
      for (auto n : {std::size_t{0}, std::size_t{1}})
        if (it.name == "a" || (it.name == "box" && !host))
          i.input.locations.push_back({.what = r, .where = pacemaker::node_id{n}, .weight = score::minus_infinity()});
    }
    CHECK(does(i, "Start      a ( far )") == !host);
  }
}

TEST_CASE("capacity: what a bundle's resource uses its containers need") {
  auto i = read_cib({.resources = box(R"(<primitive id="in" class="ocf" provider="p" type="D"><utilization id="u">)" +
                                          nvpair("ram", "3") + "</utilization></primitive>",
                                      "replicas=\"2\"", with_addresses)});
  CHECK(named(i, "in").uses.empty());
  for (auto name : {"box-podman-0", "box-podman-1"}) {
    REQUIRE(named(i, name).uses.size() == 1);
    CHECK(named(i, name).uses[0].amount == 3);
  }
}

TEST_CASE("status: a replica whose container is gone is nowhere, whatever its guest reported last") {
  auto i = replica_without_container();
  auto found = status_text(i.input, pacemaker::unpack(i.input), true);
  CHECK_MESSAGE(found.find("box-0\t(ocf:p:D):\t FAILED\n") != std::string::npos, found);
}

TEST_CASE("fencing: for a guest it is enough that its bundle is managed, though nothing may start without a device") {
  for (bool managed : {true, false}) {
    auto i = replica_without_container();
    if (!managed)
      for (auto& r : i.input.resources) r.managed = false;
    CHECK(does(i, "Fence (off) box-0") == managed);
  }
}

TEST_CASE("unfencing: a guest is let in when it comes up, not only later") {
  for (bool up : {true, false}) {
    auto i = behind(primitive("st", "D") + way_to_far, "");
    i.input.settings.fencing = true;
    for (auto r : pacemaker::ids_of(i.input.resources)) {
      auto& it = i.input.resources[r];
      if (it.name == "st") it.fence_device = it.unfences = true;
      if (it.name != "box" || up) continue;
      for (auto n : {std::size_t{0}, std::size_t{1}})
        i.input.locations.push_back({.what = r, .where = pacemaker::node_id{n}, .weight = score::minus_infinity()});
    }
    for (auto& n : i.input.nodes) n.unfenced = true; // it is still to be done
    CHECK(does(i, "Fence (on) far") == up);
  }
}

TEST_CASE("fencing: a remote node whose connection failed and has no place is not known, whatever was seen of it") {
  for (bool lost : {false, true}) {
    auto text = text_of({.constraints = located("far", "n1", "-INFINITY") + located("far", "n2", "-INFINITY"),
                         .resources = a_fence_device + primitive("far", "remote"),
                         .on_n1 = reported("far", "remote", op("far", "start", "0", lost ? "0" : "1")),
                         .states = state_behind("far", ""),
                         .fencing = true});
    if (lost) text.replace(text.find("in_ccm=\"true\""), 13, "in_ccm=\"false\"");
    auto why =
        lost ? "resources are in unknown state and connection is unrecoverable" : "the connection is unrecoverable";
    CHECK(does(imported_from(text), ("Fence (reboot) far '" + std::string{why} + "'").c_str()));
  }
}

TEST_CASE("guests: what runs on one whose connection is to stop does not start again") {
  for (bool leaves : {false, true}) {
    auto i =
        read_cib({.resources = box(primitive("in", "D")),
                  .on_n1 = box_is_up,
                  .states = state_behind("box-0", started("in"), nvpair("shutdown", leaves ? "1700000000" : "0"))});
    CHECK(does(i, leaves ? "Stop       in:0" : "Restart    in:0"));
  }
}

TEST_CASE("shutdown lock: a remote node that is configured no more shuts down with its connection") {
  for (bool locks : {false, true}) {
    auto link = started("far", "remote");
    link.replace(link.find("\"p\""), 3, "\"pacemaker\"");
    auto i = read_cib({.on_n1 = link,
                       .states = state_behind("far", started("a")),
                       .options = nvpair("shutdown-lock", locks ? "true" : "false")});
    CHECK(does(i, locks ? "Stop       a ( far )" : "Move       a ( far ->"));
  }
}

TEST_CASE("fence devices: one that is said to require fencing counts where it ran on what is lost") {
  for (std::string requires_what : {"fencing", "quorum", "unfencing"}) {
    auto i = read_cib({.resources = R"(<primitive id="st" class="stonith" type="fence_x">)" +
                                    meta("requires", requires_what) + "</primitive>",
                       .fencing = true});
    CHECK((named(i, "st").needs == pacemaker::requirement::fencing) == (requires_what == "fencing"));
    for (auto n : {std::size_t{0}, std::size_t{1}}) {
      pacemaker::history h{.where = pacemaker::node_id{n}, .what = i.input.top.back()};
      h.operations.push_back(
          {.what = pacemaker::task::start, .call_id = 1, .rc = 0, .status = pacemaker::operation_status::done});
      i.input.histories.push_back(h);
    }
    i.input.nodes[pacemaker::node_id{std::size_t{0}}].in_membership = false;
    CHECK(does(i, "st ( n1 -> n2 )") == (requires_what == "fencing"));
  }
}

TEST_CASE("unfencing: one resource that requires it is enough, or a default") {
  auto unfenced = [](const std::string& of_x, const std::string& defaults) {
    return does(read_cib({.resources = a_fence_device + primitive("x", "D", of_x),
                          .configuration = "<rsc_defaults>" + defaults + "</rsc_defaults>",
                          .fencing = true}),
                "Fence (on) n1");
  };
  CHECK(unfenced(meta("requires", "unfencing"), ""));
  CHECK(unfenced(meta("provides", "unfencing"), ""));
  CHECK_FALSE(unfenced(meta("requires", "fencing"), ""));
  CHECK(unfenced("", meta("requires", "unfencing")));
  CHECK_FALSE(unfenced("", meta("requires", "fencing")));
}

TEST_CASE("nodes: with an unmanaged connection a remote node is in maintenance") {
  for (bool managed : {true, false}) {
    auto i = behind(way_to_far, reported("box", "V", op("box", "start", "0", "0")) +
                                    reported("far", "remote", op("far", "start", "0", "0")));
    named(i, "far").managed = managed;
    named(i, "a").target = pacemaker::role::stopped;
    CHECK(does(i, "Stop       a ( far )") == managed);
  }
}

TEST_CASE("fencing: a guest whose container has nowhere to start is switched off, not rebooted") {
  auto i = behind(primitive("st", "D") + way_to_far, "");
  i.input.settings.fencing = true;
  for (auto r : pacemaker::ids_of(i.input.resources)) {
    if (i.input.resources[r].name == "st") i.input.resources[r].fence_device = true;
    if (i.input.resources[r].name != "box") continue;
    for (auto n : {std::size_t{0}, std::size_t{1}})
      i.input.locations.push_back({.what = r, .where = pacemaker::node_id{n}, .weight = score::minus_infinity()});
  }
  CHECK(does(i, "Fence (off) far"));
}

TEST_CASE("promotion: a replica whose container has no host is not promoted, however good its score") {
  auto text =
      text_of({.resources = box(primitive("in", "D"), "replicas=\"2\" promoted-max=\"1\""), .has_three = false});
  text.replace(text.find(R"(<node id="2" uname="n2"/>)"), 25,
               R"(<node id="box-1" uname="box-1" type="remote"><instance_attributes id="i">)" +
                   nvpair("master-in", "10") + "</instance_attributes></node>");
  text.replace(text.find(R"(<node_state id="2")"), text.find("</status>") - text.find(R"(<node_state id="2")"), "");
  CHECK(!does(imported_from(text), "Promote"));
}

TEST_CASE("remote: what runs behind a connection that recovers stays as it is") {
  auto i = behind(primitive("far", "remote"),
                  reported("far", "remote", op("far", "start", "0", "0") + op("far", "monitor", "10000", "1")));
  CHECK(summary_of(i) == "  * Recover    far ( n1 )\n");
}

TEST_CASE("fencing: a remote node that nobody knows is fenced unless its connection comes up") {
  for (bool connects : {true, false})
    for (bool startup : {true, false}) {
      auto i = behind(primitive("st", "D") + primitive("far", "remote"), "");
      i.input.settings.fencing = true;
      i.input.settings.startup_fencing = startup;
      named(i, "st").fence_device = true;
      if (!connects) named(i, "far").target = pacemaker::role::stopped;
      for (auto n : pacemaker::ids_of(i.input.nodes))
        if (i.input.nodes[n].name == "far") {
          i.input.nodes[n].seen = false;
          std::erase(i.input.reporting_order, n);
          std::erase_if(i.input.histories, [&](auto& h) { return h.where == n; });
        }
      auto plan = pacemaker::schedule(i.input);
      CHECK(plan.steps.fencing.size() == (startup && !connects ? 1 : 0));
      CHECK(pacemaker::schedule(pacemaker::execute(i.input, plan)).steps.fencing.empty());
    }
}

TEST_CASE("fencing: on a guest whose host is lost and cannot be fenced nothing can be done, not even stopped") {
  for (bool quorate : {true, false}) {
    auto i = behind(primitive("st", "D") + way_to_far, reported("box", "V", op("box", "start", "0", "0")) +
                                                           reported("far", "remote", op("far", "start", "0", "0")));
    i.input.settings.fencing = true;
    i.input.settings.quorate = quorate; // without it nobody is fenced
    named(i, "st").fence_device = true;
    named(i, "a").target = pacemaker::role::stopped;
    auto& host = i.input.nodes[pacemaker::node_id{std::size_t{0}}];
    host.in_membership = host.process_online = false;
    host.join = pacemaker::join_state::down;
    auto text = summary_of(i);
    bool blocked =
        text.find("Stop       a ( far )  due to node's host cannot be fenced (blocked)") != std::string::npos;
    CHECK_MESSAGE(blocked == !quorate, text);
  }
}

TEST_CASE("execution: nobody reports that a guest is gone, and what was on it, with its container") {
  auto i = behind(way_to_far, reported("box", "V", op("box", "start", "0", "0") + op("box", "monitor", "10000", "1")) +
                                  reported("far", "remote", op("far", "start", "0", "0")));
  auto& l = i.input.locations[0];
  l.where = pacemaker::node_id{std::size_t{2}};
  REQUIRE(i.input.nodes[l.where].name == "far");
  auto decided = pacemaker::schedule(i.input);
  CHECK(summary_text(i.input, decided).find("Recover    a ( far -> n2 )") != std::string::npos);
  auto after = pacemaker::execute(i.input, decided);
  CHECK(status_text(after, pacemaker::unpack(after), false).find("Started [ n2 far ]") != std::string::npos);
}

TEST_CASE("what if: a node in standby is not used, an unwanted resource not started, an unknown name refused") {
  auto i = read("");
  REQUIRE(node_in_standby(i.input, "n1"));
  REQUIRE(resource_unwanted(i.input, "c"));
  CHECK(summary_of(i) == "  * Start      a ( n2 )\n  * Start      b ( n2 )\n");
  CHECK(node_lost(i.input, "n9").error().text == "there is no node n9");
}

} // namespace troupe::pacemaker::simulate::simulate_test

// The rules by which Pacemaker's users know their clusters, each alone: a cluster in a line (cast.hpp), and what is
// decided. A line that begins with + goes on where the one before it ends.
#include "tools/pacemaker/transition/cast.hpp"

#include <doctest/doctest.h>

namespace troupe::pacemaker::rules_test {

struct rule {
  const char* says;
  std::vector<std::pair<std::string, std::string>> cases;
};

void check(const std::vector<rule>& rules, bool carried_out = false) { // true: what is decided once the plan has been
  for (auto& rule : rules) {
    std::string line;
    for (auto& [given, decided] : rule.cases) {
      line = given[0] == '+' ? line + ";" + given.substr(1) : given;
      INFO(rule.says, "\n  ", line);
      fixture::cast cluster{line};
      CHECK((carried_out ? cluster.decided_next() : cluster.decided()) == decided);
    }
  }
}

TEST_CASE("rules: candidates and failures") {
  check({
      {"with equal scores the emptier node wins, then the lower name",
       {{"2; a b d", "Start a n1; Start b n2; Start d n1"}}},
      {"in an opt-in cluster only named nodes count", {{"2; .symmetric=0; a b; a@2=0", "Start a n2"}}},
      {"without stickiness two on one node are spread; with any they stay",
       {{"2; a b; a:1; b:1", "Move b n1 n2"}, {"+.stickiness=1", ""}}},
      {"at the failure threshold the node is left",
       {{"2; a; a.migration_threshold=3; a:1; .stickiness=100; a#1=2", ""}, {"+a#1=1", "Move a n1 n2"}}},
      {"of what is active twice and may not start again only one stop is told",
       {{"2; a; a:1,2", "Restart a n1"}, {"+.quorate=0", "Stop a n1"}}},
      {"no quorum: what runs is stopped, or frozen",
       {{"2; a b; a:1; .quorate=0", "Stop a n1; Start b n2 blocked"},
        {"+.without_quorum=freeze", "Start b n2 blocked"}}},
      {"a stop that cannot be done keeps what it needs up",
       {{"1; a b; a>b; a:1; b:1; b:1=stop/1; a.target=stopped", "Stop a n1 blocked"}}},
      {"exclusive to some nodes limits where the whole runs, not where a member does",
       {{"2; a; g[a]; g@1=-100x", ""}, {"2; a; g[a]; a@1=-100x", "Start a n2"}}},
      {"of several constraints on a node the most exclusive one counts",
       {{"1; a; a@1=10x; a@1=10n", "Start a n1"}, {"1; a; a@1=10n; a@1=10x", "Start a n1"}}},
      {"in maintenance a remote node's connection is left alone, too",
       {{"2; far; far.remote_connection; far:1; far@1=-inf", "Move far n1 n2"}, {"+.maintenance", ""}}},
      {"degraded is a monitor's result; of an act it is a failure",
       {{"1; a; a:1; a:1=monitor/190@10000", ""},
        {"1; a; a:1; a:1=start/190", "Recover a n1"},
        {"1; a; a:1; a:1=monitor/191@10000", "Recover a n1"}}},
      {"a probe that finds running what was to be promoted has found a failure",
       {{"1; a; a:1=monitor/0/7", ""}, {"1; a; a:1=monitor/0/8", "Recover a n1"}}},
      {"to restart the container of what is in none answers as if nothing were said",
       {{"1; a; a:1; a:1=stop/1; a%stop=restart_container", ""},
        {"1; a; a:1; a!1; a%monitor@10000=restart_container", "Recover a n1"}}},
      {"a monitor at an interval that is not configured is answered by default",
       {{"1; a; a!1; a%monitor=stop", "Recover a n1"},
        {"1; a; a!1; a%%monitor=stop", "Stop a n1"},
        {"+a%monitor@10000=restart", "Recover a n1"}}},
      {"to stop on failure stops an anonymous clone as a whole, else another instance would start there",
       {{"2; a; c{a}; a%monitor@10000=stop; a:1; a!1", "Stop a:0 n1"}, {"+c.unique", "Stop a:0 n1; Start a:1 n1"}}},
      {"a stop that can never succeed blocks, unless a fence device is known by then",
       {{"1; .fencing; a f; a:1=stop/5; f:1; f.fence_device", "Fence n1; Stop a n1; Stop f n1"},
        {"+f.orphan", "Fence n1; Stop f n1"},
        {"1; .fencing; a f; f:1; a:1=stop/5; f.fence_device; f.orphan", "Fence n1; Stop a n1; Stop f n1"}}},
      {"a node that shuts down can stop what it has, also once it has left",
       {{"1; .fencing; a f; f.fence_device; f.target=stopped; a.target=stopped; a:1; n1.join=down",
         "Stop a n1 blocked"},
        {"+n1.shutdown_requested", "Stop a n1"}}},
      {"an instance waits for a node that is still joining, unless another one is active",
       {{"3; .fencing; f a; f.fence_device; f.target=stopped; c{a}; n2.join=pending",
         "Start a:0 n1 blocked; Start a:1 n3 blocked"},
        {"+a:1", "Start a:1 n3"},
        {"+.by=1", "Start a:1 n3 blocked"}}},
      {"in 2.1 all of a clone waits for that node if a member, or a unique instance, is not active",
       {{"2; .fencing; f a; f.fence_device; f.target=stopped; c{a}; a:1; n2.join=pending", ""},
        {"+c.unique", "Stop a:0 n1"},
        {"+.by=1", ""},
        {"2; .fencing; f a b; f.fence_device; f.target=stopped; g[a b]; c{g}; b:1; n2.join=pending",
         "Start a:0 n1 blocked; Stop b:0 n1"}}},
      {"in 2.1 what has another definition is not started again in a freeze",
       {{"1; .fencing; f a; f.fence_device; f.target=stopped; a:1; a*1.params=2", "Restart a n1"},
        {"+.quorate=0; .without_quorum=freeze", "Stop a n1"},
        {"+.by=1", "Restart a n1"}}},
      {"fencing stops what is managed only, so what waits for the rest cannot go on",
       {{"2; .fencing; f a b; f.fence_device; a.needs=quorum; g[a b]; a:1; b:1; n1.lost",
         "Fence n1; Start f n2; Move a n1 n2; Move b n1 n2"},
        {"+b.managed=0", "Fence n1; Start f n2; Stop a n1 blocked"}}},
      {"unfencing is due where it was never done, and restarts what runs there and needs it",
       {{"2; .fencing; f a; f.fence_device; f.unfences; f:1,2=monitor/7/7; a:1,2=monitor/7/7; f:2; a:1", ""},
        {"+n1.unfenced", "Fence n1; Restart a n1"}}},
  });
}

TEST_CASE("rules: what nodes report") {
  check({
      {"what is under way came last, unless a later plan of the same coordinator is done already",
       {{"1; a; a:1=start/?; a*1.coordinator=1; a*1.plan=8; a:1=stop; a*1.coordinator=1; a*1.plan=9", "Start a n1"},
        {"+a*1.plan=7", ""},
        {"+a*1.plan=8", ""},
        {"+a*1.plan=-1", "Start a n1"},
        {"1; a; a:1=start/?; a*1.plan=8; a:1=stop; a*1.plan=9", ""}}},
      {"what is under way since before the failure-timeout is forgotten",
       {{"1; a; a.failure_timeout_ms=300000; a:1=start/?; a*1.last_change=1000000; .now=1000299", ""},
        {"+.now=1000301", "Start a n1"}}},
      {"of two results of the same call the one that is listed first has the last word",
       {{"1; a; a:1; a:1=stop; a*1.call_id=1", ""}, {"1; a; a:1=stop; a:1; a*1.call_id=1", "Start a n1"}}},
      {"a failure that blocks is forgotten in time, unless it is counted",
       {{"1; a; a.failure_timeout_ms=60000; a%monitor@10000=block; .now=1000; a:1; a!1; a*1.last_change=100; "
         "a.target=stopped",
         "Stop a n1"},
        {"+a#1=1@100", ""}}},
      {"an old failure of a monitor is forgotten, but not on a node that is to be fenced",
       {{"2; .fencing; .watchdog; a; a.failure_timeout_ms=60000; .now=1000; a!1; a*1.last_change=100", "Start a n1"},
        {"+n1.lost", "Fence n1; Move a n1 n2"},
        {"2; .fencing; .watchdog; a; a.failure_timeout_ms=60000; .now=1000; a:1=start/1; a*1.last_change=100",
         "Start a n1"},
        {"+n1.lost", "Fence n1; Start a n2"}}},
      {"what is configured for an operation does not count for a record of another name",
       {{"1; a; a%monitor@10000=stop; a:1; a!1", "Stop a n1"}, {"+a*1.own_name=0", "Recover a n1"}}},
      {"what a node took with it when it shut down is kept for it, also without fencing",
       {{"2; a; a:2; a:2=stop; a*2.shutdown_lock=1; n2.lost; n2.expected_member=0", "Start a n1"},
        {"+.shutdown_lock", ""}}},
  });
}

TEST_CASE("rules: connections and unfencing") {
  check({
      {"without quorum only members are unfenced, and what is connected to by then",
       {{"1; .fencing; .quorate=0; f far a; f.fence_device; f.unfences; f.isolated_ok=0; &far; n2.unfenced",
         "Fence far; Start f n1 blocked; Start far n1 blocked; Start a far blocked"},
        {"+far.target=stopped", "Start f n1 blocked; Start a n1 blocked"}}},
      {"a device that has changed is no reason to let in a node that is to be left",
       {{"2; .fencing; f; f.fence_device; f.unfences; f:1; f*1.params=2", "Fence n1; Restart f n1"},
        {"+n1.standby", "Move f n1 n2"}}},
      {"what is active behind a connection that comes up again is active twice, too",
       {{"2; a far; &far; far:1; far!1; a:2,3", "Restart a n2; Recover far n1"},
        {"+far.target=stopped", "Stop far n1"}}},
      {"a lost connection that waits before it is taken up again does so if its host is lost, too",
       {{"2; .fencing; f far; f.fence_device; &far; far:1; far!1; n1.lost", "Fence n1; Start f far; Move far n1 n2"},
        {"+far.reconnect_ms=60000", "Fence n1; Fence far; Start f n2; Stop far n1"}}},
  });
}

TEST_CASE("rules: colocation and capacity") {
  check({
      {"mandatory, forbidden; a finite wish that cannot be had is dropped rather than obeyed to death",
       {{"2; a b d; a@2=10; b+a; d+a=-inf", "Start a n2; Start b n2; Start d n1"},
        {"+a.target=stopped", "Start d n1"},
        {"2; a b d; a@2=10; b+a=100; d+a=-inf; a.target=stopped", "Start b n1; Start d n2"}}},
      {"what a clone is with counts for its instances in the order of the others' names",
       {{"2; a; c{a}; x y; x@1=1; y@2=1; c+y=-10; c+x=-inf", "Start a:0 n2; Start x n1; Start y n2"}}},
      {"what a group is with counts for its first member among the member's own",
       {{"2; a; g[a]; x y; a+y=50; g+x=-10", "Start a n1; Start x n1; Start y n1"}}},
      {"what must be with what cannot start stops, whatever keeps that from starting",
       {{"1; a x; a:1; a+x; .quorate=0; .without_quorum=freeze", "Stop a n1; Start x n1 blocked"}}},
      {"what is not to be beside another unpromoted is not started there, promoted it may be",
       {{"1; x a; c{a}; c.promotable; c_+x=-inf", "Start x n1"},
        {"1; x a; c{a}; c.promotable; c^+x=-inf", "Start x n1; Start a:0 n1"}}},
      {"what cannot be promoted anywhere keeps only what is with its promoted role from starting",
       {{"1; a b; c{a}; c.promotable; b+c^", "Start a:0 n1"},
        {"1; a b; c{a}; c.promotable; b+c_", "Start b n1; Start a:0 n1"}}},
      {"a wish that is too small to count still counts 1",
       {{"3; a b; b@3=5; b+a=5", "Start a n3; Start b n3"}, {"2; a b; b+a=5; b@2=5", "Start a n2; Start b n2"}}},
      {"along a chain each link attenuates by its own weight alone",
       {{"2; a b d; d@2=1000; d+b; b+a=1; a@1=999", "Start a n2; Start b n2; Start d n2"},
        {"+a@1=2", "Start a n1; Start b n2; Start d n2"}}},
      {"of a clone's instances the one to be promoted is kept away from first",
       {{"2; a b; c{a}; c.promotable; a:1,2; b+c=-100", "Start b n2"}, {"+a~2=10", "Start b n1; Promote a:1 n2"}}},
      {"instances go on running with a clone that has none and cannot start one",
       {{"1; a b first; ca{a}; first.target=stopped; b:1; first>ca; b+ca", "Stop b n1; Start a:0 n1 blocked"},
        {"1; a b first; ca{a}; first.target=stopped; b:1; first>ca; cb{b}; cb+ca", "Start a:0 n1 blocked"}}},
      {"an instance beyond a clone's number draws nothing away from where it is not",
       {{"3; a b far; c{a}; c.clone_max=2; a.stickiness=1; a:1,2; a:3=monitor/7/7; far:3; far.stickiness=1000; b:3; "
         "b+c=50; b+far",
         ""}}},
      {"a node that lacks capacity is no candidate",
       {{"2; .strategy=utilization; a b; a.uses=3; b.uses=3; n1.capacity=2; n2.capacity=4", "Start a n2"}}},
      {"of a group that may be spread each member needs only its own capacity",
       {{"2; a b; g[a b]; .strategy=utilization; b.uses=4; n2.capacity=4", "Start a n2; Start b n2"},
        {"+g.members_together=0", "Start a n1; Start b n2"}}},
      {"what is on a node in standby has its turn before what runs nowhere",
       {{"2; a b; .strategy=utilization; a.uses=4; b.uses=4; n1.capacity=4; n2.capacity=4; n1.standby", "Start a n2"},
        {"+b:1", "Move b n1 n2"},
        {"2; b a; .strategy=utilization; a.uses=4; b.uses=4; n1.capacity=4; n2.capacity=4; n1.standby; b:1; a:2; "
         ".stickiness=100",
         "Stop b n1"}}}, // of those that stick as much, what is where it may be
      {"where none has room for all that belongs together, the first of the roomiest in Pacemaker's table of nodes",
       {{"2; .strategy=minimal; n1.id=2; n1.capacity=6; n2.capacity=6; a b; a.uses=4; b.uses=4; g[a b]; n2.id=3",
         "Start a n2"},
        {"+n2.id=4", "Start a n1"}}},
      {"what must be with another only in a role that it will not have needs no room beside it",
       {{"2; a b; .strategy=utilization; n2.capacity=2; b.uses=2; b+a", "Start a n2; Start b n2"},
        {"2; a b; .strategy=utilization; n2.capacity=2; b.uses=2; b^+a", "Start a n1; Start b n2"}}},
  });
}

TEST_CASE("rules: groups and instances") {
  check({
      {"members stay together, in order, and resist with the sum of their stickiness",
       {{"2; a b; g[a b]; a:1; b:1; a.stickiness=10; b.stickiness=10; g@2=15", ""},
        {"+g@2=10", "Move a n1 n2; Move b n1 n2"}}},
      {"a member that may not run stops those after it only",
       {{"1; a b d; g[a b d]; a:1; b:1; d:1; b.target=stopped", "Stop b n1; Stop d n1"}}},
      {"with a member that is unmanaged, the next one follows what the group is with",
       {{"1; a b x; g[a b]; a:1; a.managed=0; x.target=stopped", "Start b n1"}, {"+g+x", ""}}},
      {"a location counts for its first member, and for each one if they need not be together",
       {{"2; a b; g[a b]; a.target=stopped; g.members_in_order=0; g@2=10", ""},
        {"+g.members_together=0", "Start b n2"}}},
      {"a member that is blocked would need a start and gets none, so the next one cannot start",
       {{"1; a b; g[a b]; a:1", "Start b n1"}, {"+a:1=stop/1", "Start b n1 blocked"}}},
      {"a clone has one instance a node, kept where it is; surplus ones are stopped",
       {{"3; a; c{a}", "Start a:0 n1; Start a:1 n2; Start a:2 n3"}, {"+a:2,3; c.clone_max=1", "Stop a:1 n3"}}},
      {"of those that must leave, one that is on a member has its turn before one that is gone",
       {{"3; .fencing; .watchdog; a; c{a}; a:2,3; n2.in_membership=0; n3.process_online=0",
         "Fence n2; Fence n3; Stop a:0 n2; Move a:1 n3 n1"}}},
      {"what is drawn to what a clone is with counts in the order of its instances",
       {{"3; x a; c{a}; a:1,2,3; c+x=-10; c@3=inf", "Start x n1"}}},
      {"what needs no fencing is not one of a few where its node is gone, or only to be fenced",
       {{"3; .fencing; .watchdog; a; c{a}; c.clone_max=2; a:1,3; n3.terminate_requested; a.needs=quorum",
         "Fence n3; Start a:1 n2; Stop a:2 n3"},
        {"+a.needs=fencing", "Fence n3; Move a:1 n3 n2"}}},
      {"one that must leave comes after one that runs nowhere",
       {{"2; a; c{a}; c.clone_max=2; a:1; c@1=-inf", "Stop a:0 n1; Start a:1 n2"}}},
      {"of a cloned group one that finds a better node than its own is not counted there",
       {{"2; a; c{a}; a:1; c@2=10", "Move a:0 n1 n2; Start a:1 n1"},
        {"2; a; g[a]; c{g}; a:1; c@2=10", "Move a:0 n1 n2; Start a:1 n2"}}},
      {"of a cloned group whose members may be apart, no instance counts as one that a node has",
       {{"2; a; g[a]; g.members_together=0; c{g}; c@2=10", "Start a:0 n2; Start a:1 n2"}}},
      {"without a device to fence with all is left alone, but a surplus instance is stopped",
       {{"2; .fencing; a; c{a}; c.clone_max=1; a:1,2", "Stop a:1 n2"},
        {"2; .fencing; a; g[a]; c{g}; c.clone_max=1; a:1,2", "Stop a:1 n2"}}},
  });
}

TEST_CASE("rules: promotion") {
  check({
      {"by score; none at all promotes nobody; a location rule for the role suffices",
       {{"2; a; c{a}; c.promotable", "Start a:0 n1; Start a:1 n2"},
        {"+c@2=1^", "Start a:0 n1; Promote a:1 n2"},
        {"+a~1=10", "Promote a:0 n1; Start a:1 n2"}}},
      {"what could not be promoted is not promoted there again before something has succeeded",
       {{"2; a; c{a}; c.promotable; a~1=10; a~2=10; a:1,2", "Promote a:0 n1"},
        {"+a:1=promote/1", "Recover a:0 n1; Promote a:1 n2"},
        {"+a:1", "Promote a:0 n1"}}},
      {"of equally good instances the first one, however many are where they come from",
       {{"4; a; c{a}; c.promotable; c.clone_max=3; a~1=10; a~4=10; a:1,3; a:4=monitor/7/7",
         "Promote a:0 n1; Move a:1 n3 n4; Start a:2 n2"}}},
      {"those that are not promoted keep the order in which they were assigned",
       {{"3; x a; c{a}; c.promotable; a~1=10; a:3=monitor/7/7; x+c=-10",
         "Start x n3; Start a:0 n3; Promote a:1 n1; Start a:2 n2"}}},
      {"the score without a number is for the instances of an anonymous clone",
       {{"1; a; c{a}; c.promotable; c.clone_max=1; a~1=5", "Promote a:0 n1"}, {"+c.unique", "Start a:0 n1"}}},
      {"a wish to be with something says which instance is promoted, not whether one is",
       {{"1; a b; c{a}; c.promotable; c^+b=1000", "Start b n1; Start a:0 n1"},
        {"+a~1=2", "Start b n1; Promote a:0 n1"},
        {"1; a b; c{a}; c.promotable; c^+b=-3; a~1=2", "Start b n1; Start a:0 n1"},
        {"1; a b; c{a}; c.promotable; c^+b", "Start b n1; Promote a:0 n1"}}},
      {"a score does not keep an instance where it must not be",
       {{"2; a; c{a}; c.promotable; a.stickiness=1; a:2; a~2=1000; c@2=-1", "Move a:0 n2 n1"},
        {"+c@2=-99", "Stop a:0 n2; Start a:1 n1"}}},
      {"a colocation by role counts once for an instance that has it from its clone", // unpromoted, so rather promoted
                                                                                      // there
       {{"2; a b; c{a}; c.promotable; a.stickiness=100; a:1,2; b:1; b.stickiness=100; a~2=10; c_+b=-9",
         "Promote a:1 n2"},
        {"2; a b; c{a}; c.promotable; a.stickiness=100; a:1,2; b:1; b.stickiness=100; a~2=10; c_+b=-12",
         "Promote a:0 n1"}}},
      {"what is to be promoted only where something else is waits for that, if it can be nowhere",
       {{"1; a b; c{a}; c.promotable; a~1=5; b:1; b@1=-inf; c^+b", "Stop b n1; Start a:0 n1"},
        {"1; a b; c{a}; c.promotable; a~1=5; b:1; b@1=-inf; c^+b=1000", "Stop b n1; Promote a:0 n1"}}},
      {"without quorum what is active is not promoted, but what else is with the promoted one knows its place",
       {{"2; .quorate=0; .without_quorum=demote; a b; c{a}; c.promotable; a.stickiness=1; a~2=10; b+c^",
         "Start b n2 blocked; Promote a:0 n2 blocked; Start a:1 n1 blocked"},
        {"+a:2", "Start b n2 blocked; Start a:1 n1 blocked"}}},
      {"what the clone would like to be with is drawn to where an instance ranks high",
       {{"3; a b; c{a}; c.promotable; b+c^=-100; c+b=100; a~3=1000",
         "Start b n1; Promote a:0 n3; Start a:1 n1; Start a:2 n2"},
        {"+a~2=1", "Start b n2; Promote a:0 n3; Start a:1 n2; Start a:2 n1"}}},
      {"what has a role and is not promotable any more is restarted",
       {{"1; a; a:1; a:1=promote", "Restart a n1"},
        {"+c{a}; c.promotable", "Demote a:0 n1"},
        {"1; a; a:1; a:1=promote; a:1=demote", "Restart a n1"},
        {"+c{a}; c.promotable", ""}}},
  });
}

TEST_CASE("rules: orders and migration") {
  check({
      {"a restart of the first restarts the second; an optional order does not",
       {{"1; a b; a:1; b:1; a!1", "Recover a n1"},
        {"+a>b", "Recover a n1; Restart b n1"},
        {"1; a b; a:1; b:1; a!1; a?b", "Recover a n1"}}},
      {"what must follow something that cannot start is blocked",
       {{"1; a b; a>b; a.target=stopped", "Start b n1 blocked"}}},
      {"of two constraints on the same actions the first counts",
       {{"1; a b; b:1; a>b", "Start a n1; Restart b n1"}, {"1; a b; b:1; a?b; a>b", "Start a n1"}}},
      {"what waits for the promotion of what is not promotable waits for ever",
       {{"1; a b; f{a}; f^>b", "Start b n1 blocked; Start a:0 n1"},
        {"1; a b; f[a]; f^>b", "Start b n1 blocked; Start a n1"}}},
      {"an interleaved instance without its partner does not run, nor does what comes after it",
       {{"2; p a d; before{p}; c{a}; before.clone_max=0; c.interleave; before>c; c>d; d:1; n1.standby", "Stop d n1"},
        {"2; p a d; before{p}; g[a]; c{g}; before.clone_max=0; c.interleave; before>c; c>d; d:1; n1.standby",
         "Stop d n1"}}},
      {"what waits on each node for a promotion does not start where nothing is promoted",
       {{"2; m a; first{m}; c{a}; first.promotable; c.interleave; m:1,2; m:1=promote; m~1=5; a:1; first^>c",
         "Start a:1 n2 blocked"},
        {"+first.managed=0; m.managed=0", "Start a:1 n2 blocked"}}},
      {"what starts after a demotion decides whether that is one by one",
       {{"2; m a; first{m}; c{a}; first.promotable; first_>c; m:1,2; a:1,2; m:1=promote",
         "Demote m:0 n1; Restart a:0 n1; Restart a:1 n2"},
        {"+c.interleave", "Demote m:0 n1; Restart a:0 n1"}}},
      {"a clone that runs is up for what follows, though it could not start now",
       {{"2; x a d; c{a}; x.target=stopped; x>>c; c>d",
         "Start d n1 blocked; Start a:0 n2 blocked; Start a:1 n1 blocked"},
        {"+a:1,2", "Start d n1"}}},
      {"alive if allowed, unless what it needs must start first",
       {{"2; a b; b.allow_migrate; a:1; b:1; n1.standby; b+a", "Move a n1 n2; Migrate b n1 n2"},
        {"+a>b", "Move a n1 n2; Move b n1 n2"}}},
      {"a migration outlives that what it needs starts, and not that it moves",
       {{"2; a b; a>b; b.allow_migrate; b:1; a@1=-inf; b@1=-inf", "Start a n2; Migrate b n1 n2"},
        {"+a:1", "Move a n1 n2; Move b n1 n2"}}},
      {"a migration outlives that one instance of what it needs goes away",
       {{"2; a b; c{a}; c>b; b+c; b.allow_migrate; a:1,2; b:1; c@1=-inf", "Migrate b n1 n2; Stop a:0 n1"}}},
      {"what must be gone before a node is unfenced cannot leave it alive",
       {{"2; .fencing; f a; f.fence_device; f.unfences; a.allow_migrate; a:2=monitor/7/7; a:1; f:2; a@1=-inf",
         "Migrate a n1 n2"},
        {"+n1.unfenced", "Fence n1; Move a n1 n2"}}},
  });
}

TEST_CASE("rules: what has changed since 2.1.5") {
  check({
      {"what must be counts before what would rather be",
       {{"2; w x a; w@2=1; x@1=1; a+w=-100; a+x=-inf", "Start w n2; Start x n1"},
        {"+.by=1", "Start w n2; Start x n1; Start a n2"}}},
      {"who has one node left drives away what it would rather not be with, if that does not cling to it",
       {{"2; p d; p:2; d@1=-inf; d+p=-100", "Start d n2"},
        {"+.by=1", "Move p n2 n1; Start d n2"},
        {"+p.stickiness=inf", "Start d n2"}}},
      {"an instance stays where there is one anyway",
       {{"3; a; c{a}; a:2,3; c@1=100", "Move a:0 n2 n1; Start a:2 n2"}, {"+.by=1", "Start a:2 n1"}}},
      {"a group goes where any of its members must be, and may not be where the group may not",
       {{"2; x a b; g[a b]; x@2=1; b+x", "Start x n2; Start a n1"},
        {"+.by=1", "Start x n2; Start a n2; Start b n2"},
        {"2; .by=1; x a b; g[a b]; b+x; g@1=-inf", "Start x n2; Start a n2; Start b n2"}}},
      {"a member that could not run so far waits until those after it have stopped",
       {{"1; a b; g[a b]; b:1", "Start a n1; Restart b n1"},
        {"+b:1=stop/1", "Start a n1"},
        {"+.by=1", "Start a n1 blocked"}}},
  });
}

TEST_CASE("rules: what is left to do after the plan") {
  check(
      {
          {"what is restarted for an order is promoted again if it is watched as promoted",
           {{"1; a b; c{a}; c.promotable; a:1=promote; a~1=10; b>c", "Promote a:0 n1"}, {"+a%monitor@10000^", ""}}},
          {"what was active twice is started where it moves to, unless it is expected to be there",
           {{"3; a; a:1,2; a@3=inf", ""}, {"+a.on_multiple=stop_unexpected", "Start a n3"}, {"+a%monitor@10000", ""}}},
          {"of what is active twice and may not start again both are stopped",
           {{"2; a; a:1,2; .quorate=0", "Start a n1 blocked"}}},
      },
      true);
}

} // namespace troupe::pacemaker::rules_test

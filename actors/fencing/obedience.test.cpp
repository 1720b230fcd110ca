#include "actors/fencing/obedience.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::obedience_test {

using namespace fencing;

static const device_name disk{"disk"};
static const node_name n1{"n1"};

static void say(cluster::test::script& s, command::attributes what) {
  REQUIRE(s.say(std::move(what), "n1") == refusal::none);
}

TEST_CASE("a message proves a death only of a node that has said in this boot that it obeys") {
  cluster::test::script s(cluster::test::three_nodes());
  CHECK_FALSE(word_of(s.s, n1, disk, true)); // it has not joined: there is no boot to speak of
  s.assemble();
  CHECK(disobedience(s.s, n1, disk) == "n1 has not reported a working sbd since it booted, so SBD cannot fence it");
  auto word = word_of(s.s, n1, disk, true);
  REQUIRE(word);
  say(s, *word);
  CHECK(disobedience(s.s, n1, disk).empty());
  CHECK_FALSE(disobedience(s.s, n1, device_name{"other"}).empty());
  CHECK_FALSE(disobedience(s.s, node_name{"n2"}, disk).empty());
  CHECK_FALSE(word_of(s.s, n1, disk, true)); // said once is enough

  s.join("n1", 2); // it has booted anew, and its sbd may not run
  CHECK_FALSE(disobedience(s.s, n1, disk).empty());
  say(s, *word_of(s.s, n1, disk, true));
  CHECK(disobedience(s.s, n1, disk).empty());
  say(s, *word_of(s.s, n1, disk, false)); // it was seen not to obey
  CHECK_FALSE(disobedience(s.s, n1, disk).empty());
}

TEST_CASE("where the configuration names no disks both nodes must use the same ones") {
  config::fence_device d;
  d.name = disk;
  CHECK(disks_to_agree_on(d, "/dev/a") == "/dev/a");
  CHECK(disks_to_agree_on(d, "") == "no disk"); // which nobody's sbd reads
  auto named = d;
  named.params["devices"] = "/dev/b";
  CHECK(disks_to_agree_on(named, "/dev/a").empty());

  cluster::test::script s(cluster::test::three_nodes());
  s.assemble();
  say(s, *word_of(s.s, n1, disk, true, "/dev/a"));
  CHECK(disobedience(s.s, n1, disk, "/dev/a").empty());
  auto boot = s.node("n1").boot.value;
  CHECK(disobedience(s.s, n1, disk, "/dev/b") ==
        "sbd on n1 uses /dev/a, but this node uses /dev/b: configure the same disks on both");
  CHECK_FALSE(disobedience(s.s, n1, disk).empty());
  s.join("n1", 2);
  CHECK(s.node("n1").boot.value != boot);
  CHECK_FALSE(disobedience(s.s, n1, disk, "/dev/a").empty());
}

} // namespace troupe::obedience_test

// Devices with `proves = "storage"`: how they are read and written, and every fault to the letter.
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/cluster/required_level.hpp"
#include "messages/config/storage_fencing.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::storage_test {

using namespace cluster_text;

constexpr const char* all = "targets = [\"n1\", \"n2\", \"n3\"]\n";
constexpr const char* disk = "params = { devices = \"/dev/sdb\" }\n";

std::string shutter(const std::string& agent, const std::string& more, const std::string& name = "disks") {
  return "[fence." + name + "]\nagent = \"" + agent + "\"\nproves = \"storage\"\n" + more;
}
std::string data() {
  return dummy("data", "accepts = [\"storage\"]\n");
}
std::string faults_of(const std::string& text) {
  diagnostics found;
  (void)parse_cluster_file(text, found);
  return found.text("f");
}

TEST_CASE("it is read, written, and read again as the same; agents are told nothing of it") {
  diagnostics found;
  auto c = parse_cluster_file(with_rest(shutter("fence_scsi", std::string(all) + disk) + data()), found).value();
  CHECK(found.text("f").empty());
  CHECK(config::shuts_out(c.devices.at(0)));
  CHECK_FALSE(config::shuts_out(c.devices.at(1)));
  CHECK(c.devices.at(0).params == config::parameters{{"devices", "/dev/sdb"}});
  CHECK(level_for(required_level(c).needs) == 8);
  CHECK(parse_cluster_file(toml_text(sections_of(c)), found).value() == c);
  CHECK(config::reservation_key(c.devices.at(0), node_name{"n1"}) ==
        "78b37b07b558d4c0"); // it lies on disks: it never changes
}

TEST_CASE("faults of keys") {
  auto with = [](const std::string& agent, const std::string& more) {
    return faults_of(with_rest(shutter(agent, all + more) + data()));
  };
  CHECK(with("fence_scsi", "") ==
        "f:1:8: error: fence.disks.params: it does not say which disks; name them: params = { "
        "devices = \"/dev/disk/by-id/...\" }\n");
  CHECK(with("fence_scsi", "params = { devices = \"/dev/sdb\", key = \"1\" }\n") ==
        "f:5:34: error: fence.disks.params.key: each node needs a key of its own; remove it; keys go into plugs = { n1 "
        "= \"a1\", n2 = \"a2\" }\n");
  CHECK(with("fence_scsi", std::string("plugs = { n1 = \"0xA1\" }\n") + disk) ==
        "f:5:11: error: fence.disks.plugs.n1: no key of a reservation; write up to 16 of 0-9 and a-f, without 0x or a "
        "leading 0\n");
  CHECK(with("fence_scsi", std::string("plugs = { n1 = \"1\", n2 = \"1\" }\n") + disk) ==
        "f:5:21: error: fence.disks.plugs.n2: the key of 'n1'; give each node a key of its own\n");
  CHECK(with("fence_mpath", std::string("plugs = { n1 = \"1\", n2 = \"2\" }\n") + disk) ==
        "f:5:1: error: fence.disks.plugs: no key of 'n3'; write the reservation_key of its multipath.conf, without 0x: "
        "plugs = { n3 = \"a1\" }\n");
  CHECK(
      faults_of(with_rest(shutter("fence_scsi", std::string("targets = [\"n1\"]\n") + disk) + data())) ==
      "f:4:1: error: fence.disks.targets: only a node that has a key on these disks can take another one's away; name "
      "all nodes that use them\n");
  CHECK(faults_of(with_rest(shutter("fence_scsi", std::string(all) + "plugs = { n1 = \"1\" }\n" + disk, "more") +
                            shutter("fence_scsi", std::string(all) + disk) + data())) ==
        "f:5:1: error: fence.more.plugs: 'n1' has another key in 'disks'; give it the same in both: fence_scsi "
        "remembers one key on a machine\n");
}

TEST_CASE("other faults") {
  const std::string one = "targets = [\"n1\"]\n";
  CHECK(
      faults_of(with_rest(shutter("fence_brocade", one + "action = \"off\"\n") + data())) ==
      "f:5:1: error: fence.disks.action: a node that is shut out stays so until its machine starts again; remove it\n");
  CHECK(faults_of(with_rest(shutter("sbd", one) + data())) ==
        "f:3:1: error: fence.disks.proves: sbd resets a machine; remove it\n");
  CHECK(faults_of(with_rest(shutter("fence_brocade", one + "level = 2\n", "b") + shutter("fence_brocade", one, "a") +
                            data())) ==
        "f:5:1: error: fence.b.level: 'n1' is shut out only when 'a' has done so, too; give both the same level\n");
  CHECK(faults_of(with_rest(shutter("fence_brocade", one))) ==
        "f:3:1: warning: fence.disks.proves: no resource accepts the proof 'storage': nobody is ever shut out; add "
        "\"storage\" to `accepts` of those that change nothing but what lies behind this device\n");
  CHECK(faults_of(with_rest(data())) ==
        "f:4:1: warning: resource.data.accepts: no device gives the proof 'storage'; add "
        "a [fence.NAME] with proves = \"storage\", or remove the word\n");
  CHECK(
      faults_of(nodes + head + shutter("fence_brocade", all) + data() + dummy("vip")) ==
      "f:1:7: warning: node.n1: no device switches its power: after its loss, 'vip' and all else that does not accept "
      "'storage' stays down until an operator says that it is dead; add it to the targets of a power switch\n");
  auto two = nodes.substr(0, nodes.find("[node.n3]"));
  CHECK(
      faults_of(shutter("fence_brocade", "targets = [\"n1\", \"n2\"]\n") + data() + head + two)
          .find("f:3:1: warning: fence.disks.proves: it changes no votes: of two nodes, the one without a vote cannot "
                "go on alone; add a witness, or a device that switches the power of both\n") != std::string::npos);
}

} // namespace troupe::conf::storage_test

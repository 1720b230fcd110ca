// Devices with `proves = "storage"`: how they are read and written, and every fault to the letter.
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/cluster/cluster_writer.hpp"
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
  CHECK(parse_cluster_file(toml_text(sections_of(c)), found).value() == c);
  CHECK(config::reservation_key(c.devices.at(0), node_name{"n1"}) ==
        "78b37b07b558d4c0"); // it lies on disks: it never changes
}

TEST_CASE("faults of keys") {
  auto with = [](const std::string& agent, const std::string& more) {
    return faults_of(with_rest(shutter(agent, all + more) + data()));
  };
  CHECK(with("fence_scsi", "") ==
        "f:1:8: error: fence.disks.params: the `devices` parameter is missing; list the disks: params = { devices = "
        "\"/dev/disk/by-id/...\" }\n");
  CHECK(with("fence_scsi", "params = { devices = \"/dev/sdb\", key = \"1\" }\n") ==
        "f:5:34: error: fence.disks.params.key: each node needs its own reservation key; remove it; keys go into "
        "plugs = { n1 = \"a1\", n2 = \"a2\" }\n");
  CHECK(with("fence_scsi", std::string("plugs = { n1 = \"0xA1\" }\n") + disk) ==
        "f:5:11: error: fence.disks.plugs.n1: invalid reservation key; write up to 16 lowercase hexadecimal digits, "
        "without 0x or a leading 0\n");
  CHECK(with("fence_scsi", std::string("plugs = { n1 = \"1\", n2 = \"1\" }\n") + disk) ==
        "f:5:21: error: fence.disks.plugs.n2: same reservation key as 'n1'; give each node its own key\n");
  CHECK(with("fence_mpath", std::string("plugs = { n1 = \"1\", n2 = \"2\" }\n") + disk) ==
        "f:5:1: error: fence.disks.plugs: no reservation key for 'n3'; write the reservation_key of its "
        "multipath.conf, without 0x: plugs = { n3 = \"a1\" }\n");
  CHECK(faults_of(with_rest(shutter("fence_scsi", std::string("targets = [\"n1\"]\n") + disk) + data())) ==
        "f:4:1: error: fence.disks.targets: at least two targets are needed, because only a registered node can "
        "remove another node's key; list all nodes that use these disks\n");
  CHECK(faults_of(with_rest(shutter("fence_scsi", std::string(all) + "plugs = { n1 = \"1\" }\n" + disk, "more") +
                            shutter("fence_scsi", std::string(all) + disk) + data())) ==
        "f:5:1: error: fence.more.plugs: 'n1' has a different key in 'disks'; use the same key in both devices, "
        "because fence_scsi stores one key for each node\n");
}

TEST_CASE("other faults") {
  const std::string one = "targets = [\"n1\"]\n";
  CHECK(faults_of(with_rest(shutter("fence_brocade", one + "action = \"off\"\n") + data())) ==
        "f:5:1: error: fence.disks.action: does not apply to storage fencing, which lasts until the node reboots; "
        "remove it\n");
  CHECK(faults_of(with_rest(shutter("sbd", one) + data())) ==
        "f:3:1: error: fence.disks.proves: SBD resets the node and is not storage fencing; remove it\n");
  CHECK(faults_of(with_rest(shutter("fence_brocade", one + "level = 2\n", "b") + shutter("fence_brocade", one, "a") +
                            data())) ==
        "f:5:1: error: fence.b.level: 'n1' is also fenced by storage device 'a', which has a different level; give "
        "both devices the same level\n");
  CHECK(faults_of(with_rest(shutter("fence_brocade", one))) ==
        "f:3:1: warning: fence.disks.proves: no resource accepts the proof 'storage', so this device is never used; "
        "add \"storage\" to `accepts` of resources that only write through this device\n");
  CHECK(faults_of(with_rest(data())) ==
        "f:4:1: warning: resource.data.accepts: no fence device provides the proof 'storage'; add a [fence.NAME] "
        "with proves = \"storage\", or remove \"storage\" here\n");
  CHECK(faults_of(nodes + head + shutter("fence_brocade", all) + data() + dummy("vip")) ==
        "f:1:7: warning: node.n1: no power fencing: if this node fails, 'vip' and other resources that do not accept "
        "'storage' are blocked until you confirm that it is off; add it to the targets of a power fence device\n");
  auto two = nodes.substr(0, nodes.find("[node.n3]"));
  CHECK(faults_of(shutter("fence_brocade", "targets = [\"n1\", \"n2\"]\n") + data() + head + two)
            .find("f:3:1: warning: fence.disks.proves: storage fencing does not restore quorum, so the node without a "
                  "vote cannot continue alone; add a witness, or power fencing for both nodes\n") != std::string::npos);
}

} // namespace troupe::conf::storage_test

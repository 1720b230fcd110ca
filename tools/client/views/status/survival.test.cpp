#include "tools/client/views/status/survival.hpp"

#include "messages/level.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::survival_test {

using kind = console::obstacle_kind;

const node_name n1{"n1"}, n2{"n2"};

console::node_status status_with(std::optional<console::survival> forecast, std::size_t nodes = 3) {
  console::node_status s;
  s.node = s.replica.leader = n1;
  auto& c = s.cluster.emplace();
  c.level = known_level;
  for (std::size_t i = 1; i <= nodes; ++i)
    c.members.push_back({.node = node_name{"n" + std::to_string(i)}, .here = console::presence::joined});
  c.survives = std::move(forecast);
  return s;
}

console::node_status blocked_by(kind why, const node_name& node,
                                std::vector<resource_name> down = {resource_name{"db"}}) {
  return status_with({{0, {{why, node, device_name{"kvm"}, node.text, {n1}, std::move(down)}}}});
}

TEST_CASE("the survival line states the daemon's promise, and makes none of its own") {
  CHECK(survival_text(status_with(console::survival{1})) == "survives the loss of any one node");
  CHECK(survival_text(status_with(console::survival{1}, 2)) == "survives the loss of either node");
  CHECK(survival_text(status_with(console::survival{2}, 5)) == "survives the loss of any 2 nodes");
  CHECK(survival_text(status_with({})).starts_with("unknown."));
  CHECK(survival_json(status_with({})).is_null());
}

TEST_CASE("the survival line warns of a cut link until the devices are measured") {
  auto pair = status_with(console::survival{.tolerated_losses = 1, .unmeasured = {n2}}, 2);
  CHECK(survival_text(pair) == "survives the loss of either node. A cut link may power off both sides: the power-off "
                               "time of n2 is not measured. Run `troupe fence n2`, which powers that node off.");
  CHECK(survival_json(pair)["unmeasured"][0] == "n2");
}

TEST_CASE("without a promise the survival line has the loss, the cause and the remedy") {
  CHECK(survival_text(blocked_by(kind::standby, n2)) ==
        "not assured. If n1 fails, db stays down: n2 is in standby. Run `troupe unstandby n2`.");
  CHECK(survival_text(blocked_by(kind::maintenance, n2)).ends_with("Run `troupe maintenance off n2`."));
  CHECK(survival_json(blocked_by(kind::standby, n2))["obstacle"]["kind"] == "standby");

  auto failing = blocked_by(kind::fence_device_failing, n1);
  CHECK(survival_text(failing).ends_with("fence device kvm cannot fence n1. Fix the device."));
  failing.cluster->members[1].shut_out = true;
  CHECK(survival_text(failing).ends_with("Reboot n2 to restore its storage access."));

  auto offline = blocked_by(kind::no_quorum, n2, {});
  CHECK(survival_text(offline) == "not assured. If n1 fails, quorum is lost: n2 is offline. Bring n2 online.");
  offline.cluster->members[1].given_up = true;
  CHECK(survival_text(offline).ends_with("Replace n2."));
}

} // namespace troupe::cli::survival_test

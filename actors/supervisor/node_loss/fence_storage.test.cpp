// What the leader does with devices that shut a node out of a storage.
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::fence_storage_test {

using namespace cluster::test;

struct led : storage_script {
  explicit led(std::vector<config::fence_device> devices)
    : storage_script(on_storage(std::move(devices))) {
    db_runs();
  }
  // n3 leads.
  std::string look() {
    std::string out;
    for (const auto& c : plan.look(s, node_name{"n3"}, instant{100s})) {
      const auto& a = std::get<command::fence_attempt>(c.what);
      CHECK(say(a, "n3") == refusal::none);
      out += fmt::format("{} by {} level {}", a.target.text, a.executor.text, a.level);
    }
    return out;
  }
  supervisor::fence_plan plan;
};

TEST_CASE("after the storage the next level is tried at once, and the storage no more") {
  led c({disks(), power_switch(2)});
  c.run("redis", "n1");
  c.lose("n1");
  CHECK(c.look() == "n1 by n3 level 1");
  CHECK(c.shut_out("n1", "n3") == refusal::none);
  CHECK(c.look() == "n1 by n3 level 2");
}

TEST_CASE("nobody is shut out for what does not accept that") {
  led c({disks()});
  c.run("redis", "n2");
  c.lose("n2");
  CHECK(c.look().empty());
  CHECK(c.plan.waiting().at(0).text.starts_with(
      "no fence device can power it off, and its resources do not accept storage fencing"));
}

TEST_CASE("who has a key shuts out before who has none") {
  led c({disks()});
  c.tell("n3", led::says::request);
  c.lose("n1");
  CHECK(c.look() == "n1 by n2 level 1");
}

} // namespace troupe::fence_storage_test

#include "actors/fencing/supply_readings.hpp"

#include "actors/cluster/testing/plug_script.hpp"

#include <doctest/doctest.h>

namespace troupe::supply_readings_test {

using namespace std::chrono_literals;

static const node_name n1{"n1"};
constexpr bool on = false, off = true;

using cluster::test::on_two_pdus;

struct site : cluster::test::plug_script {
  site()
    : plug_script(on_two_pdus()) {}

  refusal record(const config::fence_device& d) {
    return say(command::plug_report{d.name, n1, command::plug_event::supply_on, {}, cluster::plug_identity(d, n1)},
               "n2");
  }

  // "suspect", the devices to read again, or "trusted".
  std::string read(std::size_t device, bool is_off) {
    const auto c = s.config().value;
    auto verdict = readings.add(s, c.devices.at(device), n1, is_off, read_at += 1s);
    for (const auto& name : verdict.seen_on) REQUIRE(record(*cluster::power_device_of(c, {n1, name})) == refusal::none);
    if (verdict.suspect) return "suspect";
    return verdict.read_again.empty() ? "trusted" : "read " + verdict.read_again.front().text;
  }

  void read_both_as_on() {
    REQUIRE(read(0, on) == "trusted");
    REQUIRE(read(1, on) == "trusted");
  }

  fencing::supply_readings readings;
  instant read_at{};
};

TEST_CASE("a supply that was on may be off while the other one is on") {
  site c;
  c.read_both_as_on();
  SUBCASE("in the same daemon") {}
  SUBCASE("in a new daemon") {
    c.readings = {};
  }
  CHECK(c.read(0, off) == "read pdu2");
  CHECK(c.read(1, on) == "trusted");
  CHECK(c.read(0, off) == "trusted");
}

TEST_CASE("a supply that was never on may be an unused outlet") {
  site c;
  CHECK(c.read(1, on) == "trusted");
  CHECK(c.read(0, off) == "suspect");
}

TEST_CASE("a changed plug has to be seen on again") {
  site c;
  c.read_both_as_on();
  REQUIRE(c.change_device([](auto& d) { d.plugs[n1] = "7"; }) == refusal::none);
  CHECK(c.read(0, off) == "suspect");
}

TEST_CASE("plugs are suspect when all supplies are off together") {
  site c;
  c.read_both_as_on();
  CHECK(c.read(0, off) == "read pdu2");
  CHECK(c.read(1, off) == "read pdu");
  SUBCASE("both stay off") {
    CHECK(c.read(0, off) == "suspect");
    CHECK(c.read(1, off) == "suspect");
  }
  SUBCASE("the first was switched on meanwhile") {
    CHECK(c.read(0, on) == "trusted");
    CHECK(c.read(1, off) == "trusted");
  }
}

TEST_CASE("a plug is not redundant beside a device that was never read") {
  site c;
  CHECK(c.read(0, on) == "trusted");
  CHECK(c.read(0, off) == "suspect");
}

} // namespace troupe::supply_readings_test

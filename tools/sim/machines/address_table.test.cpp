#include "tools/sim/machines/address_table.hpp"

#include "tools/sim/scenarios/scenario.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::address_table_test {

using namespace std::chrono_literals;
using agents::address::gate;

constexpr machine_index n1{0};

struct bench {
  bench() {
    config::cluster c;
    auto& r = c.resources.emplace_back();
    r.name = resource_name{"vip"};
    r.agent = config::address_agent();
    r.params = {{"ip", "198.51.100.10/24"}};
    book.learn(c);
    k.hardware(n1).power = power::on;
    k.hardware(n1).clock.set(k.now(), instant{1s});
    table.daemon_started();
  }

  void run(duration time) {
    for (const auto end = k.now() + time; k.step(end);) {
    }
  }
  void set_gate(gate how, bool swaps) { table.set_gates({{vip.ip, how}}, {}, swaps, note()); }
  void serve_for(duration length) {
    table.start_timer(length, note());
    set_gate(gate::leased, true);
    table.add(vip, note());
    run(10ms);
    REQUIRE(table.serves("vip"));
  }
  address_table::done note() {
    return [this](const result<void>& outcome) { outcomes.push_back(outcome.has_value()); };
  }
  const truth_event& last_event() { return k.truth().events().back(); }

  const config::virtual_ip vip{"198.51.100.10", 24};
  kernel k{{1, machine_names(1), 1ms, {}}};
  address_book book;
  address_table table{k, n1, book};
  std::vector<bool> outcomes;
};

TEST_CASE_FIXTURE(bench, "simulated addresses: the timer ends by the machine's clock, also without a daemon") {
  k.hardware(n1).clock.drift(k.now(), -20'000);
  serve_for(980ms);
  CHECK(last_event().detail == "ip=198.51.100.10/24");
  table.daemon_ended();
  run(2s);
  CHECK(last_event().cause == truth_cause::gate_closed);
  CHECK(last_event().at >= instant{1001ms});
  CHECK(last_event().at <= instant{1003ms});
  CHECK(table.has("vip"));
  CHECK_FALSE(table.serves("vip"));
}

TEST_CASE_FIXTURE(bench, "simulated addresses: a swap that a pause has delayed opens no gate") {
  serve_for(1s);
  table.start_timer(1s, note());
  run(5ms);
  set_gate(gate::leased, true);
  k.pause(n1, false);
  run(3s);
  CHECK(outcomes.size() == 4);
  CHECK_FALSE(table.serves("vip"));
  k.resume(n1);
  run(5ms);
  CHECK(outcomes == std::vector<bool>(5, true));
  CHECK_FALSE(table.serves("vip"));
}

TEST_CASE_FIXTURE(bench, "simulated addresses: a stopped clock stops the timer") {
  serve_for(1s);
  k.pause(n1, true);
  run(1min);
  k.resume(n1);
  table.clock_changed();
  run(980ms);
  CHECK(table.serves("vip"));
  run(20ms);
  CHECK_FALSE(table.serves("vip"));
}

TEST_CASE_FIXTURE(bench, "simulated addresses: a timer is swapped in once") {
  serve_for(1s);
  set_gate(gate::closed, true);
  run(5ms);
  CHECK(outcomes == std::vector{true, true, true, false});
  CHECK(table.serves("vip"));
}

TEST_CASE_FIXTURE(bench, "simulated addresses: without a gate an address is served until the power goes") {
  serve_for(1s);
  table.set_gates({}, {}, false, note());
  table.finish_calls();
  table.daemon_ended();
  run(1min);
  CHECK(table.serves("vip"));
  table.lose_power();
  CHECK(last_event().cause == truth_cause::power_off);
  CHECK_FALSE(table.has("vip"));
}

TEST_CASE_FIXTURE(bench, "simulated addresses: a closed gate drops announcements") {
  serve_for(1s);
  table.announce(vip);
  run(5ms);
  CHECK(last_event().kind == truth_kind::announced);
  set_gate(gate::closed, false);
  table.announce(vip);
  run(5ms);
  CHECK(last_event().kind == truth_kind::service_stopped);
}

} // namespace troupe::sim::address_table_test

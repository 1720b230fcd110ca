#include "actors/address/hook_states.hpp"

#include "actors/address/hook_records.hpp"

#include <doctest/doctest.h>

namespace troupe::address::hook_states_test {

using enum hook_state;
const resource_name vip{"vip"}, other{"other"};
constexpr condition_id link{7};

struct bench {
  hook_subject subject{.members = {vip}, .conditions = {link}};
  local_view here{.results = {{link, verdict::holds}}};
  hook_state_watch watch{vip};
  hook_queue queue{{config::hook{{active, backup, fault, stopped}, {"/a"}}}};

  // The state whose hook has run, if any.
  std::string run() {
    watch.update(subject, here, queue, {});
    const auto step = queue.next({});
    if (!step) return "";
    queue.ended(std::nullopt, {});
    return std::string(name_of(std::get<start_hook>(*step).state));
  }
  std::string serve(const resource_name& name, bool is_active) {
    auto& a = here.status.addresses[name];
    a.is_active = is_active;
    a.activations += is_active ? 1 : 0;
    return run();
  }
  std::string track(verdict is) {
    here.results = {{link, is}};
    return run();
  }
};

TEST_CASE("an address has no state for hooks before its probe and its track results") {
  bench b;
  CHECK(b.run().empty());
  b.here.results.clear();
  CHECK(b.serve(vip, false).empty());
  CHECK(b.track(verdict::unknown).empty());
  CHECK(b.track(verdict::failed) == "fault");
  CHECK(b.track(verdict::rising).empty());
  CHECK(b.track(verdict::holds) == "backup");
}

TEST_CASE("an address is active for hooks while it is served, and again at each activation") {
  bench b;
  CHECK(b.serve(vip, true) == "active");
  CHECK(b.track(verdict::failed).empty());
  CHECK(b.serve(vip, true) == "active");
  b.here.status = {};
  CHECK(b.run().empty());
  CHECK(b.serve(vip, false) == "fault");
}

TEST_CASE("an address that gets its gate after maintenance runs no hook") {
  bench b;
  CHECK(b.serve(vip, true) == "active");
  b.subject.awaits_gate = true;
  CHECK(b.serve(vip, false).empty());
  CHECK(b.serve(vip, true).empty());
  b.subject.awaits_gate = false;
  CHECK(b.run().empty());

  b.subject.awaits_gate = true;
  CHECK(b.serve(vip, true).empty()); // the peer has stood in
  b.subject.awaits_gate = false;
  CHECK(b.run() == "active");
}

TEST_CASE("a group is active with all its addresses, and stays so while a new one starts") {
  bench b;
  SUBCASE("from the start") {
    b.subject.members = {vip, other};
    CHECK(b.serve(vip, true).empty());
    CHECK(b.serve(other, false) == "backup");
    CHECK(b.serve(other, true) == "active");
  }
  SUBCASE("added later") {
    CHECK(b.serve(vip, true) == "active");
    b.subject.members = {vip, other};
    CHECK(b.serve(other, false).empty());
    CHECK(b.serve(other, true).empty());
  }
  CHECK(b.serve(other, false) == "backup");
}

TEST_CASE("stopped follows active directly, once the address has left") {
  bench b;
  CHECK(b.serve(vip, true) == "active");
  SUBCASE("stop") {
    b.subject.is_wanted = false;
  }
  SUBCASE("removal") {
    b.subject.is_removed = true;
  }
  SUBCASE("shutdown") {
    b.here.phase = daemon_phase::leaving;
  }
  CHECK(b.run().empty());
  CHECK(b.serve(vip, false) == "stopped");
}

TEST_CASE("an exit runs stopped, except in maintenance") {
  bench b;
  CHECK(b.serve(vip, true) == "active");
  b.here.phase = daemon_phase::exiting;
  b.subject.is_left_alone = true;
  CHECK(b.run().empty());
  b.subject.is_left_alone = false;
  CHECK(b.run() == "stopped");
}

TEST_CASE("the first state runs no hook for an adopted address, or if the hooks came later") {
  bench b;
  SUBCASE("adopted") {
    b.subject.awaits_probe = true;
    CHECK(b.serve(vip, false).empty());
    CHECK(b.serve(vip, true).empty());
    b.subject.awaits_probe = false;
    b.subject.was_found = true;
    CHECK(b.serve(vip, false).empty());
  }
  SUBCASE("established") {
    b.watch = hook_state_watch(vip, true);
  }
  CHECK(b.serve(vip, true).empty());
  CHECK(b.serve(vip, false) == "backup");
}

} // namespace troupe::address::hook_states_test

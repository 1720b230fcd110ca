#include "actors/address/hook_queue.hpp"

#include "actors/address/hook_records.hpp"

#include <doctest/doctest.h>

namespace troupe::address::hook_queue_test {

using namespace std::chrono_literals;
using enum hook_state;

config::hook hook_of(const char* program, std::set<hook_state> on, std::uint32_t retries = 0) {
  return {std::move(on), {program}, 60s, retries};
}

struct bench {
  hook_queue queue;
  instant now{};

  // "a active<backup", "kill" or "".
  std::string next() {
    const auto step = queue.next(now);
    const auto* start = step ? std::get_if<start_hook>(&*step) : nullptr;
    if (start == nullptr) return step ? "kill" : "";
    return start->what.command[0] + " " + std::string(name_of(start->state)) + "<" +
           std::string(start->previous ? name_of(*start->previous) : "");
  }
  std::string enter(hook_state state, bool again = false) {
    queue.observe(state, again, now);
    return next();
  }
  std::string succeed() {
    queue.ended(std::nullopt, now);
    return next();
  }
  std::string fail() {
    queue.ended("exit code 1", now);
    return next();
  }
  std::string after(duration d) {
    now += d;
    return next();
  }
};

TEST_CASE("hooks run one at a time in list order, and a failure skips none") {
  bench b{hook_queue({hook_of("a", {active}), hook_of("b", {backup}), hook_of("c", {active, backup})})};
  CHECK(b.enter(active) == "a active<");
  CHECK(b.enter(active).empty());
  CHECK(b.fail() == "c active<");
  CHECK(b.succeed().empty());
  CHECK(b.queue.record() == hook_record{active, true, failed_hook{0, "exit code 1"}});
  CHECK(b.enter(backup) == "b backup<active");
  CHECK(b.succeed() == "c backup<active");
  CHECK_FALSE(b.queue.failure());
}

TEST_CASE("the hooks of the old state get 3 s in all, and then the newest state runs even if it is the same") {
  bench b{hook_queue({hook_of("a", {backup}), hook_of("b", {backup}), hook_of("c", {backup, active})})};
  CHECK(b.enter(backup) == "a backup<");
  CHECK(b.after(10s).empty());
  CHECK(b.enter(active).empty());
  CHECK(b.after(2s).empty());
  CHECK(b.succeed() == "b backup<");
  CHECK(b.enter(backup).empty());
  CHECK(b.queue.next_deadline() == b.now + 1s);
  CHECK(b.after(999ms).empty());
  CHECK(b.after(1ms) == "kill");
  CHECK(b.after(5s).empty());
  CHECK(b.fail() == "a backup<backup");
}

TEST_CASE("a failed hook is repeated after growing pauses, until its retries or the state end") {
  bench b{hook_queue({hook_of("a", {active}, 2), hook_of("b", {active, fault})})};
  CHECK(b.enter(active) == "a active<");
  CHECK(b.fail().empty());
  CHECK(b.queue.next_deadline() == b.now + 1s);
  CHECK(b.after(1s) == "a active<");
  SUBCASE("the retries are used up") {
    CHECK(b.fail().empty());
    CHECK(b.after(1s).empty());
    CHECK(b.after(1s) == "a active<");
    CHECK(b.fail() == "b active<");
  }
  SUBCASE("a success clears the failure") {
    CHECK(b.queue.failure());
    CHECK(b.succeed() == "b active<");
    CHECK_FALSE(b.queue.failure());
  }
  SUBCASE("the state changes in a pause") {
    CHECK(b.fail().empty());
    CHECK(b.enter(fault) == "b active<");
    CHECK(b.succeed() == "b fault<active");
  }
  SUBCASE("the daemon exits") {
    b.queue.end_retries();
    CHECK(b.fail() == "b active<");
  }
  SUBCASE("the hook is removed") {
    CHECK(b.fail().empty());
    b.queue.configure({hook_of("b", {active})});
    CHECK(b.next() == "b active<");
    CHECK_FALSE(b.queue.failure());
  }
}

TEST_CASE("a hook that is added waits for the next change, or for the next activation") {
  bench b;
  CHECK(b.enter(active).empty());
  b.queue.configure({hook_of("a", {active})});
  CHECK(b.enter(active).empty());
  CHECK(b.enter(active, true) == "a active<active");
}

TEST_CASE("no hook starts during a pause") {
  bench b{hook_queue({hook_of("a", {active}), hook_of("b", {active})})};
  CHECK(b.enter(active) == "a active<");
  b.queue.set_paused(true);
  CHECK(b.succeed().empty());
  CHECK(b.queue.is_idle());
  b.queue.set_paused(false);
  CHECK(b.next() == "b active<");
}

TEST_CASE("a restarted daemon runs hooks only for another state, or after an interrupted run") {
  const std::vector hooks{hook_of("a", {active, backup})};
  CHECK(bench{hook_queue(hooks, hook_record{active, true})}.enter(active).empty());
  CHECK(bench{hook_queue(hooks, hook_record{active, true})}.enter(backup) == "a backup<active");
  CHECK(bench{hook_queue(hooks, hook_record{active, false})}.enter(active) == "a active<active");
  const hook_record failed{active, true, failed_hook{0, "timed out"}};
  CHECK(hook_queue(hooks, failed).record() == failed);
}

TEST_CASE("the records of hooks count only for the boot that wrote them") {
  boot_id boot{}, other{};
  other.bytes[0] = std::byte{1};
  const hook_records records{{resource_name{"a"}, {fault, false}},
                             {resource_name{"b"}, {stopped, true, failed_hook{3, "exit code 1: no route"}}}};
  const auto text = write_hook_records(records, boot);
  CHECK(read_hook_records(text, boot) == records);
  CHECK(read_hook_records(text + "c master complete\n\n", boot) == records);
  CHECK(read_hook_records(text, other).empty());
  CHECK(read_hook_records("", boot).empty());
}

// The queue with its surroundings, which judge each step.
struct small_world {
  static std::vector<config::hook> hooks() {
    return {hook_of("a", {active, backup, fault}, 1), hook_of("z", {active, backup, fault})};
  }
  hook_queue queue{hooks()};
  instant now{};
  std::optional<hook_state> state{};
  std::optional<instant> changed_at{}; // the first change since a round began
  std::optional<start_hook> running{}, last_ended{};
  unsigned starts_of_a = 0; // since the last change or restart
  bool is_sound = true;

  void settle() {
    while (const auto step = queue.next(now)) {
      if (const auto* start = std::get_if<start_hook>(&*step)) {
        is_sound = is_sound && !running && !queue.record().value().is_complete;
        running = *start;
        if (start->what.command[0] != "a") continue;
        is_sound = is_sound && start->state == state && ++starts_of_a <= 2; // so no retry follows a change
        changed_at.reset();
      } else {
        is_sound = is_sound && running && changed_at && now == *changed_at + old_round_limit;
        running.reset();
        queue.ended("killed", now);
      }
    }
    is_sound = is_sound && (!changed_at || now < *changed_at + old_round_limit);
  }
  void enter(hook_state next, bool again) {
    if (std::exchange(state, next) != next || again) {
      changed_at = changed_at.value_or(now);
      starts_of_a = 0;
      last_ended.reset();
    }
    queue.observe(next, again, now);
  }
  void end(bool fails) {
    if (!running) return;
    last_ended = std::exchange(running, std::nullopt);
    queue.ended(fails ? std::optional<std::string>("failed") : std::nullopt, now);
  }
  void restart() {
    queue = hook_queue(hooks(), queue.record());
    running.reset();
    starts_of_a = 0;
    if (state) queue.observe(*state, false, now);
  }
  void wait() { now = std::min(now + 2s, queue.next_deadline().value_or(now + 2s)); }

  static constexpr int events = 8;
  void take(int event) {
    if (event < 3) enter(static_cast<hook_state>(event), false);
    if (event == 3) enter(active, true);
    if (event == 4 || event == 5) end(event == 5);
    if (event == 6) restart();
    if (event == 7) wait();
    settle();
  }
  bool ends_well() {
    for (int i = 0; i < 20 && !queue.is_idle(); ++i) take(running ? 4 : 7);
    if (!state) return is_sound;
    return is_sound && queue.is_idle() && last_ended && last_ended->state == state &&
           last_ended->what.command[0] == "z" && queue.record()->is_complete;
  }
};

// Returns the first sequence of events that ends badly.
std::optional<std::string> explore(const small_world& world, int depth, std::size_t& count) {
  ++count;
  if (!small_world(world).ends_well()) return "";
  for (int event = 0; depth > 0 && event < small_world::events; ++event) {
    auto next = world;
    next.take(event);
    if (const auto rest = explore(next, depth - 1, count)) return std::to_string(event) + *rest;
  }
  return std::nullopt;
}

TEST_CASE("in every order of states, completions and restarts, runs never overlap and the last one is of the final "
          "state") {
  std::size_t count = 0;
  CHECK(explore({}, 6, count).value_or("none") == "none");
  CHECK(count == 299'593);
}

TEST_CASE("a cleanup runs a failed hook of the present state again, and forgets the other failures") {
  bench b{hook_queue({hook_of("a", {active}), hook_of("b", {backup})})};
  REQUIRE(b.enter(backup) == "b backup<");
  REQUIRE(b.fail().empty());
  REQUIRE(b.enter(active) == "a active<backup");
  REQUIRE(b.fail().empty());
  b.queue.clean_up();
  CHECK(b.next() == "a active<backup");
  CHECK(b.succeed().empty());
  CHECK_FALSE(b.queue.failure());
}

} // namespace troupe::address::hook_queue_test

#include "actors/address/hook_call.hpp"

#include "actors/address/stuck_runs.hpp"

#include <doctest/doctest.h>

namespace troupe::address::hook_call_test {

TEST_CASE("the failure of a hook is one masked line that ends with the end of its output") {
  conf::secrets known;
  known.learn_value("hunter22");
  CHECK_FALSE(hook_failure_in({}, agents::exited{0, false, {}, "done\n"}, known));
  CHECK(hook_failure_in({}, agents::exited{0, true, {}, {}}, known) == "timed out");
  CHECK(hook_failure_in({}, agents::not_started{2, "/a: No such file"}, known) == "cannot run /a: No such file");
  const auto output = std::string(60'000, 'x') + "\nrefused hunter22\n";
  const auto cause = hook_failure_in({}, agents::exited{3, false, {}, output}, known).value();
  CHECK(cause.starts_with("exit code 3: "));
  CHECK(cause.ends_with("x; refused " + std::string(conf::mask)));
  CHECK(cause.size() < 640);
}

TEST_CASE("with ignore-exit-code, a hook fails only if it cannot run or times out") {
  const config::hook hook{.on = {}, .command = {}, .ignore_exit_code = true};
  CHECK_FALSE(hook_failure_in(hook, agents::exited{1, false, {}, {}}, {}));
  CHECK_FALSE(hook_failure_in(hook, agents::exited{255, false, {}, {}}, {}));
  CHECK(hook_failure_in(hook, agents::exited{126, false, {}, {}}, {}) == "exit code 126");
  CHECK(hook_failure_in(hook, agents::exited{1, true, {}, {}}, {}) == "timed out");
  CHECK(hook_failure_in(hook, agents::not_started{2, "/a: No such file"}, {}));
}

TEST_CASE("a hook that cannot be killed gets no second scope, until it has ended") {
  stuck_runs runs;
  runs.ended("/nfs/hook", "run-1", agents::stuck{"in uninterruptible sleep"});
  CHECK(runs.scope_for("/nfs/hook", "run-2") == "run-1");
  CHECK(runs.scope_for("/usr/bin/other", "run-2") == "run-2");
  runs.ended("/nfs/hook", "run-1", agents::not_started{EBUSY, "left over"});
  CHECK(runs.scope_for("/nfs/hook", "run-3") == "run-1");
  runs.ended("/nfs/hook", "run-1", agents::exited{});
  CHECK(runs.scope_for("/nfs/hook", "run-4") == "run-4");
}

} // namespace troupe::address::hook_call_test

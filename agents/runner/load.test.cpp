#include "agents/runner/test_bench.hpp"

namespace troupe::runner_test {

static std::vector<std::string> busy_slices(bench& b) {
  std::promise<std::vector<std::string>> found;
  b.runner->find_busy({"spins", "sleeps", "unknown"}, [&](auto slices) { found.set_value(std::move(slices)); });
  return found.get_future().get();
}

TEST_CASE("an operation is busy while one of its processes is runnable") {
  for (auto kind : kinds()) {
    bench b{kind};
    b.make_pipe("spinning");
    auto spins = b.start({"spins", "1"}, b.script("(: >$T/spinning; while :; do :; done); :"));
    auto sleeps = b.start({"sleeps", "1"}, b.script("sleep 600"));
    b.hear("spinning");
    const std::vector<std::string> expected{"spins"};
    constexpr int max_samples = 1'000'000; // only ends a test that has failed
    auto found = busy_slices(b);
    for (int i = 0; found != expected && i < max_samples; ++i) found = busy_slices(b);
    CHECK(found == expected);
  }
}

} // namespace troupe::runner_test

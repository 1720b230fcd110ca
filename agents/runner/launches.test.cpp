#include "agents/runner/test_bench.hpp"

#include <csignal>

namespace troupe::runner_test {

// Linux does not execute the program while this lease is held, as on a mount that hangs.
class blocked_program {
public:
  explicit blocked_program(const command& call)
    : before_(std::signal(SIGIO, SIG_IGN))
    , file_(::open(call.arguments.at(0).c_str(), O_RDONLY | O_CLOEXEC)) {
    REQUIRE(::fcntl(file_.get(), F_SETLEASE, F_WRLCK) == 0);
  }
  ~blocked_program() {
    ::fcntl(file_.get(), F_SETLEASE, F_UNLCK);
    (void)std::signal(SIGIO, before_);
  }
  blocked_program(const blocked_program&) = delete;
  blocked_program& operator=(const blocked_program&) = delete;

private:
  void (*before_)(int);
  descriptor file_;
};

TEST_CASE("a launch that hangs delays no other operation, and continues when it can") {
  for (auto kind : kinds()) {
    bench b(kind);
    const auto slow = b.script("exit 3"), quick = b.script("exit 4");
    std::optional<blocked_program> blocked(slow);
    auto waiting = b.start({"db", "1"}, slow);
    CHECK(b.run(quick).status == 4);
    CHECK(b.alive().value().slices == std::vector<std::string>{"db"});
    CHECK(waiting.wait_for(0s) == std::future_status::timeout);
    blocked.reset();
    CHECK(std::get<exited>(bench::wait(std::move(waiting))).status == 3);
  }
}

TEST_CASE("a launch that hangs times out, and its program never runs") {
  for (auto kind : kinds()) {
    bench b(kind);
    const auto slow = b.script("echo ran >$T/log", 50ms);
    const blocked_program blocked(slow);
    CHECK(b.run({"db", "1"}, slow).timed_out);
    CHECK(b.alive().value() == living{});
    CHECK(b.content("log").empty());
  }
}

TEST_CASE("a slice does not count as ended while a process is being created in it") {
  bench b(confinement::sessions);
  std::promise<void> may_launch;
  const auto wait_for_test = [permit = may_launch.get_future().share()] { permit.wait(); };
  b.runner = std::make_unique<process_runner>(
      b.loop, process_runner::options{.folder = b.folder / "run", .cgroup_base = "", .on_thread_start = wait_for_test});
  auto started = b.start({"db", "1"}, b.script("exec sleep 600"));
  auto ended = b.later([&](auto done) { b.runner->end_slice("db", 0s, done); });
  CHECK(b.alive().value().slices == std::vector<std::string>{"db"}); // the runner has seen both requests
  CHECK(ended.wait_for(0s) == std::future_status::timeout);
  may_launch.set_value();
  CHECK(std::get<exited>(bench::wait(std::move(ended))).was_occupied);
  CHECK(std::get<exited>(bench::wait(std::move(started))).status == 128 + SIGKILL);
}

} // namespace troupe::runner_test

// The runner under a seccomp filter that refuses clone3, as container runtimes do.
#include "agents/runner/test_bench.hpp"

#include <array>
#include <cstddef>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <thread>

namespace troupe::runner_test::without_clone3 {

// The filter cannot be removed. It applies only to the calling thread and its children.
bool refuse_system_call(unsigned number, int error_number) {
  std::array<sock_filter, 4> rules{{
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
      {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, number},
      {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ERRNO | static_cast<unsigned>(error_number)},
      {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW},
  }};
  const sock_fprog program{static_cast<unsigned short>(rules.size()), rules.data()};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 &&
         ::prctl(PR_SET_SECCOMP, long{SECCOMP_MODE_FILTER}, &program) == 0;
}

// Filters the event loop's thread, and the launching threads that it starts. False: the test must be skipped.
bool refuse_clone3(bench& b, int error_number) {
  bool installed = false;
  b.loop.call([&] { installed = refuse_system_call(SYS_clone3, error_number); });
  if (!installed) std::puts("skipped: the runner without clone3: seccomp filters are not available");
  return installed;
}

TEST_CASE("without clone3, agents run in their cgroup, time out and report launch errors") {
  for (const auto kind : kinds())
    for (const int error_number : {ENOSYS, EPERM}) {
      bench b(kind);
      if (!refuse_clone3(b, ENOSYS)) return;
      std::thread([&] { // the constructor tests the cgroup in its caller's thread
        CHECK(refuse_system_call(SYS_clone3, error_number));
        // glibc may need ENOSYS to create the launching thread, so only that thread gets the error under test.
        process_runner::options where{b.folder / "run", b.cgroup_base};
        where.on_thread_start = [error_number] { CHECK(refuse_system_call(SYS_clone3, error_number)); };
        b.runner = std::make_unique<process_runner>(b.loop, where);
      })
          .join();

      const auto end = b.run({"db", "start"}, b.script("cat /proc/self/cgroup; exit 7"));
      CHECK(end.status == 7);
      CHECK((end.output.find("/db.slice/start.scope\n") != std::string::npos) == (kind == confinement::cgroups));
      CHECK(b.run(b.script("exec sleep 600", 10ms)).timed_out);

      auto missing = b.script("");
      missing.arguments = {b.folder / "missing"};
      CHECK(std::get<not_started>(bench::wait(b.start({"db", "stop"}, missing))).error_number == ENOENT);
    }
}

TEST_CASE("without clone3, a child that cannot join its cgroup does not run the agent") {
  bench b(confinement::sessions);
  if (!refuse_clone3(b, ENOSYS)) return;
  std::filesystem::create_symlink("/dev/full", b.folder / "cgroup.procs");
  const descriptor cgroup{::open(b.folder.path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  const descriptor null{::open("/dev/null", O_RDWR | O_CLOEXEC)};
  const auto call = b.script("echo ran > $T/log");
  std::expected<child, not_started> launched;
  b.loop.call([&] {
    CHECK(try_cgroup(cgroup.get()) == ENOSPC);
    launched = spawn({call.arguments, call.environment, null.get(), null.get(), null.get(), -1, cgroup.get()});
  });
  REQUIRE_FALSE(launched.has_value());
  CHECK(launched.error().error_number == EIO);
  CHECK(b.content("log").empty());
}

TEST_CASE("without clone3, no agent runs on a kernel that cannot wait for a pidfd") {
  bench b(confinement::sessions);
  if (!refuse_clone3(b, ENOSYS)) return;
  b.loop.call([] { CHECK(refuse_system_call(SYS_waitid, EINVAL)); });
  CHECK(std::get<not_started>(bench::wait(b.start({"db", "start"}, b.script("")))).error_number == ENOSYS);
}

} // namespace troupe::runner_test::without_clone3

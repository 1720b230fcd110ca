// trouped: the daemon, one on each node.
//
// Exit status: 0 ended in order, as asked; 1 could not start, or gave up (its log says why; whoever started it may
// start it again); 2 the command line or the configuration is wrong: starting it again changes nothing.
#include "actors/env/posix_log.hpp"
#include "agents/alert/run_as.hpp"
#include "tools/client/manual/man_page.hpp"
#include "tools/trouped/daemon.hpp"
#include "tools/trouped/upgrade_advice.hpp"
#include "tools/trouped/witness_user.hpp"
#include "tools/version/build_name.hpp"
#include "transport/stream_self_test.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>
#include <exception>
#include <system_error>
#include <system_error>
#include <thread>

namespace troupe::daemon {

enum exit_status : int { ended = 0, failed = 1, wrong = 2, not_rolling = 3 };

static int say(int status, const std::string& why) {
  auto line = "trouped: " + why + "\n";
  try {
    env::posix_line_writer(2).write(line); // a blocked standard error must not prevent the exit
  } catch (const std::system_error&) {     // no thread can be started
    std::fputs(line.c_str(), stderr);
  }
  return status;
}

static int start(const std::string& file, const std::string& instance, bool verbose) {
  auto what = read_settings(file);
  if (!what) return say(wrong, what.error().text);
  what->instance = instance;
  auto how = [&] { // the log is flushed before the last message
    env::posix_log log(2, verbose ? env::log_level::debug : env::log_level::info);
    return run(std::move(*what), log);
  }();
  if (!how) return say(failed, how.error().text);
  return *how == ending::asked ? ended : failed;
}

static int check_upgrade(const std::string& file) {
  const auto what = read_settings(file);
  if (!what) return say(wrong, what.error().text);
  const auto advice = advise_upgrade(what->data, what->node.name);
  if (!advice) return say(failed, advice.error().text);
  std::fputs(advice->text.c_str(), stdout);
  return advice->needs_import ? not_rolling : ended;
}

static int create_user(const std::string& instance) {
  const auto done = create_witness_user(instance);
  return done ? ended : say(failed, done.error().text);
}

static std::string instance_fault(const std::string& name) {
  const bool is_directory_name = !name.empty() && name != "." && name != ".." && name.find('/') == std::string::npos;
  return is_directory_name ? "" : "expected the NAME of troupe-witness@NAME";
}

static int write_manual(const CLI::App& app) {
  auto text = manual::man_page(manual::read(app), {8, TROUPE_VERSION,
                                                   "/etc/troupe/node.toml       node configuration\n"
                                                   "/var/lib/troupe             cluster state and history\n"
                                                   "/run/troupe/control.sock    control socket\n",
                                                   ".BR troupe (1),\n.BR node.toml (5)"});
  return std::fputs(text.c_str(), stdout) < 0 ? failed : ended;
}

// glibc falls back from clone3 only after ENOSYS. Older seccomp profiles return EPERM.
static std::optional<std::string> thread_error() {
  try {
    std::thread([] {}).join();
    return std::nullopt;
  } catch (const std::system_error& e) {
    return "cannot create a thread: " + e.code().message() +
           ". Check the limit of processes. In a container, use a seccomp profile that allows clone3 or returns ENOSYS for it.";
  }
}

} // namespace troupe::daemon

int main(int argc, char** argv) {
  troupe::agents::alert::run_as_user_if_requested(argc, argv);
  using namespace troupe::daemon;
  CLI::App app("The Troupe cluster daemon",
               "trouped");
  app.set_version_flag("--version", std::string("trouped ") + troupe::build_name(), "Print the version and exit");
  std::string file = "/etc/troupe/node.toml", instance;
  bool verbose = false, manual = false, creates_user = false, checks_upgrade = false;
  app.add_option("--config", file, "The node configuration file")->capture_default_str();
  auto* named = app.add_option("--instance", instance, "Run as the user of the unit troupe-witness@NAME")
                    ->type_name("NAME")
                    ->envname("TROUPE_INSTANCE")
                    ->check([](const std::string& name) { return instance_fault(name); });
  app.add_flag("--create-user", creates_user, "Create that user if it is missing, and exit")->needs(named);
  app.add_flag("--check-upgrade", checks_upgrade, "Print the steps for an upgrade to this version, and exit");
  app.add_flag("--verbose", verbose, "Also log debug messages");
  app.add_flag("--manual", manual, "Print the manual page (roff source) and exit");
  app.footer(
      "Examples:\n"
      "  trouped --config /etc/troupe/node.toml\n\n"
      "Run one trouped on each node. It stays in the foreground and logs to standard\n"
      "error. On SIGTERM or SIGINT it leaves the cluster gracefully. A second signal\n"
      "makes it exit immediately.\n\n"
      "Exit status: 0 stopped on request, 1 startup failure or fatal error, 2 usage or\n"
      "configuration error, 3 --check-upgrade has found no data for a rolling upgrade.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? ended : wrong;
  }
  try {
    if (manual) return write_manual(app);
    if (checks_upgrade) return check_upgrade(file);
    if (creates_user) return create_user(instance);
    if (const auto error = thread_error()) return say(failed, *error);
    if (const auto tested = troupe::transport::test_stream_cipher(); !tested) return say(failed, tested.error().text);
    return start(file, instance, verbose);
  } catch (const std::exception& e) {
    return say(failed, std::string("internal error (this is a bug, please report it): ") + e.what());
  }
}

// Connects a command to its environment, the daemon's socket and the terminal.
#include "actors/env/posix_basics.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/drbd_handlers.hpp"
#include "tools/client/ask.hpp"
#include <cstdio>
#include <cstdlib>
#include <unistd.h>

namespace troupe::agent_commands {

static std::string variable(const std::string& name) {
  auto* value = std::getenv(name.c_str());
  return value ? value : "";
}

static console::answer ask_daemon(const console::request& r) {
  cli::talk_options o;
  auto socket = variable("TROUPE_CONTROL");
  o.socket = socket.empty() ? "/run/troupe/control.sock" : socket;
  o.wait = 15; // seconds; the daemon answers sooner, even without quorum
  auto told = cli::ask(o, r);
  if (auto* none = std::get_if<cli::no_answer>(&told))
    throw command_error(none->status == cli::unreachable ? disconnected : timed_out,
                        "Connection to cluster failed: " + none->why); // monitoring plugins search for these words
  return std::get<console::answer>(std::move(told));
}

// A call that is meant for a file or another cluster must not read or change this cluster.
static void refuse_other_cib(const std::string& command) {
  // ocf-shellfuncs pipes the output of `cibadmin -Q` to crm_mon, which is the live state.
  if (command == "crm_mon" && variable("CIB_file").starts_with("/dev/fd/")) return;
  for (std::string name : {"CIB_file", "CIB_shadow", "CIB_port"})
    if (!variable(name).empty())
      throw command_error(unimplemented, name + " is set, but Troupe's commands work only on the live cluster. Unset it.");
}

static int run(const std::string& command, const word_list& words) {
  refuse_other_cib(command);
  char host[256] = {};
  ::gethostname(host, sizeof host - 1);
  session s(ask_daemon, [] { return env::posix_calendar{}.now(); },
            {variable("OCF_RESKEY_CRM_meta_on_node"), variable("OCF_RESOURCE_INSTANCE"), host,
             variable("OCF_RESOURCE_TYPE"), ::isatty(STDOUT_FILENO) == 1});
  int code = command == "drbd-fence-peer"     ? drbd_fence_peer(s, variable)
             : command == "drbd-unfence-peer" ? drbd_unfence_peer(s, variable)
                                              : run_command(command, words, s);
  std::fputs(s.err.c_str(), stderr);
  bool written = std::fwrite(s.out.data(), 1, s.out.size(), stdout) == s.out.size() && std::fflush(stdout) == 0;
  return written ? code : error;
}

} // namespace troupe::agent_commands

int main(int argc, char** argv) {
  if (argc < 1) return troupe::agent_commands::usage;
  std::string called = argv[0];
  try {
    return troupe::agent_commands::run(called.substr(called.rfind('/') + 1), {argv + 1, argv + argc});
  } catch (const troupe::agent_commands::command_error& e) {
    std::fprintf(stderr, "%s\n", e.what());
  } catch (const std::exception& e) {
    std::fprintf(stderr, "internal error (this is a bug, please report it): %s\n", e.what());
  }
  return troupe::agent_commands::error;
}

// Which command it is, and what surrounds it.
#include "tools/agent_commands/commands.hpp"
#include "tools/agent_commands/drbd_handlers.hpp"
#include "tools/client/ask.hpp"

#include <cstdlib>
#include <exception>
#include <unistd.h>

namespace troupe::agent_commands {

static std::string variable(const char* name) {
  auto* value = std::getenv(name);
  return value ? value : "";
}

// The node's name in the cluster, which the executor says. Who is called by hand, or by the kernel, asks the daemon;
// where there is none, the host's name is the best guess.
static std::string name_of_node(const std::string& host) {
  if (auto said = variable("OCF_RESKEY_CRM_meta_on_node"); !said.empty()) return said;
  cli::talk_options o;
  auto socket = variable("TROUPE_CONTROL");
  o.socket = socket.empty() ? "/run/troupe/control.sock" : socket;
  auto told = cli::ask(o, console::ask_status{});
  auto* answer = std::get_if<console::answer>(&told);
  auto* s = answer ? std::get_if<console::node_status>(answer) : nullptr;
  return s ? s->node.text : host;
}

static int run(const std::string& command, const std::vector<std::string>& words) {
  char host[256] = {};
  ::gethostname(host, sizeof host - 1);
  surroundings from{{}, variable("OCF_RESOURCE_INSTANCE"), host};
  if (command != "pacemakerd") from.node = name_of_node(host);
  if (command == "drbd-fence-peer" || command == "drbd-unfence-peer") {
    auto peers = read_drbd_peers([](const std::string& name) { return variable(name.c_str()); });
    if (!peers) return say_why(peers.error().text, error);
    return command == "drbd-fence-peer" ? drbd_fence_peer(*peers, from.node) : drbd_unfence_peer(*peers, from.node);
  }
  auto read = read_order(command, words, from);
  if (read) return carry_out(*read, from);
  bool in_part = command == "crm_resource" || command == "cibadmin" || command == "crm_simulate";
  return say_why(read.error().text, in_part ? unimplemented : usage);
}

} // namespace troupe::agent_commands

int main(int argc, char** argv) {
  std::string called = argc > 0 ? argv[0] : "";
  try {
    return troupe::agent_commands::run(called.substr(called.rfind('/') + 1), {argv + 1, argv + argc});
  } catch (const std::exception& e) {
    return troupe::agent_commands::say_why(std::string("internal error (this is a bug, please report it): ") + e.what(), troupe::agent_commands::error);
  }
}

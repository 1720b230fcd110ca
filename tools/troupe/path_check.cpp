#include "tools/troupe/path_check.hpp"

#include "conf/node_file.hpp"

#include <algorithm>
#include <filesystem>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace troupe::cli {

static bool is_of_this_machine(const config::address& a) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(a.host.c_str(), "0", &hints, &found) != 0) return false;
  int fd = ::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  bool ours = fd >= 0 && ::bind(fd, found->ai_addr, found->ai_addrlen) == 0;
  if (fd >= 0) ::close(fd);
  ::freeaddrinfo(found);
  return ours;
}

// What this user may not look at may well be there.
static bool is_missing(const std::filesystem::path& path) {
  std::error_code why;
  return std::filesystem::status(path, why).type() == std::filesystem::file_type::not_found;
}

void check_paths(const std::string& node_file_text, conf::diagnostics& found) {
  conf::diagnostics said_already;
  auto root = conf::parse(node_file_text, said_already);
  auto node = conf::parse_node_file(node_file_text, said_already);
  if (!root || !node || std::ranges::none_of(node->listen, is_of_this_machine)) return;
  auto need = [&](const char* key, const std::filesystem::path& path, const std::string& way_out) {
    if (!path.empty() && is_missing(path))
      found.add(conf::place_of(*root, {key}),
                {conf::severity::warning, {key}, path.string() + " does not exist on this machine", way_out});
  };
  need("identity", node->identity, "run `troupe keygen " + node->identity + "` to create it");
  need("machine-id", node->machine_id, "run `systemd-machine-id-setup` to create /etc/machine-id");
  need("data", std::filesystem::path(node->data).parent_path(),
       "create or mount it: trouped creates only the last directory of the path");
  if (node->control != conf::node_file{}.control) // systemd makes that one's
    need("control", std::filesystem::path(node->control).parent_path(), "create it at each boot");
  need("agent-commands", node->agent_commands, "remove this key to use the commands installed with trouped");
  need("watchdog", node->watchdog, "load the watchdog driver, or remove this key");
  for (const auto& folder : node->resource_agents)
    need("resource-agents", folder, "install agents there, or remove this entry");
  for (const auto& folder : node->fence_agents)
    need("fence-agents", folder, "install agents there, or remove this entry");
}

} // namespace troupe::cli

#include "tools/trouped/settings.hpp"

#include "actors/env/posix_host.hpp"
#include "agents/fence/sbd/layout.hpp"
#include "agents/ocf/cluster_commands.hpp"
#include "agents/runner/enclosure.hpp"
#include "conf/file.hpp"
#include "conf/keys.hpp"
#include "conf/membership/local_files.hpp"
#include "conf/saved_text.hpp"
#include "transport/endpoint.hpp"
#include "tools/migrate/importer.hpp"
#include "tools/migrate/old_history.hpp"

#include <algorithm>
#include <thread>

namespace troupe::daemon {

namespace {

// conf has checked the addresses as text; what is no address here is a fault of ours.
result<std::vector<transport::endpoint>> endpoints_of(const std::vector<config::address>& addresses) {
  std::vector<transport::endpoint> out;
  for (auto& a : addresses) {
    auto made = transport::make_endpoint(a.host, a.port);
    if (!made) return std::unexpected(made.error());
    out.push_back(*made);
  }
  return out;
}

void find_commands(const std::string& named, agents::ocf::installation& out) {
  out.called_by = agents::ocf::command_called_by;
  out.commands = named.empty() ? agents::ocf::commands_beside_us() : named;
  if (agents::ocf::has_commands(out.commands)) return;
  out.commands.clear();
  out.no_commands = "the agent commands are missing: no crm_attribute in " +
                    (named.empty() ? "the directories next to trouped" : named);
}

// As Debian has it, and as others have.
std::string own_sbd_disks() {
  for (const auto* path : {"/etc/default/sbd", "/etc/sysconfig/sbd"})
    if (auto file = conf::read_file(path, conf::max_file))
      if (auto disks = agents::sbd::disks_set_in(file->text); !disks.empty()) return disks;
  return {};
}

} // namespace

result<settings> read_settings(const std::string& path) {
  auto file = conf::read_text_file(path, conf::max_file);
  if (!file) return std::unexpected(file.error());
  conf::diagnostics found;
  auto resolved = conf::parse_with_host_cache(*file, found);
  if (!resolved) return failure("the configuration has errors; nothing was started\n" + found.text(path));

  const auto* read = &resolved->settings;
  settings out;
  out.new_host_cache = resolved->new_cache;
  out.data = read->data;
  out.control = read->control;
  out.viewers = read->viewers;
  out.watchdog = read->watchdog;
  out.agent_umask = read->agent_umask;
  auto identity = conf::read_identity(read->identity);
  if (!identity) return std::unexpected(identity.error());
  auto host = env::read_host(read->machine_id);
  if (!host) return std::unexpected(host.error());
  out.host = *host;

  out.node.name = read->name;
  out.node.make_importer = migrate::make_importer;
  out.node.read_old_history = migrate::read_old_history;
  out.node.resource_agents.folders = read->resource_agents;
  find_commands(read->agent_commands, out.node.resource_agents);
  out.node.resource_agents.control = read->control;
  out.node.resource_agents.variables = read->environment;
  out.node.fence_agents.variables = read->environment;
  out.node.fence_agents.folders = read->fence_agents;
  out.node.fence_agents.sbd_disks = own_sbd_disks();
  out.node.operations_at_once = 2 * std::size_t{std::thread::hardware_concurrency()};
  out.cgroup = read->cgroup;
  out.cgroup_was_named = !read->cgroup.empty();
  if (out.cgroup.empty())
    if (auto mounted = agents::cgroup2_mount()) out.cgroup = *mounted + "/troupe/" + read->name.text;
  std::ranges::copy(identity->seed(), out.node.identity_seed.begin());
  auto listen = endpoints_of(read->listen);
  if (!listen) return std::unexpected(listen.error());
  out.node.listen = std::move(*listen);
  for (auto& seed : read->seeds) {
    if (seed.name == read->name) continue; // one list of seeds may serve all nodes
    auto where = endpoints_of(seed.addresses);
    if (!where) return std::unexpected(where.error());
    out.node.seeds.push_back({seed.name, seed.key, std::move(*where)});
  }
  return out;
}

} // namespace troupe::daemon

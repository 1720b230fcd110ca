#include "tools/postgresql/settings.hpp"

#include "agents/ocf/operation.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/agent_call/variables.hpp"

namespace troupe::postgresql {

using agent_call::variable;

static std::string parameter(const std::string& name, const std::string& otherwise = {}) {
  return variable(("OCF_RESKEY_" + name).c_str(), otherwise);
}

// The data directory is renamed when it is replaced, so a link to it is resolved.
static fs::path path_parameter(const std::string& name, const std::string& otherwise) {
  const auto text = parameter(name, otherwise);
  if (!text.starts_with('/') || text.find_first_of("'\\\n") != std::string::npos)
    throw fault(name + " must be an absolute path without quotes. On Debian, set `cluster` instead", code::configured);
  return fs::weakly_canonical(trimmed_end(text, "/"));
}

settings read_settings() {
  const auto cluster = parameter("cluster");
  const auto parts = split_fields(cluster, "/");
  if (!cluster.empty() && (parts.size() != 2 || !parse_integer(parts[0])))
    throw fault("cluster must be VERSION/NAME as in `pg_lsclusters`, such as 15/main", code::configured);
  const std::string version(cluster.empty() ? "" : parts[0]), name(cluster.empty() ? "" : parts[1]);
  const auto on_debian = [&](const std::string& path, const std::string& otherwise = {}) {
    return cluster.empty() ? otherwise : path;
  };
  settings out;
  out.node = variable("OCF_RESKEY_CRM_meta_on_node");
  out.user = parameter("user", "postgres");
  out.port = parameter("port", "5432");
  out.password = parameter("password");
  out.first_primary = parameter("first_primary");
  out.clients = parameter("clients");
  out.bindir = path_parameter("bindir", on_debian("/usr/lib/postgresql/" + version + "/bin"));
  out.data = path_parameter("data_directory", on_debian("/var/lib/postgresql/" + cluster));
  out.config = path_parameter("config_directory", on_debian("/etc/postgresql/" + cluster, out.data));
  out.log = path_parameter(
      "log_file", on_debian("/var/log/postgresql/postgresql-" + version + "-" + name + ".log", out.beside_data("log")));
  out.runtime = fs::path(variable("HA_RSCTMP", agents::ocf::scratch_folder)) /
                ("troupe-postgresql-" + variable("OCF_RESOURCE_INSTANCE"));
  if (!parse_integer<std::uint16_t>(out.port)) throw fault("port must be a number up to 65535", code::configured);
  out.needs_replica = parameter("min_copies", "1") != "1";
  out.began = agent_call::monotonic_now();
  out.deadline = out.began + agent_call::action_timeout();
  return out;
}

cluster_record read_cluster_record(const std::string& node) {
  const auto others_in = [&](const std::string& names) {
    node_set out;
    for (const auto each : split_fields(names, " "))
      if (!each.empty() && each != node) out.emplace(each);
    return out;
  };
  const auto members = variable("TROUPE_SYNC_SET");
  return {variable("TROUPE_PROMOTION", "0"),
          variable("TROUPE_LAST_BREAK", "0"),
          variable("TROUPE_LAST_PRIMARY"),
          variable("TROUPE_PRIMARY"),
          variable("TROUPE_PRIMARY_ADDRESS"),
          others_in(variable("TROUPE_INSTANCES")),
          members.empty() ? std::nullopt : std::optional(others_in(members))};
}

} // namespace troupe::postgresql

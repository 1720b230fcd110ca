// Changes of an ocf:troupe:postgresql resource that would only stop its servers.
#pragma once

#include "conf/validate/validate.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>

namespace troupe::conf {

inline std::vector<finding> postgresql_changes(const config::cluster& present, const config::cluster& next) {
  const auto value_of = [](const config::resource& r, const std::string& name) {
    const auto found = r.params.find(name);
    const bool applies = r.agent == config::agent_ref{"ocf", "troupe", "postgresql"} && found != r.params.end();
    return applies ? found->second : std::string{};
  };
  const auto version_of = [&](const config::resource& r) {
    const auto cluster = value_of(r, "cluster");
    return cluster.substr(0, cluster.find('/'));
  };
  std::vector<finding> out;
  for (const auto& r : next.resources) {
    const auto refuse = [&](const char* name, const std::string& problem, const std::string& fix) {
      out.push_back({severity::error, {"resource", r.name.text, "params", name}, problem, fix});
    };
    if (const auto copies = value_of(r, "min_copies"); !copies.empty() && copies != "1" && copies != "2")
      refuse("min_copies", "a commit waits for at most one replica", "write 1 or 2");
    if (const auto clients = value_of(r, "clients");
        !clients.empty() && clients != "samenet" && !(clients.contains('/') && config::parse_virtual_ip(clients)))
      refuse("clients", "this is not a network", "write one like 10.0.0.0/24, or samenet");
    if (version_of(r).empty()) continue;
    const auto old = std::ranges::find(present.resources, r.name, &config::resource::name);
    if (old != present.resources.end() && !version_of(*old).empty() && version_of(*old) != version_of(r))
      refuse("cluster",
             "PostgreSQL " + version_of(r) + " can neither open nor replicate the data of version " + version_of(*old) +
                 ", so a major upgrade cannot be done one node at a time",
             "remove the resource, run pg_upgradecluster on the last primary, and add the resource there again");
  }
  return out;
}

} // namespace troupe::conf

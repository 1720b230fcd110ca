// How containers appear in systemd, and which resources run one.
#pragma once

#include "messages/config/config.hpp"

#include <array>
#include <string_view>

namespace troupe::agents::systemd {

// The container's id and ".scope" follow.
inline constexpr std::array<std::string_view, 2> container_scopes{"libpod-", "docker-"};

// This daemon ends all its containers when it stops. Their scopes have no stop job at a shutdown, so an order that
// passes through them has no effect: the daemon's unit needs one itself.
inline constexpr const char* docker_unit = "docker.service";

inline bool runs_container(const config::resource& r) {
  const auto& type = r.agent.type;
  return r.agent.standard == "ocf" && (type == "container" || type == "podman" || type == "docker");
}

// Any unit, script or program may call `podman run`. Only a built-in address cannot.
inline bool may_run_container(const config::resource& r) {
  return r.agent.standard != "troupe";
}

} // namespace troupe::agents::systemd

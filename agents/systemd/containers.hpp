// How containers appear in systemd, and which resources run one.
#pragma once

#include "messages/config/config.hpp"

#include <array>
#include <string_view>

namespace troupe::agents::systemd {

// The container's id and ".scope" follow.
inline constexpr std::array<std::string_view, 2> container_scopes{"libpod-", "docker-"};

inline bool runs_container(const config::resource& r) {
  const auto& type = r.agent.type;
  return r.agent.standard == "ocf" && (type == "container" || type == "podman" || type == "docker");
}

} // namespace troupe::agents::systemd

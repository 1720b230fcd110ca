// Recognizes commands whose work is done by a container engine's daemon. Such a container is not a descendant of the
// command, so it survives the command's stop. `podman run` is not one of them. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace troupe::agents::plain_command {

// For the arguments of one process. Returns a text such as "docker run" or "docker compose up", or an empty one.
std::string container_client(std::span<const std::string> arguments);

// The same for a command line, also behind a shell or a program such as sudo.
std::string container_client_in(std::string_view line);

} // namespace troupe::agents::plain_command

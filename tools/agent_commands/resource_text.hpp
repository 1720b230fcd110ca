// What agents ask of a configured resource, in the words of Pacemaker. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>

namespace troupe::agent_commands {

// An option of the cluster for it ("notify", "clone-max"), those of its clone or cloned group included. nullopt: it has
// none of that name, or there is no such resource.
std::optional<std::string> meta_of(const config::cluster& c, const std::string& resource, std::string name);

} // namespace troupe::agent_commands

// Answers for who may look and not change: without the passwords of the configuration, and without those that agents
// have repeated in their messages. Pure.
#pragma once

#include "conf/secrets.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// `known`: the passwords that the configuration has, and those before it had.
void hide_secrets(answer& a, const conf::secrets& known);
std::string masked_attribute(const std::string& name, const std::string& value);

} // namespace troupe::console

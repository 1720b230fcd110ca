// Answers for who may look and not change: without the passwords of the configuration, and without those that agents
// have repeated in their messages. Pure.
#pragma once

#include "conf/secrets.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// `known`: see cluster::known_secrets.
void hide_secrets(answer& a, const conf::secrets& known);
// Also hides the values of conf/reader_view.hpp, for a reader without the right `values`.
void hide_values(answer& a, const conf::secrets& known, const config::cluster& active);

} // namespace troupe::console

// The state of one resource in words. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

std::string runs_on(const cluster_status& c, const service_line& s);
std::string state_text(const cluster_status& c, const service_line& s);
std::string_view progress_word(config::action action); // "starting"

} // namespace troupe::console

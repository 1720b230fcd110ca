// What a rollback does with the resources that it adds again.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::cli {

// Empty if it adds none.
std::string returning_resources_text(const config::cluster& present, const console::config_answer& earlier);

} // namespace troupe::cli

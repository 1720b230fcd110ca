// What `troupe history --versions` shows: configurations that are kept, and what each has changed. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

std::string versions_text(const console::version_list& list);
nlohmann::ordered_json versions_json(const console::version_list& list);

} // namespace troupe::cli

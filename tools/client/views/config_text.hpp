// The answer to `troupe config`. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

std::string config_text(const console::config_answer& a); // a cluster.toml
// Under `configuration` what the file would say, under the same keys.
nlohmann::ordered_json config_json(const console::config_answer& a);

// The version that config_text() wrote into a file, wherever that line is now.
std::optional<std::uint64_t> base_version_of(std::string_view text);

} // namespace troupe::cli

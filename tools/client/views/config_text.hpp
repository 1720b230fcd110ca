// A configuration, its earlier versions and a rollback, as text. Pure.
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

// What `troupe history --versions` shows: configurations that are kept, and what each has changed.
std::string versions_text(const console::version_list& list);
nlohmann::ordered_json versions_json(const console::version_list& list);

// What a rollback does with the resources that it adds again.

// Empty if it adds none.
std::string returning_resources_text(const config::cluster& present, const console::config_answer& earlier);

} // namespace troupe::cli

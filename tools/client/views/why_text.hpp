// An explanation for people and for programs. Pure.
#pragma once

#include "conf/cluster/cluster_writer.hpp"
#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

std::string why_text(const console::explanation& e);
nlohmann::ordered_json why_json(const console::explanation& e);

// The output of failed agents, for `troupe why` and `troupe report`.
std::string agent_output_text(const console::output_line& output);
nlohmann::ordered_json agent_outputs_json(const std::vector<console::output_line>& outputs);

// The sections of cluster.toml that define a subject of `why`.

// A resource, or a group and its members. Empty for other names. The caller masks the passwords in `c`.
std::vector<conf::section> definitions_of(const config::cluster& c, const std::string& subject);

} // namespace troupe::cli

// Options and JSON fields that several of these commands share.
#pragma once

#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/setup/local_node.hpp"
#include "tools/troupe/time_options.hpp"

namespace troupe::cli::setup {

void add_node_options(CLI::App& sub, node_options& o);
void add_role_flags(CLI::App& sub, command::node_role& role, const std::string& verb);
CLI::Option* add_name_option(CLI::App& sub, const std::string& flag, std::string& name, const std::string& help);
CLI::Option* add_ttl_option(CLI::App& sub, duration& lifetime);

nlohmann::ordered_json node_json(const local_node& node, const std::string& cluster, const config::node& self,
                                 bool changed);

} // namespace troupe::cli::setup

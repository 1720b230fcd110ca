// Options and JSON fields that several of these commands share.
#pragma once

#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/setup/local_node.hpp"

namespace troupe::cli::setup {

void add_node_options(CLI::App& sub, node_options& o);
void add_role_flags(CLI::App& sub, command::node_role& role, const std::string& verb);
CLI::Option* add_name_option(CLI::App& sub, const std::string& flag, std::string& name, const std::string& help);
CLI::Option* add_time_option(CLI::App& sub, const std::string& flag, duration& time, const std::string& help);

nlohmann::ordered_json node_json(const local_node& node, const std::string& cluster, const config::node& self,
                                 bool changed);

} // namespace troupe::cli::setup

// Locations, colocations, orders and ticket dependencies in the syntax of `troupe constraint`. Pure.
//
// Constraints have no names. One is identified by what it relates: its resources with their roles, and its nodes.
#pragma once

#include "conf/cluster/cluster_writer.hpp"
#include "conf/table/key_table.hpp"
#include "messages/types/result.hpp"

#include <nlohmann/json.hpp>

#include <set>

namespace troupe::cli::catalog {

struct constraint {
  conf::section written; // as in `troupe config`
  conf::table all;       // with the defaults
};
std::vector<constraint> constraints_of(const config::cluster& c);

// Null if `word` is not a kind of constraint.
const conf::section_spec* constraint_kind(const std::string& word);
std::vector<std::string> constraint_kinds();
// "location RESOURCE NODE"
std::string constraint_usage(const conf::section_spec& kind);

// The keys that the arguments after the kind give. An error is a usage error.
result<conf::table> constraint_keys(const conf::section_spec& kind, const std::vector<std::string>& arguments);
// Whether these keys are enough to identify a constraint.
bool identifies_constraint(const conf::section_spec& kind, const conf::table& keys);
// Keys that are invalid or missing get their defaults, and are reported in `found`.
constraint read_constraint(const conf::section_spec& kind, const conf::table& keys, conf::diagnostics& found);

bool relates_the_same(const constraint& a, const constraint& b);
bool is_equivalent(const constraint& a, const constraint& b); // all keys, in any spelling
// Whether it has all of these values. A name alone matches each role and action of that resource.
bool has_keys(const constraint& c, const conf::table& keys);
bool names_resource(const constraint& c, const std::set<std::string>& resources_and_groups);
bool names_node(const constraint& c, const std::string& node);

// The arguments of `troupe constraint add` that create it, quoted for a shell: "order promote:db start:web".
std::string constraint_arguments(const conf::section& written);
nlohmann::ordered_json constraints_json(const std::vector<constraint>& all);

} // namespace troupe::cli::catalog

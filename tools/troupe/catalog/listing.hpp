// `list` and `show` for each kind of named section of cluster.toml. The key table supplies the keys and their values.
#pragma once

#include "tools/client/ask.hpp"

#include <vector>

namespace troupe::cli::catalog {

// In this file, `kind` is "resource", "group", "fence", "node" or "alert".

bool is_listing(const std::string& action); // "list" or "show"

// Prints the sections with these names, or all. Passwords are always masked. Returns an exit status.
int list_sections(const talk_options& o, const std::string& kind, const std::string& action,
                  const std::vector<std::string>& names);

bool has_section(const config::cluster& c, const std::string& kind, const std::string& name);
// The error for a name that no such section has, with a suggestion.
no_answer unknown_section(const config::cluster& c, const std::string& kind, const std::string& name);
// Names the section as the subject of a refusal.
console::refusal_subjects subject_of(const std::string& kind, const std::string& name);

} // namespace troupe::cli::catalog

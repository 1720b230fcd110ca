// The first argument of commands such as `troupe resource`.
#pragma once

#include "tools/troupe/command.hpp"

#include <map>
#include <vector>

namespace troupe::cli::catalog {

// Declares ACTION. For a word that users of other tools would try, the error names the equivalent command: that of
// `guesses`, or the action that has the same meaning.
void declare_action(CLI::App& sub, std::string& action, const std::vector<std::string>& actions,
                    std::map<std::string, std::string> guesses = {});

// Guesses for a resource, a group or an address.
std::map<std::string, std::string> resource_guesses();

} // namespace troupe::cli::catalog

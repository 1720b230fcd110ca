// What a node.toml names that is not on this machine, if the file is this machine's: it listens at one of its
// addresses.
#pragma once

#include "conf/toml/diagnostics.hpp"

#include <string>

namespace troupe::cli {

// Warnings, as it may be made before the daemon starts.
void check_paths(const std::string& node_file_text, conf::diagnostics& found);

} // namespace troupe::cli

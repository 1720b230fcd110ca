// troupe resource add --postgresql: makes a replicated service of the database on this node.
#pragma once

#include "tools/troupe/catalog/resource_command.hpp"

namespace troupe::cli::catalog {

// `source` is a Debian cluster such as 15/main, or a data directory. `address` may be empty.
int add_postgresql(const resource_command::options& o, const std::string& source, const std::string& address);

} // namespace troupe::cli::catalog

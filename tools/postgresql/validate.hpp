// Whether this node can run the resource.
#pragma once

#include "tools/postgresql/settings.hpp"

namespace troupe::postgresql {

// The programs and the data have the same major version. Returns it.
std::string require_installation(const settings& set);

// The action `validate-all`. Before the resource is added, the parameters `source_version` and `source_bytes` describe
// the data of the first primary, and this node must then be able to take a copy.
void validate(const settings& set);

} // namespace troupe::postgresql

// A TOML value as JSON.
#pragma once

#include "conf/toml/tree.hpp"

#include <nlohmann/json_fwd.hpp>

namespace troupe::conf {

nlohmann::ordered_json json_of(const value& v);

} // namespace troupe::conf

// The wording of a difference between two configurations.
#pragma once

#include "conf/cluster/difference.hpp"
#include "conf/toml/tree.hpp"

namespace troupe::conf {

// As a value is typed after `troupe set KEY`: TOML, but simple strings have no quotes.
std::string typed_text(const value& v);
// "start.timeout: 20s -> 30s"
std::string text_of(const changed_key& k);
// "location: db on n1, 100". Names every key of `written`, which is `all` without the defaults.
std::string constraint_text(const std::string& section, const table& all, table written);

} // namespace troupe::conf

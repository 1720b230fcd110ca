// Values for the keys of cluster.toml, drawn from the key table. A new row of a single or named section is drawn
// without further work. Values go through the product's own reader and validation, as with `troupe set`.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/random.hpp"

#include <set>
#include <string>

namespace troupe::sim {

void draw_keys(config::cluster& c, random_source& random);    // a share of all keys, which the seed chooses
void draw_one_key(config::cluster& c, random_source& random); // as an operator's change

// Resets the keys that keep a resource from running or from being recovered.
[[nodiscard]] config::cluster without_obstacles(config::cluster c);

// Names such as "resource.monitor.on-fail".
[[nodiscard]] std::set<std::string> all_key_names();
[[nodiscard]] std::set<std::string> keys_set_in(const config::cluster& c); // to something other than the default

} // namespace troupe::sim

// `troupe set`: a configuration as a file in which one key has another value. Pure.
//
// Key and value are TOML, so that names may be in quotes. What is no TOML value, as 3s or stopped, is a text. So is
// what TOML would write in another way (0x10, 1.10, a date), if the key takes a text: an agent gets what was typed.
#pragma once

#include "conf/cluster/cluster_writer.hpp"
#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

#include <optional>
#include <string>

namespace troupe::conf {

struct key_change {
  std::string key;                    // resource.site.params.port, resource.db.monitor[1].timeout
  std::optional<std::string> value{}; // unset: the key goes
};

// The whole cluster.toml; an error says why this key cannot be set so.
result<std::string> with_key(const config::cluster& c, const key_change& change);
// The same, and it leaves the change in `sections`, so that further changes can follow.
result<std::string> set_key(std::vector<section>& sections, const key_change& change);

} // namespace troupe::conf

// Configuration values inside of other messages: for the codecs of commands, of a genesis and of the state.
#pragma once

#include "messages/config/config.hpp"

#include <level_8_config.capnp.h>

namespace troupe::config::level_8 {

inline constexpr unsigned on_fail_shift = 12; // in a monitor's tolerateFailures

// An alert among the fence devices; see the schema.
inline constexpr const char *wire_alert = "alert", *wire_alert_target = "!alert";
// And who may change what, in the same way.
inline constexpr const char *wire_access = "access", *wire_access_target = "!access";
// And what the cluster has no field for.
inline constexpr const char *wire_more = "more", *wire_more_target = "!more";
inline constexpr const char* storage_mark = "=proves"; // a parameter of a device that fences storage
inline constexpr char between_choices = '|', before_attribute = '?', numbered_mark = ':'; // which no name has
inline constexpr char between_names = ':'; // which no name of a user or group has (passwd(5))

// Throw `malformed`: inside of decode_message only.
cluster cluster_from(wire::level_8_config::Cluster::Reader r);
resource resource_from(wire::level_8_config::Resource::Reader r);

} // namespace troupe::config::level_8

// Resources of the agent troupe:address in drawn clusters.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/draws.hpp"

namespace troupe::sim {

inline constexpr std::string_view addresses_draw = "addresses";
inline constexpr std::string_view only_addresses_draw = "only-addresses"; // and no fence device
inline constexpr std::string_view plain_pair_draw = "plain-pair";         // one voter, and `pair-failover`
inline constexpr std::string_view unfit_survivor_draw = "unfit-survivor";
inline constexpr std::string_view tracked_interface = "eth1";

[[nodiscard]] bool has_addresses(const draws& drawn);

// Adds one to three, if the run has any.
void draw_addresses(config::cluster& c, const draws& drawn, random_source random);

// How much faster than the world's a machine's clock runs without any fault, in parts per million.
[[nodiscard]] std::int64_t natural_drift(const draws& drawn, random_source random);

// An operator's change that restarts the resource: another `size`, or another IP address.
void change_parameter(config::resource& r, std::uint64_t number);

} // namespace troupe::sim

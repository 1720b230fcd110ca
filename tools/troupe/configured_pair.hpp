// Whether `pair-failover` would act, for commands that have only a configuration.
#pragma once

#include "messages/config/config.hpp"

#include <algorithm>

namespace troupe::cli {

[[nodiscard]] inline bool is_configured_as_plain_pair(const config::cluster& c) {
  return c.nodes.size() == 2 && config::electors(c).size() == 1 &&
         std::ranges::none_of(c.nodes, [](const config::node& n) { return n.witness || n.light; });
}

inline constexpr const char* idle_pair_failover =
    "`pair-failover` acts only while the cluster has exactly two full nodes and one voter";

} // namespace troupe::cli

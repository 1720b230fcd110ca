// Does an instance serve? The one answer for status, forecasts and operations. The outage records have a kernel rule of
// their own (outages/serving.cpp), and the simulator's judges must not use either.
#pragma once

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"

namespace troupe::cluster {

enum class instance_state : std::uint8_t {
  starting,
  checking, // its health check has not passed yet
  serving,
  changing, // it works, and a stop, promotion, demotion or migration is in progress
  failed,
  stop_failed,
  unknown, // its node is lost or suspected, or has rebooted since its last report
};

inline instance_state state_of(const state& s, const holder_key& key, const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  if (std::holds_alternative<stop_failed>(h.now)) return instance_state::stop_failed;
  if (up != nullptr ? !up->healthy : std::holds_alternative<failed>(h.now)) return instance_state::failed;
  const auto* m = member_of(s, key.node);
  const bool is_current = m != nullptr && m->boot == key.boot && (is_trusted(*m) || is_observed(s, key));
  if (!is_current || std::holds_alternative<unknown>(h.now)) return instance_state::unknown;
  if (up == nullptr) return instance_state::starting;
  if (up->unready) return instance_state::checking;
  return h.open ? instance_state::changing : instance_state::serving;
}

constexpr bool works(instance_state is) {
  return is == instance_state::serving || is == instance_state::changing;
}

} // namespace troupe::cluster

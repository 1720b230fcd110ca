#include "messages/embedded/definition.hpp"
#include "messages/outages/availability_log.hpp"
#include "messages/outages/outage.hpp"

#include <outage.capnp.h>

namespace troupe::embedded {

constexpr std::size_t max_outage_bytes = std::size_t{16} << 20;

TROUPE_EMBEDDED(outages::record, wire::outage::Record, max_outage_bytes)
TROUPE_EMBEDDED(outages::account, wire::outage::Account, max_outage_bytes)
TROUPE_EMBEDDED(outages::availability, wire::outage::Availability, max_outage_bytes)
TROUPE_EMBEDDED(outages::absence, wire::outage::Absence, max_outage_bytes)
TROUPE_EMBEDDED(outages::quorum_gap, wire::outage::QuorumGap, max_outage_bytes)
TROUPE_EMBEDDED(outages::steady_clock, wire::outage::SteadyClock, max_outage_bytes)
TROUPE_EMBEDDED(outages::availability_log, wire::outage::AvailabilityLog, max_outage_bytes)
TROUPE_EMBEDDED(outages::availability_line, wire::outage::AvailabilityLine, max_outage_bytes)
TROUPE_EMBEDDED(outages::news, wire::outage::News, max_outage_bytes)

} // namespace troupe::embedded

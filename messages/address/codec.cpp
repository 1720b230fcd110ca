#include "messages/address/report.hpp"
#include "messages/embedded/definition.hpp"

#include <address.capnp.h>

namespace troupe::embedded {

constexpr std::size_t max_address_bytes = std::size_t{2} << 20;

TROUPE_EMBEDDED(address::lease_record, wire::address::LeaseRecord, max_address_bytes)
TROUPE_EMBEDDED(address::lease_message, wire::address::LeaseMessage, max_address_bytes)
TROUPE_EMBEDDED(address::tracking_results, wire::address::TrackingResults, max_address_bytes)
TROUPE_EMBEDDED(command::address_report, wire::address::Report, max_address_bytes)

} // namespace troupe::embedded

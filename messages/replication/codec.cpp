#include "messages/embedded/definition.hpp"
#include "messages/replication/records.hpp"

#include <replication.capnp.h>

namespace troupe::embedded {

constexpr std::size_t max_replication_bytes = std::size_t{4} << 20;

TROUPE_EMBEDDED(replication::sync_set, wire::replication::SyncSet, max_replication_bytes)
TROUPE_EMBEDDED(replication::report, wire::replication::Report, max_replication_bytes)
TROUPE_EMBEDDED(replication::replica_scores, wire::replication::ReplicaScores, max_replication_bytes)
TROUPE_EMBEDDED(command::loss_accepted, wire::replication::LossAccepted, max_replication_bytes)

} // namespace troupe::embedded

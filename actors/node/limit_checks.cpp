// Internal limits that must cover the public ones (messages/public_limits.hpp), but belong to a lower layer or to a
// released format.
#include "actors/cluster/ledger/arrivals.hpp"
#include "actors/consensus/journal/snapshot_file.hpp"
#include "actors/env/posix_folder.hpp"
#include "messages/capnp_guard.hpp"
#include "messages/command/genesis.hpp"
#include "messages/command/records.hpp"
#include "messages/console/console.hpp"
#include "messages/gossip.hpp"
#include "messages/public_limits.hpp"
#include "transport/network.hpp"
#include "transport/peer_link.hpp"

namespace troupe::node {

// Everything that is written can be read.
static_assert(formation::max_genesis <= max_message_bytes);
static_assert(formation::max_genesis < env::max_file_size);
static_assert(consensus::max_snapshot < env::max_file_size);
static_assert(console::max_answer <= max_message_bytes);

// The pieces of a command are posted at once.
static_assert(command::max_packed + public_limits::mib <= transport::max_stream_backlog);
static_assert(2 * command::max_packed <= cluster::arrivals::max_open);
static_assert(formation::max_part + 4096 <= transport::max_stream_payload);

// One command sets a secret on all nodes.
static_assert(public_limits::nodes * (command::max_attribute_value + 2 * command::max_attribute_name) <=
              command::max_packed);

// Lists with one entry for each node.
static_assert(public_limits::nodes <= console::max_rows);
static_assert(public_limits::nodes <= gossip::max_state);
static_assert(public_limits::nodes <= cluster::max_clients);

} // namespace troupe::node

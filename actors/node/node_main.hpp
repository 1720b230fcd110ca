// A whole node: node_main() spawns the root of its actor tree on an actor system, over an environment. trouped gives
// it the real ones, troupe-sim simulated ones; nothing else differs. The returned actor is the node: when it ends, the
// process is to end; an exit message (user_shutdown) asks it to leave in order.
#pragma once

#include "actors/address/hook_failure.hpp"
#include "actors/address/own_addresses.hpp"
#include "actors/cluster/ledger/importer.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/journal/segment.hpp"
#include "actors/consensus/options.hpp"
#include "actors/env/env.hpp"
#include "actors/history/history_line.hpp"
#include "actors/resource/limits.hpp"
#include "actors/watching/directory.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/systemd/gate.hpp"
#include "conf/secrets.hpp"
#include "messages/console/console.hpp"
#include "transport/identity.hpp"

#include <caf/actor.hpp>
#include <caf/fwd.hpp>

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace troupe::node {

// A fact that this node has made its own, for observers: two nodes must not differ in what they applied at an index of
// one lineage.
using applied_command = cluster::applied_command;

// Sizes that a test makes small, so that what is rare in production happens all the time.
struct tuning {
  std::uint32_t journal_segment = consensus::default_segment_size; // bytes
  std::size_t snapshot_after = consensus::options{}.snapshot_after; // slots
  std::size_t keep_behind = consensus::options{}.keep_behind;      // slots
  std::size_t message_bytes = consensus::options{}.message_bytes;
  std::size_t batch_bytes = consensus::options{}.max_batch_bytes;
  std::size_t chunk_bytes = consensus::options{}.chunk_bytes;
  std::size_t least_operations = resource::least_operations; // of resources at once; 4 or more
  stamp::duration raise_level_after = std::chrono::hours{24}; // the last node was upgraded
};

struct node_options {
  node_name name;
  std::array<std::byte, 32> identity_seed{}; // of the Ed25519 key
  std::vector<transport::endpoint> listen;
  std::vector<transport::pinned_node> seeds; // some members to ask for the rest; without ourselves
  agents::ocf::installation resource_agents; // where they are on this node
  agents::fence::installation fence_agents;
  agents::systemd::gate_files unit_gate;
  std::size_t operations_at_once = 0; // of resources; sizes.least_operations if that is more
  tuning sizes;
  std::uint32_t founding_level = known_level; // of a cluster that this node creates
  std::uint32_t supported_level = known_level; // lower in a simulated upgrade; it also runs the level before
  cluster::importer_factory make_importer;     // for data that is older than that
  std::function<void(const applied_command&)> on_applied; // the keyring of trouped; called from the actor that applies
  conf::local_secrets local_secrets;                      // of the keyring
  std::function<void()> on_removal;                       // `troupe node remove` is shutting this node down
  watching::directory_ptr directory;                      // of this node's actors; unset: the node makes its own
  history::old_line_reader read_old_history;              // unset: lines without named fields count as damaged
};

// `env` outlives the actor system. The node ends with exit_reason::normal if an operator had it leave through the
// cluster (leave_for_good, or a shutdown of all): then nobody is to start it again.
caf::actor node_main(caf::actor_system& system, env::environment& env, const node_options& options);

// --- what the root is asked, by the console and by the simulator's operators ---

// Form a cluster with this configuration. Answered with `formed_cluster`, or an error that says what to do.
struct init_cluster {
  config::cluster configuration;
};
struct formed_cluster {
  lineage_id lineage;
};
// A command of an operator. Answered with cluster::told_outcome; an error where no cluster is formed yet.
struct operator_command {
  std::string lane; // one per caller: its commands are carried out in order
  std::string user;
  command::body what;
  reason why = reason::operator_request;
  std::vector<log_index> causes{};
  std::optional<duration> patience{}; // see cluster::submit
};

// Leave in order: run nothing any more, leave the cluster, end. What runs here is moved or stopped by the cluster
// first, but for what is in maintenance or not managed: with that alone left the node ends, and may be away for
// planned_absence. If the drain stalls or there is no quorum, the node stops its managed resources itself before it
// ends (drain.hpp).
struct leave {};
struct leave_for_good { // the same, as an operator says it to this node
  std::string user;
};

// `troupe address stand-in`. Answered with override_result, when the override is durable.
struct set_override {
  console::override_stand_in what;
  std::string user;
};
enum class override_end : std::uint8_t { done, has_log, busy, not_saved };
struct override_result {
  override_end how{};
  std::string disk_error{};
};

// Who does what here; for the console, which asks each by itself. Answered with node_parts.
struct ask_parts {
  caf::actor_addr peers{}; // set by the console's actor that reaches other nodes; operations run their checks through it
};
struct node_parts {
  caf::actor links;
  caf::actor history;
  caf::actor replica; // from here on unset while the node belongs to no cluster
  caf::actor ledger;
  caf::actor detector;
  caf::actor attributes;
  caf::actor executor;
  caf::actor fencing;
  caf::actor director; // on the leader
  std::optional<session_id> session; // unset: not joined
  std::string kept_out;              // why not; empty: nothing is wrong
  console::agent_folders agents;
  caf::actor alerts{}; // while alerts are configured
  std::vector<address::hook_failure> hook_failures{};
  address::own_addresses addresses{};
};

} // namespace troupe::node

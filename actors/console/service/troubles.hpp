// Collects what only this node can observe, such as a fence device that it cannot use or a full disk, and has it
// published (attributes/finding_publisher.hpp). On the leader it also publishes the warnings of the whole cluster, so
// that alerts report them.
//
// Rejected: to ask the other nodes when somebody asks for a status. It would wait for those that do not answer.
#pragma once

#include "actors/attributes/attributes.hpp"
#include "actors/console/service/host_warnings.hpp"
#include "actors/env/env.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/node/node_main.hpp"
#include "actors/watching/observed.hpp"
#include "messages/consensus.hpp"

#include <map>

namespace troupe::console {

inline constexpr duration look_at_troubles = std::chrono::seconds{20};
// Of the network paths and the data disk. Long enough for two retransmissions of a TCP SYN, after 1 s and 3 s.
inline constexpr duration host_check_interval = std::chrono::seconds{4};
// A host without cgroups looks this often whether it has joined, so that the finding precedes the first stop.
inline constexpr duration join_check_interval = std::chrono::milliseconds{500};

// Those that keep the node from using a device, or one of its targets.
std::vector<finding> device_findings(const node_name& self, const fencing::device_troubles& found);

// After a test of a fence device: do not wait for the next periodic check.
struct publish_device_health {
  node::node_parts parts;
};

enum class observer_part : std::uint8_t {
  host,
  fencing,
  replica,
  history,
  agents,
  units,
  cgroups,
  hooks,
  silent_hosts
};

struct troubles_state {
  node_name self;
  caf::actor root;
  watching::directory_ptr directory;
  env::log_sink* log = nullptr;
  env::disk_space_reader data_space;
  env::pacemaker_reader pacemaker;
  host_warnings warnings;
  std::map<observer_part, std::vector<finding>> host; // together: finding_source::host
  std::vector<finding> devices;
  std::optional<std::vector<finding>> cluster_warnings; // at the last look as the leader
  std::vector<consensus::stalled_node> stalled;         // at the last check as the leader
  std::vector<finding> stalls;                          // of the nodes that were stalled at the last two checks
  bool awaits_tracks = false;
  instant next_look{};
  env::alarm alarm;
  env::alarm cgroup_alarm; // set only on a host without cgroups
};
using troubles_actor = caf::stateful_actor<troubles_state, watching::observed<caf::event_based_actor>>;

caf::behavior troubles(troubles_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                       env::environment* env, env::disk_space_reader data_space, env::pacemaker_reader pacemaker);

} // namespace troupe::console

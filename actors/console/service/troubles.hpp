// What this node alone can see and every operator is to know: a fence device that it cannot use, a history that is not
// written, commands that its agents lack, a cut link to a voter. It is noted as attributes of the node, which last
// until it starts anew, so that `status` tells it on every node (inquiry/published_findings.hpp reads them). An
// actor beside the console: it looks now and then, and speaks only when something has changed.
//
// Rejected: to ask the other nodes when somebody asks for a status. It would wait for those that do not answer.
#pragma once

#include "actors/attributes/attributes.hpp"
#include "actors/console/service/host_warnings.hpp"
#include "actors/env/env.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/history/messages.hpp"
#include "actors/watching/observed.hpp"

#include <map>
#include <set>

namespace troupe::console {

inline constexpr duration look_at_troubles = std::chrono::seconds{20};
// Of the network paths and the data disk. Long enough for two retransmissions of a TCP SYN, after 1 s and 3 s.
inline constexpr duration host_check_interval = std::chrono::seconds{4};

using noted_troubles = std::map<std::string, std::string>; // by the attribute's name
struct seen_troubles {                                     // why; empty: all is well
  fencing::device_troubles devices;
  std::string history;
  std::string no_commands;
  node_name leader{}, relay{};      // the one is heard only through the other
  std::vector<node_name> unheard{}; // voters whom the leader hears, and this one does not
};
noted_troubles troubles_of(const node_name& self, const seen_troubles& now);

struct troubles_state {
  node_name self;
  caf::actor root;
  std::set<std::string> noted; // names that have a value, as far as this life knows
  bool knows_earlier = false;  // those of an earlier life are among them
  env::log_sink* log = nullptr;
  env::disk_space_reader data_space;
  env::pacemaker_reader pacemaker;
  host_warnings warnings;
  std::map<device_name, std::string> failed_devices; // at the last look
  std::map<device_name, fencing::plug_faults> failed_plugs;
  instant next_look{};
  env::alarm alarm;
};
using troubles_actor = caf::stateful_actor<troubles_state, watching::observed<caf::event_based_actor>>;

caf::behavior troubles(troubles_actor* self, const watching::directory_ptr& directory, node_name name, caf::actor root,
                       env::environment* env, env::disk_space_reader data_space, env::pacemaker_reader pacemaker);

} // namespace troupe::console

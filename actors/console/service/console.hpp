// The console: it listens on the control socket and gives each caller an actor of its own. Not part of the node's tree:
// a node lives without one (in the simulator), and the console without knowing what the node is made of: the root says
// whom to ask.
//
// Everybody who can open the socket may look. Who may do more is found out when he wants to (permission.hpp).
#pragma once

#include "actors/console/inquiry/query_limit.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/env/caf.hpp"
#include "actors/env/disk_space.hpp"
#include "actors/env/pacemaker_presence.hpp"
#include "actors/env/env.hpp"
#include "actors/console/service/doorkeeper.hpp"
#include "actors/console/service/refusals.hpp"
#include "actors/watching/observed.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/ocf/operation.hpp"
#include "conf/secrets.hpp"
#include "transport/control_socket.hpp"

#include <map>

namespace troupe::console {

struct console_settings {
  transport::control_socket* socket = nullptr; // outlives the actors
  std::string path;
  node_name self;
  caf::actor root;
  std::map<std::uint32_t, std::string> masters; // who may do everything: "root (0)" and the daemon's own user
  name_lists lists;
  env::disk_space_reader data_space;
  env::pacemaker_reader pacemaker;
  agents::ocf::installation resource_agents{};
  agents::fence::installation fence_agents{};
  std::string build{}; // of this program
  conf::local_secrets local_secrets{};
  std::size_t status_rows = max_rows; // limits the services, holders, failures and waits of a status; at most max_rows
  // By the console itself:
  caf::actor console{};
  caf::actor doorkeeper{};
  caf::actor masking{}; // see reader_answers.hpp
  caf::actor changes{}; // see change_queue.hpp
  caf::actor peers{}; // takes questions to other nodes
  std::shared_ptr<survival_check> survives = std::make_shared<survival_check>();
  std::shared_ptr<status_cache> cache = std::make_shared<status_cache>();
  query_limit queries{max_pending_queries};
  query_limit plans{max_pending_plans};
};

struct console_state {
  env::environment* env = nullptr;
  watching::directory_ptr directory;
  console_settings set;
  std::map<transport::caller_id, caf::actor> callers;
  caf::actor sponsor;
  caf::actor troubles;
  caf::actor peers, doorkeeper, checker;
  refusal_limit refusals;
};
using console_actor = caf::stateful_actor<console_state, watching::observed<caf::event_based_actor>>;

// Ends with an error in the log when it cannot listen.
caf::behavior console(console_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      console_settings settings);

} // namespace troupe::console

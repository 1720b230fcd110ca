// The actor that tests this node's fitness for addresses, and reports it to the log. It runs only while the node has
// conditions to test (actors/node/root_services.cpp).
#pragma once

#include "actors/address/local_status.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/env/small_file.hpp"
#include "actors/tracking/result_reporter.hpp"
#include "actors/tracking/tracker.hpp"
#include "actors/watching/observed.hpp"
#include "agents/environment.hpp"

namespace troupe::tracking {

// The slice of a check is this prefix and the condition's id. No resource has such a name. The executor ends checks
// that an earlier daemon has left, like any other operation.
inline constexpr std::string_view check_slices = "track::";

struct tracking_settings {
  node_name self;
  caf::actor ledger;
  agents::variable_map variables; // of a command
  caf::actor_addr root{};         // gets address::local_results and fencing::failed_conditions
};

struct own_session {
  session_id session;
};

struct tracking_state {
  env::environment* env = nullptr;
  tracking_settings set;
  tracker core;
  network_watch networks;
  network_watch::surroundings around;
  bool around_changed = false;
  std::vector<cluster::address_condition> of_pair; // of the addresses with `pair-failover`
  instant started{};
  bool catches_up = false, has_joined = false;
  std::optional<address::local_results> told;            // as last sent
  std::optional<std::set<address::condition_id>> failed; // the same
  result_reporter reporter;
  env::small_file unreported{"failed-tracks"};
  std::string address;                                               // replaces {address}
  std::optional<std::vector<cluster::address_condition>> configured; // not yet given to the core
  std::string inspection_error;                                      // as last logged
  env::alarm alarm;
};
using tracking_actor = caf::stateful_actor<tracking_state, watching::observed<caf::event_based_actor>>;

[[nodiscard]] bool is_needed(const config::cluster& c, const node_name& node, const env::environment& env);

caf::behavior tracking(tracking_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       tracking_settings set);

} // namespace troupe::tracking

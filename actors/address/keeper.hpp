// The keeper of addresses ("node/addresses"): drives the holder and the grantor. It is a linked child of the executor,
// so a crash of either makes the node rejoin, which ends every vote that the keeper had in flight.
#pragma once

#include "actors/address/grantor.hpp"
#include "actors/address/holder.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::address {

struct joined_as { // by a join that was committed after the executor had started
  session_id session;
};
struct run_call {
  call what;
  agents::processes::done on_end;
};

// From env.addresses.
struct host_answered {
  result<void> outcome;
};
struct host_inspected {
  result<agents::address::survey> found;
};

struct host_links_changed {};

struct keeper_settings {
  node_name self;
  caf::actor ledger;
  caf::actor links;
  planted_bugs bugs{};
  caf::actor owner{}; // gets lease_starved
};
struct lease_starved {
  std::optional<instant> since; // when the lease ran out; unset: it runs again
};

struct keeper_state {
  env::environment* env = nullptr;
  keeper_settings set;
  std::optional<grantor> grants;
  std::optional<holder> holds;
  session_id session;
  bool follows = false; // the first session's join is applied
  log_index applied, own_version;
  lease_table leases;
  std::map<std::uint64_t, agents::processes::done> calls;
  std::uint64_t last_call = 0;
  std::string logged_error;
  bool logged_starvation = false;
  bool told_starvation = false;
  instant logs_restoration_from{};
  std::set<node_name> silent_peers; // on the network of any address
  env::alarm alarm;
};
using keeper_actor = caf::stateful_actor<keeper_state, watching::observed<caf::event_based_actor>>;

caf::behavior keeper(keeper_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     keeper_settings set);

// The state has an address, or a lease that outlives its last one.
[[nodiscard]] bool needs_keeper(const cluster::state& s);
[[nodiscard]] bool needs_keeper(const cluster::delta& d);

} // namespace troupe::address

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::joined_as)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::run_call)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::host_answered)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::host_inspected)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::host_links_changed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::address::lease_starved)

// The keeper of addresses ("node/addresses"): drives the holder, the grantor and the stand-in. It is a linked child of
// the executor, so a crash of either makes the node rejoin, which ends every vote that the keeper had in flight.
#pragma once

#include "actors/address/grantor.hpp"
#include "actors/address/holder.hpp"
#include "actors/address/messages.hpp"
#include "actors/address/stand_in.hpp"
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

struct suspend { // remove these addresses of the lease record until a later message omits them
  std::set<resource_name> names;
};

// From env.addresses.
struct host_answered {
  result<void> outcome;
};
struct host_inspected {
  result<agents::address::survey> found;
};

struct host_asked {
  result<agents::address::neighbour_answers> answers;
};
struct host_links_changed {};
struct gap_file_answered {
  env::disk_result outcome;
};

struct keeper_settings {
  node_name self;
  caf::actor ledger;
  caf::actor links;
  planted_bugs bugs{};
  caf::actor owner{}; // gets lease_starved and local_status
};
struct lease_starved {
  std::optional<instant> since; // when the lease ran out; unset: it runs again
};

struct pair_state {
  std::optional<stand_in> core;
  std::optional<cluster::mirror> seen; // only while an address has `pair-failover`
  bool awaits_state = false;
  bool catches_up = false;
  own_facts own;
};

struct gap_file_state {
  bool is_busy = false, was_read = false, exists = false;
  std::ptrdiff_t served = 0; // addresses, when it was written
  instant written_at{};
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
  pair_state pair;
  gap_file_state gap_file;
  std::set<resource_name> suspended;
  local_status status; // as last sent
  env::alarm alarm;
};
using keeper_actor = caf::stateful_actor<keeper_state, watching::observed<caf::event_based_actor>>;

caf::behavior keeper(keeper_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     keeper_settings set);

namespace keeper_detail {

// keeper.cpp
void settle(keeper_actor* self);
void say(keeper_actor* self, env::log_level level, const std::string& text);
void post(keeper_actor* self, const node_name& to, const lease_message& message);
// Calls `then` with the outcome, or with nullptr if the ledger has not taken the command.
void submit(keeper_actor* self, const char* lane, report_body what, std::function<void(const outcome*)> then);

// keeper_pair.cpp
void follow_pair(keeper_actor* self, const cluster::state& whole, bool more);
void follow_pair(keeper_actor* self, const cluster::delta& changed, bool more);
void update_view(keeper_actor* self);
void give_orders(keeper_actor* self, instant now); // and tells the owner of the local_status

// keeper_gaps.cpp
void save_gaps(keeper_actor* self, instant now); // if that is due
void on_gap_file(keeper_actor* self, const env::disk_result& result);

} // namespace keeper_detail

// The state has an address, or a lease that outlives its last one.
[[nodiscard]] bool needs_keeper(const cluster::state& s);
[[nodiscard]] bool needs_keeper(const cluster::delta& d);

} // namespace troupe::address

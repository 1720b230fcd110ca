// The root of the node's actor tree.
//
// It reads which cluster this node belongs to. Without one it waits: it answers who forms a cluster, and asks its seeds
// for theirs. With one it starts the ledger and the replica, then the services that follow the ledger (detector,
// executor, fencing, attributes; alerts where any are configured; on the leader the director), and joins: a session
// begins with a NodeJoined in the log.
//
// A service that crashes is started again, max_restarts times within restart_window: it holds no facts. A crash of
// those that do (links, history, ledger, replica) ends the node; whoever started it starts it again. So does a disk
// that fails, but in order: what runs here is moved away first.
#pragma once

#include "actors/address/hooks.hpp"
#include "actors/address/messages.hpp"
#include "actors/cluster/ledger/ledger.hpp"
#include "actors/consensus/replica_actor.hpp"
#include "actors/detector/messages.hpp"
#include "actors/links/links.hpp"
#include "actors/node/charter_files.hpp"
#include "actors/node/drain.hpp"
#include "actors/node/founder.hpp"
#include "actors/node/genesis_transfer.hpp"
#include "actors/node/node_main.hpp"
#include "actors/resource/local_stop.hpp"
#include "actors/resource/messages.hpp"

#include <deque>
#include <map>

namespace troupe::node {

using env::plant;

inline constexpr duration seek_interval = std::chrono::seconds{1}; // between questions to the seeds
inline constexpr duration join_again =
    std::chrono::milliseconds{500};                               // after a join that was refused; doubled each time
inline constexpr duration join_seldom = std::chrono::seconds{60}; // at most: each is a command in the log

inline constexpr std::size_t max_restarts = 5; // of services, within restart_window; then the node gives up
inline constexpr duration restart_window = std::chrono::minutes{1};
// So long the daemon of a node whose services are left alone may be away, until it counts as lost.
inline constexpr duration planned_absence = std::chrono::minutes{30};
static_assert(planned_absence < command::max_detach);             // for calendars that differ
inline constexpr duration alone_limit = std::chrono::seconds{10}; // how long a shutdown waits for quorum
inline constexpr duration look_for_leader = std::chrono::seconds{1};
// Between two standbys, or two last words, of a node that leaves: each is a command in the log.
inline constexpr duration leave_again = std::chrono::seconds{1};

// Actors that follow the ledger and hold no facts of their own.
enum class service : std::uint8_t {
  detector,
  attributes,
  executor,
  fencing,
  watchdog,
  alerts,
  director,
  coordinator,
  tracking,
  hooks,
  level_raiser,
};

// On the way out, from the first to the last.
enum class leaving_step : std::uint8_t {
  draining, // a standby of our own is in the log; what runs here goes elsewhere
  going,    // NodeLeft is on its way to the log, or Detach
  waving,   // the detector says goodbye
};

// The cluster cannot drain this node, so the executor stops the resources by itself.
struct local_stop {
  resource::stop_locally request;
  bool then_rejoin = false; // so that the cluster learns the result; otherwise the daemon exits
  instant deadline{};
};

struct stale_log { // this node is giving up a forked log
  journal_id journal;
  bool then_exit = false; // the daemon was asked to end meanwhile
};

struct certificate_state { // root_certificates.hpp
  bool read_begun = false;
  bool read_done = false;
  std::vector<links::member_certificate> held; // issued to this node
  std::optional<instant> ask_at;
  duration ask_pause{};
  std::map<node_name, public_key> admitted; // by their certificates, until this node joins again
  std::set<log_index> outdated;             // versions that were shown, and that the log has had
};

struct override_state { // root_overrides.hpp
  bool read_begun = false;
  bool read_done = false;
  address::stand_in_overrides active;
  std::deque<caf::response_promise> unsaved; // one for each write, in their order
};

struct root_state {
  env::environment* env = nullptr;
  node_options options;
  watching::directory_ptr directory = std::make_shared<watching::actor_directory>();
  public_key key;
  env::alarm alarm;

  caf::actor links;
  caf::actor history;
  caf::actor replica; // these from the forming on
  caf::actor ledger;
  std::map<service, caf::actor> services;
  std::vector<instant> restarts; // within restart_window
  bool executor_ready = false;   // what an earlier life left behind is cleared: we may join
  bool leads = false;
  bool has_operations = false; // open ones
  address::local_status addresses; // the newest of each
  address::local_results track_results;
  address::hook_report hooks;
  caf::actor_addr peers;       // see ask_parts
  std::vector<caf::actor_addr> stopped; // services that were asked to end, and have not yet

  bool charter_read = false;
  std::optional<genesis> formed;
  bool genesis_durable = false;
  std::optional<journal_id> reserved;
  bool reservation_durable = false;
  engagement engaged;
  std::vector<std::pair<node_name, std::uint64_t>> waiting_reserve; // (who, round), until the reservation is durable
  std::vector<node_name> waiting_formed;                            // who, until the genesis is durable
  std::unique_ptr<founder> founding;
  caf::response_promise founding_asked;
  instant seek_at{};

  // root_succession.cpp: another lineage may have taken the place of ours
  std::optional<genesis> old;   // ours, while we ask
  std::vector<node_name> heirs; // whom, beside the seeds
  instant asks_until{};
  instant heir_at{}; // not before
  duration heir_pause = std::chrono::seconds{10};
  cluster::arrivals arriving; // a large genesis, in pieces
  genesis_download download;  // a still larger one
  std::optional<std::pair<lineage_id, byte_buffer>> offered; // the encoded genesis that others may download

  std::shared_ptr<const config::cluster> configuration; // the present one, as far as the ledger has come
  log_index configured_at;              // the entry at which the ledger reported it
  std::optional<saved_members> members; // unset: this node has not joined yet
  bool members_unsaved = false;         // the file could not be written
  std::uint32_t level = 0;              // of the cluster, as far as the ledger has come
  std::string import_status;            // not empty: the ledger's state is provisional, and nothing may act on it
  std::optional<cluster::member> self; // our own record, as far as the ledger has come
  std::optional<session_id> session;   // this life's; unset: not joined
  bool stands = false;                 // see consensus/tie.hpp; as told to the replica
  std::vector<public_key> tokens;      // as told to the links
  bool join_sent = false;
  bool has_joined = false; // since this daemon started
  instant join_at{};
  duration join_pause = join_again;
  std::optional<session_id> superseded_by; // of another life under our name, as the detector has heard
  std::string kept_out; // why it has no session, for operators; empty: it has one, or nothing is wrong

  // root_fork.hpp
  std::optional<stale_log> yielding;
  std::optional<instant> fork_check_at; // whether the data directory has the copy of a forked log
  std::optional<std::pair<session_id, std::optional<journal_id>>> fork_reported;

  certificate_state certificates;
  override_state overrides;

  std::optional<leaving_step> leaving;
  std::string leaving_why;             // in the log
  bool leaves_broken = false;          // not by anybody's wish: no service is to wait for it (shutdown-lock)
  bool for_good = false;               // an operator's word: whoever started us is not to start us again
  bool is_removed = false;             // from the cluster
  bool cost_told = false;              // what our going costs the others
  std::optional<cluster::mirror> seen; // while leaving: what is still here
  drain_deadline drain;
  std::optional<local_stop> stopping;
  std::uint64_t local_stops = 0;       // requests so far
  std::optional<instant> leave_by;     // set after a stalled drain: the node no longer waits for its peers
  bool cluster_stopped = false;        // in a cluster shutdown: no resource was left to stop at some moment
  instant leaving_look{}; // whether anybody leads
  instant may_go{};       // after a refusal
  std::string rejoin_if_kept; // why a session was asked for while the last word was on its way: if that is refused
  bool standby_sent = false;
  bool waits_for_hooks = false; // all else has ended
  instant may_drain{}; // after a standby that was asked for
};
using root_actor = caf::stateful_actor<root_state, watching::observed<caf::event_based_actor>>;

inline bool is_importing(const root_state& state) {
  return !state.import_status.empty();
}

caf::behavior root(root_actor* self, env::environment* env, node_options options);

void say(root_actor* self, env::log_level level, const std::string& text, env::log_kind kind = {});
env::log_kind kind_of_exit(const caf::down_msg& down); // an actor that stops on purpose has logged its own reason
// The node ends: `why` is for the log.
void give_up(root_actor* self, const std::string& why, env::log_kind kind = {});
void rearm(root_actor* self);

enum class disk_step : std::uint8_t { charter, reservation, genesis, members, history };
void ask_disk(root_actor* self, disk_step step, env::disk_request request);

// root_formation.cpp: from no cluster to one
void send_formation(root_actor* self, const node_name& to, const formation::message& m);
void begin_founding(root_actor* self, init_cluster& order, caf::response_promise promise);
void on_formation(root_actor* self, const node_name& from, const formation::message& m);
void on_formation_time(root_actor* self);
void on_genesis_durable(root_actor* self);
void on_reservation_durable(root_actor* self);

// root_succession.cpp: from a cluster whose voters are lost for good to the one that took its place
void on_other_lineage(root_actor* self, const links::other_lineage& at_the_door);
void on_succession_time(root_actor* self);
bool takes_place_of(const genesis& next, const genesis& old);

// root_membership.cpp: from a cluster to a session in it
void start_cluster(root_actor* self);
void start_with_old_genesis(root_actor* self, std::vector<byte_buffer> history);
void live_by(root_actor* self, const config::cluster& c);
void set_peers(root_actor* self, const config::cluster& c); // `c` counts only while no members are saved
void on_standing(root_actor* self, cluster::standing_of_node& told);
void on_membership_time(root_actor* self);
bool may_join(const root_actor* self); // at join_at
void rejoin(root_actor* self, const std::string& why);
void on_other_life(root_actor* self, session_id by); // somebody runs under our name

// root_services.cpp: the actors that follow the ledger
void start_services(root_actor* self); // those that do not run yet
void stop_cluster(root_actor* self); // all of them, and those that have the log
void stop_deciding(root_actor* self); // the director and fencing
void on_leadership(root_actor* self, const cluster::leader_is& l);
void start_level_raiser(root_actor* self, std::uint32_t level); // or stop it: it runs below known_level
void start_alerts(root_actor* self); // or stop them, as the configuration has any
void start_tracking(root_actor* self); // or stop it: it runs while this node could hold an address
void start_hooks(root_actor* self); // or stop them: they run while any are configured, or are left to run
void start_coordinator(root_actor* self); // or stop it: it runs on the leader while an operation is open
void on_track_results(root_actor* self, const address::local_results& results);
void on_address_status(root_actor* self, const address::local_status& status);
bool on_service_end(root_actor* self, const caf::down_msg& down); // true: it was one of them, and is seen to
caf::actor find_service(const root_actor* self, service which);   // empty: it does not run
void tell_session(root_actor* self);

// root_leaving.cpp: out of the cluster, in order
void begin_leaving(root_actor* self, std::string why);
void on_removal(root_actor* self, const cluster::removal_requested& removal);
void on_shutdown_request(root_actor* self, const cluster::requested_shutdown& request);
void leave_without_disk(root_actor* self, const consensus::disk_failed& how);
void on_state(root_actor* self, const cluster::state_is& s);
void on_state(root_actor* self, const cluster::state_changed& s);
void look_whether_gone(root_actor* self); // everything that was here, or is to be moved; then it goes as well
void on_leaving_time(root_actor* self);
void on_stopped_locally(root_actor* self, const resource::stopped_locally& done);
void lift_own_standby(root_actor* self);              // that an earlier life's leaving left behind
void end(root_actor* self, const caf::error& reason); // with all of the tree

} // namespace troupe::node

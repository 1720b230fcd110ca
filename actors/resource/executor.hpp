// The executor ("node/executor"): this node's side of running services. It follows the ledger's state, gives each
// instance that concerns this node its picture and its turns, and takes what happened into reports.
//
// Life: at first it ends the operations that an earlier life of the daemon left (nobody can hear their exit codes any
// more) and then says executor_ready, so that the node joins only when nothing but services lives on. Services are left
// alone; the inventory's probes adopt them. Fence agents are left to the fencing actor, which ends them at its own
// start: it may be at work when an executor comes after one that has crashed. While it cannot be told what lives here,
// it is asked again.
//
// `open` is the ordinary mode. `closing`: the session is of no use (the cluster has lost us, or refuses our reports);
// everything under way is ended, then the root is asked for a new one. `alone`: no leader was heard for
// timers.no_contact_stop under the policy `stop`, or the cluster has declared our boot dead; the node stops what it
// holds by itself, and reports that by joining anew, because a new session probes everything. It joins as soon
// as it hears a leader: a stop that takes long goes on beside that, and holds up its own probe alone. Under the policy
// `freeze` a node without contact only begins no act.
//
// An instance's actor that crashes takes the executor with it. The root starts another one, which ends what was under
// way as if it were of an earlier life, and joins anew; services run on meanwhile, and the new session looks at all of
// them. Rejected: restarting the one actor. It would not know which act it has done, and the general way is used all
// the time.
#pragma once

#include "actors/address/keeper.hpp"
#include "actors/address/plants.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/resource/contact_watch.hpp"
#include "actors/resource/debug_output.hpp"
#include "actors/resource/glances.hpp"
#include "actors/resource/host_watch.hpp"
#include "actors/resource/local_stop.hpp"
#include "actors/resource/lone_stop.hpp"
#include "actors/resource/reporter.hpp"
#include "actors/resource/resource_actor.hpp"
#include "actors/resource/turnstile.hpp"
#include "agents/systemd/boot_units.hpp"
#include "agents/systemd/gate.hpp"
#include "agents/systemd/shutdown_order.hpp"
#include "agents/systemd/unit_survey.hpp"
#include "agents/systemd/unit_watch.hpp"
#include "conf/timers.hpp"

namespace troupe::resource {

struct executor_settings {
  node_name self;
  conf::timers timers{};
  caf::actor ledger;
  caf::actor replica;
  caf::actor root;
  caf::actor links;
  agents::ocf::installation agents;
  std::size_t at_once = least_operations; // trouped: twice the processors, where that is more
  bool ignores_limit = false;             // plants
  bool acts_of_any_session = false;
  address::planted_bugs address_bugs{};
  agents::systemd::gate_files gate{};
};

struct instance_entry {
  caf::actor actor;
  std::uint64_t life = 0;
  std::uint64_t number = 0; // of our last word to it
  bool nothing_wanted = true;
  bool monitored = false;
  bool resting = false; // since our last word
  bool stops_alone = false; // and has not said how that has ended
};

inline constexpr duration list_again = std::chrono::seconds{1};

// The check for managed units that systemd starts at boot (agents/systemd/boot_units.hpp). It runs when the probes after
// a join or a change of the configuration have ended, and then every minute. It runs sooner while it has findings, so
// that a fix is noticed. The survey of the resources' own units follows it.
struct unit_look {
  bool under_way = false;
  session_id session; // of the last one
  log_index configuration;
  instant at{};
  std::uint64_t number = 0;
  std::vector<agents::systemd::unit_guess> asked, found;
  std::map<std::string, resource_name> exclusive; // see agents::systemd::exclusive_units()
  std::optional<agents::systemd::unit_survey> survey;
  std::vector<console::finding> obstacles;
};

// See executor_gates.cpp.
struct gate_upkeep {
  std::optional<log_index> configuration; // the first one has the version 0
  agents::systemd::gate_list wanted;
  std::optional<agents::systemd::gate_list> applied; // or being applied; none: unknown
  bool awaits_stop = false;                          // of a unit that is no longer configured
  bool under_way = false, has_failed = false;
  instant retry_at{};
};
struct gates_set {
  agents::outcome how;
};
inline constexpr duration retry_gates_after = std::chrono::seconds{5};

// See executor_commands.cpp.
struct copy_search {
  std::optional<log_index> configuration; // the first one has the version 0
  bool under_way = false;
  instant next{};
  std::vector<resource_name> programs;
  std::set<resource_name> asked, searched; // of the programs that are to be probed: in this search, and in earlier ones
  std::vector<console::finding> found;
};
struct copies_listed {
  agents::outcome how;
};

// See executor_systemd.cpp.
struct systemd_upkeep {
  instant next{};
  agents::systemd::unit_watch watch;
  bool listing = false;
  bool orders_due = false; // a resource was started or found running
  unsigned looks_since_start = 0; // 0: the orders need no repetition
  std::optional<agents::systemd::order_copy> order_copy;
};
inline constexpr const char* unit_looks = "units::boot"; // their slice; no resource is called so
inline constexpr duration unit_look_timeout = std::chrono::seconds{20};
inline constexpr duration unit_look_interval = std::chrono::minutes{1};
inline constexpr duration least_between_unit_looks = std::chrono::seconds{10};

// A node that has booted and hears no leader cannot join, and nobody tells it to stop what its system has started. So it
// looks by itself, as often as it would glance, until it has a session.
struct stray_sweep {
  glances rounds;
  lone_stop plan;
  std::set<instance> stopped;
};
inline constexpr const char* swept_because = "it was started outside the cluster and may also run on another node";

struct address_keeper {
  caf::actor actor;                     // spawned when the first address appears
  std::optional<log_index> first_state; // a session that began before it may have votes of a crashed keeper in flight
  session_id session;
  std::optional<address::lease_record> lease; // of this node
  address::local_results results;
  address::stand_in_overrides overrides;
  address::local_status status;
  std::set<resource_name> suspended;
  std::map<resource_name, address::gap_meter> gaps; // of suspensions, until they are reported
};

struct starting {
  std::size_t left = 0; // operations of an earlier life that are being ended
  std::string trouble;  // why it is not known what there is
};
struct open {};
struct closing {
  std::string why;
};
struct alone {
  std::string why;
  bool for_ever = false; // our boot was declared dead: no leader's word ends it
  lone_stop plan;
  std::size_t failed = 0; // stops
  std::vector<instance> stopped{};
  env::log_kind trigger{};
  std::set<resource_name> kept{}; // omitted: see to_stop_without_quorum()

  [[nodiscard]] bool is_partial() const { return !kept.empty() || plan.has_spared(); }
};
using executor_mode = std::variant<starting, open, closing, alone>;

struct executor_state {
  env::environment* env = nullptr;
  executor_settings set;
  watching::directory_ptr directory;
  executor_mode mode;
  std::function<bool(happened&)> report_filter; // empty without plants
  std::unique_ptr<node_view> view;
  std::unique_ptr<reporter> reports;
  std::unique_ptr<contact_watch> contact;
  bool contact_answered = false; // just now: what is going on follows from that answer
  bool is_half = false;          // see consensus::contact_list
  bool stopped_as_dead = false;  // since the last session: what the state still shows here is not stopped once more
  std::set<instance> seen_active; // an earlier daemon may have stopped any other that the state shows here
  bool lease_requested = false;  // for the watchdog, and not withdrawn
  enum class final_stop : std::uint8_t { none, running, reported } stops_all{}; // see stop_all
  std::optional<stop_locally> local_stop;                                       // in progress
  std::uint64_t local_stop_answered = 0;
  std::unique_ptr<turnstile> turns;
  std::vector<instance> in_sample;
  host_watch host;
  std::set<instance> failing; // the last monitor has failed, and no action or probe has ended since
  std::map<instance, std::uint64_t> overdue_monitors; // with the life of the actor that reported it
  struct interruption {
    instant since;
    bool is_stopped = false; // false: only the lease of an address has run out
  };
  std::map<instance, interruption> unserved; // without quorum; until it runs again
  log_index absence;                         // outages::absence::entry of this node; 0: it has none
  command::host_status logged_host;
  std::map<instance, instance_entry> instances;
  std::uint64_t last_life = 0, last_number = 0;
  unit_look units;
  systemd_upkeep systemd;
  gate_upkeep gates;
  copy_search copies;
  glances rounds;
  stray_sweep strays;
  debug_outputs debug_starts;
  address_keeper addresses;
  env::alarm alarm;
};
using executor_actor = caf::stateful_actor<executor_state, watching::observed<caf::event_based_actor>>;

caf::behavior executor(executor_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       executor_settings set);

void say(executor_actor* self, env::log_level level, const std::string& text, const env::log_signal& signal = {});
instance_entry& entry_of(executor_actor* self, const instance& what); // made where there is none
void settle(executor_actor* self); // after whatever came: pictures, turns, reports, the question for contact

// executor_modes.cpp: when the mode changes, and what else than pictures is done in it
void look_for_leftovers(executor_actor* self);
void end_leftovers(executor_actor* self, const result<agents::living>& found);
void on_leftover(executor_actor* self, const leftover_ended& l);
void on_stopped_alone(executor_actor* self, const stopped_alone& s);
void on_stop_all(executor_actor* self, const stop_all& request);
void on_stop_locally(executor_actor* self, const stop_locally& request);
void change_mode(executor_actor* self);
std::string mode_text(const executor_mode& m);

// executor_addresses.cpp
const caf::actor& keeper_of(executor_actor* self); // spawned if there is none
void follow_addresses(executor_actor* self, const cluster::state& whole);
void follow_addresses(executor_actor* self, const cluster::delta& changed);
void tell_keeper(executor_actor* self, session_id session);
std::vector<holding> to_stop_without_quorum(executor_actor* self);
void on_address_status(executor_actor* self, const address::local_status& status);
void suspend_unfit_addresses(executor_actor* self);
bool stand_down(executor_actor* self); // true: no stand-in is active

// executor_host.cpp
void sample_load(executor_actor* self);
void on_load_sampled(executor_actor* self, const load_sampled& sample);
void watch_host(executor_actor* self);

// executor_units.cpp
void look_at_units(executor_actor* self); // if that is due
void on_units_shown(executor_actor* self, const units_shown& told);
boot_units told_of_units(executor_actor* self, bool refresh);

// executor_addresses.cpp, for the records of outages
void on_lease_starved(executor_actor* self, const address::lease_starved& told);
executor_state::interruption& note_unserved(executor_actor* self, const instance& what, instant since);
void follow_unserved(executor_actor* self, const command::monitored& result);
void follow_unserved(executor_actor* self, command::act_done& done);
void add_last_service(executor_actor* self, command::probed& probe);

// executor_commands.cpp
void search_copies(executor_actor* self); // if that is due
void on_copies_listed(executor_actor* self, const copies_listed& told);

// executor_gates.cpp
void keep_gates(executor_actor* self); // if that is due
void on_gates_set(executor_actor* self, const gates_set& told);

// executor_systemd.cpp
void run_in_background(executor_actor* self, agents::command call, agents::processes::done on_end);
void watch_systemd(executor_actor* self); // if that is due
void on_action_ended(executor_actor* self, const command::act_done& done);
void on_probe_ended(executor_actor* self, const command::probed& probe);
void on_units_listed(executor_actor* self, const units_listed& told);
void on_order_copy_ended(executor_actor* self, const order_copy_ended& told);

} // namespace troupe::resource

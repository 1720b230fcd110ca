// The node's part in fencing: the actor around duties. It follows the state, keeps an actor for each configured device,
// gives them their jobs, and says proofs and failures into the log.
//
// What it says goes through a lane per target: there is one open attempt a target, so nothing waits for something else.
// (A lane per device would let the proof for one node wait for the outcome of another's.) A proof that cannot be
// committed now is followed by the desk for as long as it takes; one that comes too late is refused by the kernel.
//
// A device's actor that crashes takes this one along, and the root starts both again: attempts that are still open are
// begun anew, which costs time and nothing else.
//
// While half of the voters is left and there is no log to follow, the replica says whom it needs proved dead: see
// fencing_split.hpp.
//
// Where devices shut nodes out of a storage, it lets its own node in: see admission.hpp.
//
// First of all it ends whatever fence agents are at work: an earlier life of the daemon, or an actor that has crashed,
// has left them, and nobody bounds when an `off` of theirs lands; the late margin [K7] counts on a bound. Until then no
// device has an actor and no attempt is begun. What not even KILL ends does not hold up fencing: it does nothing more
// of itself.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/fencing/admission.hpp"
#include "actors/fencing/device.hpp"
#include "actors/fencing/duties.hpp"
#include "actors/fencing/obedience.hpp"
#include "actors/fencing/power_on_retries.hpp"
#include "actors/fencing/power_readings.hpp"
#include "actors/fencing/split_duties.hpp"
#include "actors/fencing/supply_readings.hpp"
#include "actors/fencing/suspect_readings.hpp"

namespace troupe::fencing {

inline constexpr duration say_again = std::chrono::seconds{1}; // the desk was full
// First checks of devices are spread over so much time for each node and for each device there is, so that not all
// nodes log in to one device at once, and no node starts all agents at once.
inline constexpr duration check_spread = std::chrono::seconds{1};

inline constexpr duration list_again = std::chrono::seconds{1}; // it could not be told which agents are at work

inline constexpr duration state_patience = std::chrono::seconds{5}; // for the ledger's copy of the state

struct fencing_settings {
  node_name self;
  caf::actor ledger;
  agents::fence::installation agents;
  bool trusts_failures = false; // a plant
  caf::actor replica{};         // asked for an even split of the voters; none in some tests
  bool asks_nobody = false;     // a plant
  bool retries_out_of_turn = false; // a plant
  bool takes_first_turn = false;    // a plant
  bool fences_late = false;         // a plant
  bool swaps_turns = false;         // a plant
  bool blames_every_off = false;    // a plant
  bool waits_out_silence = false;   // a plant
  bool stops_before_proof = false;  // a plant
};

struct clearing { // of agents that are nobody's
  std::size_t left = 0;
  std::string trouble;                            // why it is not known what there is
  std::optional<config::cluster> configuration{}; // the latest, to be followed then
  session_id session{};
};

struct open_silence_check {
  silence_check check;
  std::variant<log_index, command::plug_report> purpose; // an attempt, or what to report if the node answers
  bool was_distrusted = false; // then it is not reported: a newer reading may have restored the trust
};

struct fencing_state {
  env::environment* env = nullptr;
  watching::directory_ptr directory;
  fencing_settings set;
  std::unique_ptr<duties> core;
  split_duties split;
  power_readings readings;
  std::unique_ptr<admission> entry;
  std::unique_ptr<power_on_retries> power_ons;
  env::alarm power_on_alarm;
  std::vector<open_silence_check> silence_checks; // each ends within a few seconds
  supply_readings supplies;
  bool contacts_asked = false;
  env::alarm silence_alarm;
  log_index applied{}; // these two as of the last state
  duration tolerate = config::default_tolerate;
  bool has_storage = false; // a device shuts this node out
  session_id session{};
  consensus::even_split sought; // as the replica has told
  std::set<address::condition_id> failed_here;  // as the address tracking has told
  std::set<address::condition_id> met_by_others; // in this round; see conditions_met_by()
  conf::timers timers{};        // of the configuration that was in force then
  std::map<node_name, instant> hosts; // that have answered, though their daemon did not
  std::map<node_name, instant> detached_since; // as first seen by silent_hosts()
  std::optional<clearing> first{clearing{}}; // unset: it is done
  std::map<device_name, std::pair<config::fence_device, caf::actor>> devices;
  duration check_window = check_spread; // over which this node spreads its checks
  device_troubles troubles;
  std::map<node_name, session_id> online; // 0 or absent: not joined
  std::map<device_name, bool> obeys;                   // our own sbd, by the device's last check
  std::set<std::pair<device_name, log_index>> doubted; // jobs that wait until it is known whether their target obeys
  bool joined = false;
  suspect_readings suspects;
  caf::actor detector;
  std::map<node_name, command::command> held_losses; // of suspects, until there is a leader
  env::alarm suspect_alarm;
  bool say_obeys = false; // the desk was full
  std::vector<command::command> unsaid; // the desk was full
  instant say_at{};
  env::alarm alarm;
  env::alarm split_alarm;
  env::alarm entry_alarm;
  env::alarm rest_alarm; // the maintenance of the whole cluster ends, during which no proof is sought
  instant silent_since{};     // the other half of the latest even split; if unknown, this actor's start
  instant words_end{};        // of operators: see messages.hpp
  std::uint64_t words_of = 0; // the round in which they were given
  std::uint64_t rested_in = 0; // the round that asks no device, because of a maintenance
};
using fencing_actor = caf::stateful_actor<fencing_state, watching::observed<caf::event_based_actor>>;

caf::behavior fencing(fencing_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      fencing_settings set);

} // namespace troupe::fencing

// What the ledger is told and what it tells.
#pragma once

#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/changes.hpp"
#include "actors/env/caf.hpp"
#include "messages/console/console.hpp"

#include <functional>
#include <memory>

namespace troupe::cluster {

// --- told, by actors of this node ---
struct submit { // answered with told_outcome; an error when the desk is full
  std::string lane;
  command::command what; // level, stamp, client and sequence are the ledger's and the leader's to set
  std::optional<duration> patience{}; // somebody waits so long for the outcome; then it is an error, and the order void
};
inline constexpr caf::sec request_expired = caf::sec::request_timeout; // the error when a submit's patience ends
struct told_outcome {
  outcome answer;
  bool unchanged = false; // see request_effect.hpp
};
struct close_lane {
  std::string lane;
};

struct reseal_secret { // answered with resealed_secret
  console::reseal what;
};
struct resealed_secret {
  std::optional<std::string> sealed;
};

// For a question about a few records, which needs no copy. `read` runs in the ledger's handler, so it must be quick.
struct read_state { // answered with state_read
  std::function<console::answer(const state& s, stamp now)> read;
};
struct state_read {
  console::answer what;
  std::string halted; // see state_is
};
struct ask_configurations {}; // answered with configurations_are, which copies nothing
struct configurations_are {
  std::vector<std::shared_ptr<const config::cluster>> all; // the active one, and then the kept ones
};
struct ask_state {};   // answered with state_is: a copy, for questions that take long

// From now on `who` is told of the state: state_is at once and whenever it is replaced, state_changed after each slot
// that changed it, leader_is at once and at every change.
enum class interest : std::uint8_t {
  everything,
  nodes, // changes of members, voters, fence attempts and of the configuration alone; for who keeps no mirror
};
struct watch_state {
  caf::actor who;
  interest in = interest::everything;
};
// From the leader's director, on the leader alone; elsewhere they are dropped. Each has a client and a sequence, and its
// outcome comes in a state_changed; those that found no room are answered with not_proposed.
struct propose_now {
  std::vector<command::command> commands;
};
struct not_proposed {
  std::vector<std::uint64_t> sequences;
};

// --- tells, to whoever watches ---
// `more`: this node knows that the log goes on, and will tell, with an empty delta if need be, when it has come to its
// end. Whoever begins what cannot be undone waits for that: a node that catches up reads of long closed matters.
struct state_is {
  state_ptr whole;
  std::string halted{}; // in answer to ask_state: why this node applies no more commands; empty: it does
  bool more = false;
  stamp now{}; // cluster time, which has gone on since the newest command
};
struct state_changed {
  delta_ptr what;
  bool more = false;
};
struct leader_is {
  node_name leader; // empty: none known
  bool ours = false; // proposals are taken
};

// --- tells, to the root: after each slot that changed one of these ---
struct requested_shutdown { // by an operation
  session_id session;
  bool removes = false; // the node is being removed from the cluster
  std::string user;
};
struct standing_of_node {
  std::optional<member> self; // our own record
  bool is_to_go = false; // the whole cluster is shut down, and this session with it
  bool configuration_changed = false;
  std::shared_ptr<const config::cluster> configuration; // set when it changed
  log_index index;
  std::uint32_t level = 0;
  std::string import_status{}; // not empty: the state is provisional (importer.hpp), and this says what it waits for
  bool was_imported = false;   // an import has replaced the state, so this node must join again
  std::vector<public_key> tokens; // the public keys of all join tokens
  bool has_operations = false;    // open ones
  std::optional<requested_shutdown> shutdown{};
};
struct removal_requested { // see command::node_removal
  session_id session;
};
struct ledger_halted { // a command that this replica cannot apply; its acceptor goes on
  log_index index;
  std::string why;
  bool outgrown = false; // this program is too old: others can, and must not count on this one
};

// What this node has made its own; for observers. The pointers hold during the call.
struct applied_command {
  lineage_id lineage;
  log_index index;
  digest command;
  digest state; // after it
  refusal refused = refusal::none;
  const troupe::command::command* what = nullptr; // nullptr: said before, and answered as then
  const cluster::state* after = nullptr;
  bool is_provisional = false; // see importer.hpp
};

} // namespace troupe::cluster

// The ledger: the actor that holds the cluster's state on this node. It applies what is chosen, in order; takes commands
// in at the front desk and answers them from the log; and, on the leader, puts commands of the whole cluster into
// batches, sets their stamp and level, and commits what time makes due.
//
// A large command lies in several slots, in pieces (messages/command/command_pieces.hpp): it is put together here, below apply().
// A slot that does not go on with it ends it, on every node alike; a restart reads its pieces in the log again, because
// no snapshot is made between them.
//
// A command that cannot be read, or that breaks an assertion, is refused on every node alike. A snapshot that cannot be
// read halts the ledger where it stands: the node's acceptor goes on, its resources keep running, and `status` says so.
#pragma once

#include "actors/cluster/ledger/arrivals.hpp"
#include "actors/cluster/ledger/cluster_clock.hpp"
#include "actors/cluster/ledger/contact_gap.hpp"
#include "actors/cluster/ledger/front_desk.hpp"
#include "actors/cluster/ledger/importer.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/cluster/ledger/proposer.hpp"
#include "actors/cluster/ledger/wishes.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/trust/secret_holders.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/env/clock.hpp"
#include "actors/env/env.hpp"
#include "actors/links/messages.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::cluster {

struct ledger_settings {
  node_name self;
  genesis formed;
  state first;                        // before the first command
  std::shared_ptr<importer> old_data; // set if that is provisional
  std::array<std::byte, 32> identity_seed{};
  std::size_t batch_bytes = consensus::options{}.max_batch_bytes; // the replica's own
  caf::actor root;       // told of our own standing
  caf::actor replica;
  caf::actor links;
  caf::actor history; // told of every command
  std::function<void(const applied_command&)> on_applied; // see node_options
  bool trusts_calendar = false; // a plant
  bool keeps_own_import = false; // a plant
};

struct watcher {
  watch_state asked;
  bool told_more = false; // as it was last told
};

// Worked out of the content as of one command, for all who ask before the next is applied.
struct of_content {
  log_index at;                              // of the last command in it
  std::shared_ptr<const state> copy{};       // nobody has asked yet: none
  std::optional<std::optional<stamp>> due{}; // next_deadline(), once it was asked for
};

struct dating {
  instant compare_at{};                            // the calendars, again
  std::optional<consensus::leadership> leads_then; // ours, as soon as the record of them is right
  instant leads_at{};                              // at the latest
};

struct import_progress { // ledger_import.cpp
  std::shared_ptr<importer> old_data{}; // null: the content is not provisional
  std::uint32_t level = 0;              // of the genesis or the snapshot
  std::string status{};                 // for operators
  instant check_at{};                   // for older daemons
  std::optional<consensus::leadership> leads_then{}; // ours, after the import
  instant propose_at{};
};

struct ledger_state {
  env::environment* env = nullptr;
  ledger_settings set;
  state content;
  bool is_offloaded = false; // the worker thread uses `content`: see with_content()
  cluster_clock time;
  of_content derived;
  slot_number slot;   // applied
  slot_number newest; // known to be chosen
  std::string halted; // why; empty: it is not
  import_progress import;
  command::assembly in_pieces{command::assembly::source::log}; // a large command, of which the last slots held the beginning
  bool proof_read = false;     // of a leader; the desk is told at the end of what is known of the log, and once
  bool snapshot_owed = false;  // until it is whole: no snapshot is of half a command
  std::size_t replay_cost = 0; // see max_replayed_sections
  std::unique_ptr<front_desk> desk;
  std::map<ticket, caf::response_promise> waiting;
  std::vector<watcher> watchers;
  std::optional<secret_holders> secrets;
  std::optional<ticket> copying; // a secret_copies command at the desk

  contact_gap gap;
  stamp::duration skipped_time{}; // by the steady clock, as of the last applied command
  struct {
    bool is_busy = true; // it is being read or written
    std::optional<stamp> saved{};
    instant retry_at = instant::max();
    bool has_sent = false; // this daemon has told the leader of the gap
  } mark;                  // of the gap

  // on the leader
  bool leads = false;
  node_name leader; // as last told
  node_name via;    // who relays its ticks to us, and takes to it what we say; the leader itself: nobody has to
  std::unique_ptr<proposer> to_log;
  arrivals brought; // by other nodes
  wishes wanted;    // orders of operators
  client_id prover; // under this name we propose the proofs that they wait for
  dating dates;
  bool flush_sent = false;
  bool tick_proposed = false;
  std::vector<links::delivered> early; // came while we were about to lead
  std::size_t early_bytes = 0;

  env::alarm alarm;
};
using ledger_actor = caf::stateful_actor<ledger_state, watching::observed<caf::event_based_actor>>;

caf::behavior ledger(ledger_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     ledger_settings set);

} // namespace troupe::cluster

// Gathers what a core needs from the actors of this node, and runs the core off the event loop. The leader's
// coordinator and the console's dry runs both use it.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/env/caf.hpp"
#include "actors/operations/evaluation.hpp"
#include "actors/watching/directory.hpp"
#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

#include <functional>

namespace troupe::operations {

struct evaluator_parts {
  node_name self;
  caf::actor ledger, replica;
  caf::actor peers; // runs checks on other nodes; null: no node answers them
  watching::directory_ptr directory;
  std::string path; // of the calling actor
};

template <class Value>
using reply_to = std::function<void(result<Value>)>;

// Calls then(false) if `work` has failed, or has not ended after `patience`. It may still be running then.
void run_on_worker(caf::event_based_actor* self, const evaluator_parts& parts, std::function<void()> work,
                   duration patience, const std::function<void(bool)>& then);

// Checks with the same `run` share their results.
void evaluate_operation(caf::event_based_actor* self, const evaluator_parts& parts, log_index id, std::uint64_t run,
                        reply_to<evaluation> then);
void preview_operation(caf::event_based_actor* self, const evaluator_parts& parts, const console::ask_preview& asked,
                       const std::string& user, reply_to<dry_run> then, bool only_target = false);

// The warnings for a request that is not an operation. It never fails: a cost that is unknown after `patience` is a
// warning too. `supposed` replaces the ledger's state in a dry run. `make` builds the command for a state and its time.
struct weighed_request {
  std::function<command::command(const cluster::state&, stamp)> make;
  cluster::state_ptr supposed{};
  duration patience{};
};
struct weighing {
  std::vector<explained_cause> warnings{};
  cluster::state_ptr state{}; // on which they are based; null: they are unknown
};
void weigh_request(caf::event_based_actor* self, const evaluator_parts& parts, weighed_request asked,
                   const std::function<void(weighing)>& then);

// Two requests may cost together what neither costs alone. If another one was committed between `first` and entry
// `index`, this adds the warnings for both.
void weigh_again(caf::event_based_actor* self, const evaluator_parts& parts, const weighing& first, log_index index,
                 duration patience, const std::function<void(std::vector<explained_cause>)>& then);

// The admission rule alone, for a departure that is not an operation. Unset: the cluster can spare the node.
void check_departure(caf::event_based_actor* self, const evaluator_parts& parts, const node_name& going,
                     reply_to<std::optional<cause>> then);

} // namespace troupe::operations

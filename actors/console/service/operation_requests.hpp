// The requests of the control socket that take several steps: dry runs of operations, departures, and the confirmation
// that a site is off.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/console/service/caller.hpp"
#include "actors/node/node_main.hpp"
#include "actors/operations/evaluator.hpp"

namespace troupe::console {

// What these requests need of their caller.
struct request_channel {
  caf::event_based_actor* self = nullptr;
  caf::actor root;
  std::string user;
  node::node_parts parts;
  operations::evaluator_parts evaluator;
  std::function<void(answer)> reply;
  std::function<void(command::body, std::function<void(const outcome&)>)>
      submit; // replies itself if there is no outcome
};

void answer_operations(const request_channel& to, const ask_operations& asked);
void answer_preview(const request_channel& to, const ask_preview& asked);

// Stops this node's daemon, if the cluster can spare it.
void leave_unless_needed(const request_channel& to);
// Logs a removal that is not part of an operation, if the cluster can spare the node.
void remove_unless_needed(const request_channel& to, const command::node_removal& asked);

// A caller's confirmation that a site is off.

// Takes one step (health/site_steps.hpp), and answers as described at console::fence::site.
void confirm_site(caller_actor* self, const fence& asked);

} // namespace troupe::console

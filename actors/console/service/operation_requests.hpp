// The requests of the control socket that need the cores of operations: dry runs, and the departures that a client
// asks for without knowing operations.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/node/node_main.hpp"
#include "actors/operations/evaluator.hpp"

namespace troupe::console {

// What these requests need of their caller.
struct request_channel {
  caf::event_based_actor* self = nullptr;
  caf::actor root;
  std::string user;
  node::node_parts parts;
  cluster::state_ptr state;
  operations::evaluator_parts evaluator;
  std::function<void(answer)> reply;
  std::function<void(command::body, std::function<void(const outcome&)>)>
      submit; // replies itself if there is no outcome
};

void answer_operations(const request_channel& to, const ask_operations& asked);
void answer_preview(const request_channel& to, const ask_preview& asked);

// Stops this node's daemon, if the cluster can spare it.
void leave_unless_needed(const request_channel& to);
// The step of `troupe node remove` that stops the daemon, from a client that takes the steps itself.
void remove_unless_needed(const request_channel& to, const command::node_removal& asked);

// The steps that compat/level_9/leave_by_mark.cpp shares.
namespace operation_request_detail {

std::function<void(const caf::error&)> fail(const request_channel& to);
void leave_now(const request_channel& to);
void if_spare(const request_channel& to, const operations::request& what, const node_name& going,
              const std::function<void()>& then, const std::function<void(answer)>& refuse);

} // namespace operation_request_detail

} // namespace troupe::console

// Completes a directive as an operator has typed it, and finds what the operator should know about it. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

struct request_review {
  command::directive completed{};
  std::vector<operations::explained_cause> warnings{}; // what blocks it, and whose requests it replaces
  std::vector<earlier_resource> baseline{};
};

// The question for the wait after this request.
settle_question question_after(const request_review& review);

// `typed` has a directive. `s` is the state before it, as this node knows it.
std::expected<request_review, failed> review_request(const cluster::state& s, command::command typed,
                                                     const review_terms& terms);

} // namespace troupe::console

// Sends a request as `troupe` does: first its dry run, then the request itself.
#pragma once

#include "tests/simulated/requests/requests.hpp"

namespace troupe::sim::request_matrix {

struct reply {
  std::string refusal{};                     // its kind; empty: accepted
  std::string text{};                        // of the refusal
  std::vector<operations::cause> warnings{}; // that the operator sees
  [[nodiscard]] bool is_accepted() const { return refusal.empty(); }
};

struct replies {
  std::optional<reply> dry_run; // unset: the request has none
  reply real;
  bool has_waited = false; // the operation has, before it was admitted or refused
};

// Empty: no daemon could be asked.
[[nodiscard]] node_name console_for(test_cluster& c, const test_request& request);
[[nodiscard]] replies send(test_cluster& c, const node_name& where, const console::request& what);

} // namespace troupe::sim::request_matrix

// An operation as lists and `status` show it. A client can display it without knowing its kind.
#pragma once

#include "messages/operations/operation.hpp"

namespace troupe::operations {

struct explained_cause {
  cause what{};
  std::string text{};
  bool operator==(const explained_cause&) const = default;
};

struct summary {
  log_index id{};
  std::string kind{};
  std::string title{};
  node_name node{}; // the subjects of the request
  resource_name resource{};
  std::string name{};
  std::string owner{};
  std::string note{};
  stamp began{};                       // a date
  duration elapsed{};                  // until now, or until its end
  std::optional<duration> time_left{}; // until its deadline
  std::string step{};
  std::string step_text{};
  bool admitted = false;
  bool cancelling = false;
  std::optional<ending> ended{};
  bool needs_attention = false;
  std::optional<explained_cause> why{}; // what it waits for, or why it has not succeeded
  bool operator==(const summary&) const = default;
};

// What would happen if the operation were requested now.
struct verdict {
  std::optional<explained_cause> refusal{};
  std::vector<explained_cause> warnings{};
  bool checks_pending = false; // ask again with the same run
  std::optional<record> supposed{};
  bool operator==(const verdict&) const = default;
};

} // namespace troupe::operations

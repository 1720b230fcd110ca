// `troupe node remove` below level 10, where the client takes each step.
#pragma once

#include "messages/types/result.hpp"
#include "tools/client/ask.hpp"

namespace troupe::cli::setup {

struct removal_options : talk_options {
  std::string action;
  node_name node;
  std::string note;
  duration timeout = std::chrono::minutes{10};
};

namespace client_removal {

// The plan for draining the node, or why the node cannot be removed.
result<console::plan_answer> preview(const removal_options& o, const console::node_status& status);
result<void> remove(const removal_options& o);

} // namespace client_removal
} // namespace troupe::cli::setup

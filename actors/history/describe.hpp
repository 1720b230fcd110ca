// Turns a command of the log into a history entry. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <memory>

namespace troupe::history {

// Subjects that only the cluster state can tell.
struct command_context {
  std::vector<device_name> devices{}; // of a fencing attempt
  bool subject_is_node = false;       // of maintenance
  bool subject_is_site = false;       // of standby
  std::shared_ptr<const operations::record> operation{}; // after a command that has changed it
};

console::event event_of(log_index at, const command::command& c, refusal refused, const command_context& context = {});
console::event_data data_of(const command::report_item& item, const node_name& node);
console::event_action action_of(config::action action);

std::string describe(const command::body& what); // at most max_shown bytes
bool is_for_people(const command::command& c);   // false: only bookkeeping, which no history has

} // namespace troupe::history

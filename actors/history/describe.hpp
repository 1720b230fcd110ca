// Turns a command of the log into a history entry. Pure.
#pragma once

#include "conf/cluster/difference.hpp"
#include "messages/console/console.hpp"

#include <memory>

namespace troupe::history {

struct lease_expiry {
  node_name holder{};
  std::vector<node_name> voters{}; // at which the lease has lapsed
  std::chrono::milliseconds length{};
  std::vector<resource_name> released{};
};

struct failed_condition {
  resource_name resource{};
  bool is_link = false;
  std::string cause{};
  node_name node{}; // empty: the one that reports
};

// How a node was away before it joined.
enum class absence : std::uint8_t { none, reboot, planned, unplanned }; // none: it joins for the first time

// Subjects that only the cluster state can tell.
struct command_context {
  std::vector<device_name> devices{}; // of a fencing attempt
  bool subject_is_node = false;       // of maintenance
  bool subject_is_site = false;       // of standby
  std::shared_ptr<const operations::record> operation{}; // after a command that has changed it
  std::optional<lease_expiry> expiry{};                  // that an address report has proved
  bool is_clean = false; // the node of a loss or an expiry holds nothing, and will not be fenced
  std::vector<failed_condition> failed_conditions{}; // among tracking results, which name no resources
  std::vector<conf::change> changes{};               // of the configuration
  absence away = absence::none;
};

console::event event_of(log_index at, const command::command& c, refusal refused, const command_context& context = {});
console::event_data data_of(const command::report_item& item, const node_name& node);
console::event_action action_of(config::action action);

std::string describe(const command::body& what); // at most max_shown bytes
bool is_for_people(const command::command& c);   // false: only bookkeeping, which no history has

} // namespace troupe::history

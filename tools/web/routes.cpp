#include "tools/web/routes.hpp"

#include <algorithm>

namespace troupe::web {

namespace route_table {

struct change_row {
  std::string_view command, right, usage;
  std::size_t least, most;
  std::string_view summary;
  bool is_operation = false;
  bool takes_reason = true;
};

// `restart` takes one name: the command restarts several one after the other, and would be cut off after the first.
constexpr change_row changes[] = {
    {"standby", "standby", "NODE...", 1, max_arguments, "Drain nodes"},
    {"unstandby", "standby", "NODE...", 1, max_arguments, "End the standby of nodes"},
    {"maintenance", "maintenance", "on|off [NAME...]", 1, max_arguments, "Turn maintenance mode on or off"},
    {"start", "start", "RESOURCE...", 1, max_arguments, "Start resources or groups"},
    {"stop", "start", "RESOURCE...", 1, max_arguments, "Stop resources or groups"},
    {"restart", "start", "RESOURCE", 1, 1, "Restart a resource or group", true},
    {"switchover", "move", "RESOURCE [NODE]", 1, 2, "Move a resource or its primary after checking the target", true},
    {"move", "move", "RESOURCE [NODE]", 1, 2, "Move a resource or group to a node, and keep it there"},
    {"unmove", "move", "RESOURCE...", 1, max_arguments, "Cancel move requests"},
    {"ban", "move", "RESOURCE [NODE]", 1, 2, "Keep a resource or group off a node"},
    {"unban", "move", "RESOURCE [NODE]", 1, 2, "Cancel bans of a resource or group"},
    {"cleanup", "cleanup", "[RESOURCE...]", 0, max_arguments, "Clear fail counts and retry failed resources", false,
     false},
};

// These record a request that lasts.
constexpr std::string_view expiring[] = {"standby", "maintenance", "start", "stop", "move", "ban"};

std::vector<route> queries() {
  const query_parameter name{"name", "", "Only these resources, groups or nodes"};
  const std::vector<query_parameter> of_history{
      name,
      {"since", "--since", "An age such as 2h, or a time such as 2027-01-31T14:00:00Z", value_form::time},
      {"last", "--last", "The number of recent entries (default: 20)", value_form::number}};
  return {
      {.path = "/v1/status", .command = "status", .summary = "The state of the cluster", .result = "Status"},
      {.path = "/v1/resources",
       .command = "resource",
       .action = "list",
       .summary = "The resources with their definitions and states",
       .result = "Resources"},
      {.path = "/v1/resources/",
       .placeholder = "name",
       .command = "resource",
       .action = "show",
       .id = "resource",
       .summary = "One resource, also with its constraints",
       .result = "Resources"},
      {.path = "/v1/history", .command = "history", .summary = "Past events", .result = "History", .query = of_history},
      {.path = "/v1/outages",
       .command = "history",
       .option = "--outages",
       .summary = "Outages and their downtime",
       .result = "Outages",
       .query = of_history},
      {.path = "/v1/availability",
       .command = "history",
       .option = "--availability",
       .summary = "The availability of each group and single resource",
       .result = "Availability",
       .query = {{"name", "", "Only these resources or groups"},
                 {"since", "--since", "An age such as 90d, or a time (default: 30 days before the end)",
                  value_form::time},
                 {"until", "--until", "The end of the period, in the same forms (default: now)", value_form::time}}},
      {.path = "/v1/why/",
       .placeholder = "name",
       .command = "why",
       .summary = "Explain the state of a resource, group, node or fence device",
       .result = "Explanation"},
      {.path = "/v1/operations/",
       .placeholder = "id",
       .command = "operation",
       .action = "wait",
       .summary = "Wait for the result of an operation",
       .result = "Operation",
       .waits = true},
      {.path = "/v1/results/",
       .placeholder = "id",
       .summary = "Wait for the result of a change with `settle`",
       .result = "Change",
       .waits = true},
      {.path = "/v1/wait",
       .command = "wait",
       .summary = "Wait until resources or nodes are in their desired state",
       .result = "Settled",
       .waits = true,
       .query = {name}}};
}

} // namespace route_table

const std::vector<route>& routes() {
  static const auto all = [] {
    auto out = route_table::queries();
    for (const auto& row : route_table::changes)
      out.push_back({.path = "/v1/commands/" + std::string(row.command),
                     .command = row.command,
                     .summary = row.summary,
                     .result = "Change",
                     .waits = row.is_operation,
                     .right = row.right,
                     .usage = row.usage,
                     .least_arguments = row.least,
                     .most_arguments = row.most,
                     .takes_reason = row.takes_reason,
                     .can_expire = std::ranges::contains(route_table::expiring, row.command)});
    return out;
  }();
  return all;
}

const route* find_route(std::string_view path) {
  const auto found = std::ranges::find_if(
      routes(), [&](const route& r) { return r.placeholder.empty() ? path == r.path : path.starts_with(r.path); });
  return found == routes().end() ? nullptr : &*found;
}

} // namespace troupe::web

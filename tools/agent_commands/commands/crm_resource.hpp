// The parts of crm_resource.
#pragma once

#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

namespace troupe::agent_commands {

struct resource_request {
  std::string id{}, node{}; // empty: not given
  std::string parameter{};
  std::optional<std::string> value{}; // unset: delete the parameter
  std::optional<std::chrono::seconds> lifetime{};
  duration timeout{};
  bool quiet = false, force = false, meta = false, promoted = false, expired = false;
  pugi::xml_node xml{}; // the result, with --output-as=xml
};

// resource_queries.cpp
void list_resources(session& s, const resource_request& r);
void list_instances(session& s, const resource_request& r);
void list_operations(session& s, const resource_request& r);
void locate_resource(session& s, const resource_request& r);
void show_resource_xml(session& s, const resource_request& r);
// resource_parameters.cpp
void get_parameter(session& s, const resource_request& r);
void set_parameter(session& s, const resource_request& r);
// resource_requests.cpp
void move_resource(session& s, const resource_request& r);
void ban_resource(session& s, const resource_request& r);
void clear_resource(session& s, const resource_request& r);
void clean_up_resource(session& s, const resource_request& r);
void restart_resource(session& s, const resource_request& r);
void wait_until_idle(session& s, const resource_request& r);

// Refuses fence devices, which are not placed, started or stopped.
resource_target managed_target(session& s, const std::string& id);

} // namespace troupe::agent_commands

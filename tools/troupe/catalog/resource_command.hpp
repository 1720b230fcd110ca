// The parts of `troupe resource` that `troupe address` and `troupe group` use.
#pragma once

#include "tools/troupe/catalog/section_change.hpp"

namespace troupe::cli::catalog::resource_command {

struct options : section_options {
  std::string group, before, after, monitor;
  bool clone = false, promotable = false, stopped = false;
};

void declare_group_options(CLI::App& sub, options& o);

// Puts `o.name` into `o.group`, which is created if needed. A member keeps its position.
result<void> join_group(config::cluster& c, const options& o);

// Completes the new resource, and the configuration that does not contain it yet.
using amendment = std::function<void(config::resource&, config::cluster&)>;

// With the monitors and timeouts that its agent advises. `group` is the one that the resource has joined, or null.
result<config::resource> new_resource(const options& o, config::parameters params, config::group* group,
                                      const console::agent_folders& folders);

int add(const options& o, const amendment& amend = {});
int remove(const options& o);

} // namespace troupe::cli::catalog::resource_command

namespace troupe::cli::catalog {

// Calls `then`, unless a machine outside the cluster answers for the address. It is in address_command.cpp.
int unless_address_in_use(const resource_command::options& o, const std::string& address, const std::string& interface,
                          const work& then);

} // namespace troupe::cli::catalog

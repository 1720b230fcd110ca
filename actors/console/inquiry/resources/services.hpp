// The services' part of a status: where each configured resource stands, the one thing that each instance waits for,
// acts that take longer than they may, and nodes that something waits to see proved dead. Pure.
//
// What is due and what waits is ready()'s word (actors/supervisor/actions/ready.hpp), asked of this node's own state: what
// `status` says and what the leader does cannot differ by more than the few commands that one is behind the other.
#pragma once

#include "actors/console/inquiry/own_knowledge.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

struct service_lines {
  std::vector<service_line> lines;
  std::vector<wait_line> waits;
};
// Only service_line::again of a service that is due depends on `now`.
service_lines services_of(const cluster::state& s, stamp now);

// Fills services, waits, overdue and proofs. `now` is cluster time: that of the newest command may be long past.
void add_services(cluster_status& out, const cluster::state& s, stamp now);
void add_services(cluster_status& out, const cluster::state& s, stamp now, const service_lines& services);

// Why what this node has stopped by itself does not run.
void add_stopped(cluster_status& out, const own_knowledge& known);

} // namespace troupe::console

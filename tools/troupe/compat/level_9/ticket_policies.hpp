// Below level 10, the client applies the `on-loss` policies of a ticket, with separate requests.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli::ticket_compat {

struct options : talk_options {
  std::string what, name;
};

int revoke(const options& o, const std::vector<config::ticket>& needed, const console::cluster_status& c);
int thaw(const options& o, command::ticket_state is, const console::cluster_status& c);

} // namespace troupe::cli::ticket_compat

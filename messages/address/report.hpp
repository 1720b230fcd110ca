// The command and the record keys of addresses.
#pragma once

#include "messages/address/lease.hpp"
#include "messages/address/tracking.hpp"

namespace troupe::address {

using report_body = std::variant<lease_lapsed, lease_confirmed, tracking_results, addresses_served>;

} // namespace troupe::address

namespace troupe::command {

struct address_report {
  node_name node{}; // the author
  session_id session{};
  address::report_body what{};
  bool operator==(const address_report&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

struct address_lease_key {
  node_name node{};
  auto operator<=>(const address_lease_key&) const = default;
};

struct tracking_key {
  node_name node{};
  auto operator<=>(const tracking_key&) const = default;
};

} // namespace troupe::cluster

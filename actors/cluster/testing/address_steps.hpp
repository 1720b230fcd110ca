// For tests above the kernel: an address, and the commands of its lease.
#pragma once

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::test {

inline config::resource address_resource() {
  auto vip = three_nodes().resources.front();
  vip.name = resource_name{"vip"};
  vip.agent = config::address_agent();
  vip.params = {{"ip", "10.0.0.200/24"}};
  return vip;
}

// Three nodes without fence devices. The names of `others` are sorted, and come before "vip".
inline config::cluster address_cluster(std::vector<config::resource> others = {}) {
  auto c = three_nodes();
  c.fencing = config::fencing_policy::none;
  c.resources = std::move(others);
  c.resources.push_back(address_resource());
  return c;
}

inline void lapse(script& c, const char* holder, const char* voter) {
  const address::lease_lapsed what{node_name{holder}, c.s.find(address_lease_key{node_name{holder}})->value.id};
  REQUIRE(c.say(command::address_report{node_name{voter}, c.session(voter), what}, voter) == refusal::none);
}

inline void confirm_lease(script& c, const char* holder) {
  const address::lease_confirmed what{c.s.version_of(address_lease_key{node_name{holder}})};
  REQUIRE(c.say(command::address_report{node_name{holder}, c.session(holder), what}, holder) == refusal::none);
}

} // namespace troupe::cluster::test

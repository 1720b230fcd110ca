#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::plug_identity_test {

std::uint64_t hash_of(std::string_view text) {
  return get_le<std::uint64_t>(digest_of({std::as_bytes(std::span(text))}), 0);
}

TEST_CASE("plug identity: the hashed text is stable, because the log stores the hash") {
  const node_name n1{"N1"};
  config::fence_device d;
  d.agent = "fence_apc";
  d.targets = {n1};
  d.params = {{"nodename", "x"}};
  CHECK(plug_identity(d, n1) == hash_of("fence_apc\n\n\nplug=n1\nnodename=x"));
  d.params = {{"ipaddr", "PDU:22"}, {"ipport", "023"}, {"port", "2, 01"}, {"password", "p"}};
  CHECK(plug_identity(d, n1) == hash_of("fence_apc\npdu\n23\nplug=1\nplug=2"));
  d.plugs[n1] = "";
  CHECK(plug_identity(d, n1) == hash_of("fence_apc\npdu\n23\nplug=n1"));
}

TEST_CASE("level identity: the hash is stable, because the log stores it") {
  config::node n1;
  n1.name = node_name{"n1"};
  config::fence_device d;
  d.name = device_name{"pdu"};
  d.agent = "fence_apc";
  d.targets = {n1.name};
  d.plugs[n1.name] = "3";
  d.params = {{"ip", "pdu-a"}};
  CHECK(level_identity(std::vector{d}, n1, 1) == 14093602764504542733U);
  CHECK(level_identity(std::vector{d}, n1, 2) == 0);
}

} // namespace troupe::cluster::plug_identity_test

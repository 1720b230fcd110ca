// For tests above the kernel: a plain pair whose voter is n1.
#pragma once

#include "actors/cluster/testing/address_steps.hpp"

namespace troupe::cluster::test {

// "vip" has `pair-failover`. The names of `others` are sorted, and come before it.
inline config::cluster plain_pair(std::vector<config::resource> others = {}) {
  auto c = address_cluster(std::move(others));
  c.nodes.pop_back();
  c.resources.back().pair_failover = true;
  for (auto& r : c.resources) r.monitors = {{10s, 20s, {}}};
  return c;
}

// Every resource runs on `holder`.
inline script running_pair(const char* holder, const config::cluster& c = plain_pair()) {
  script out;
  out.s = form({lineage_id{mark(1)}, out.clock, c, {{node_name{"n1"}, journal_id{1}}}, known_level});
  for (const auto* name : {"n1", "n2"}) {
    REQUIRE(out.join(name) == refusal::none);
    for (const auto& r : c.resources) out.probe(name, r.name.text.c_str());
  }
  for (const auto& r : c.resources) {
    REQUIRE(out.say(command::assigned{{{r.name, {{node_name{holder}}}}}}) == refusal::none);
    out.run(r.name.text.c_str(), holder);
  }
  return out;
}

// n2 is lost, and n1 sees that it still serves "vip".
inline void cut_off_serving(script& c) {
  REQUIRE(c.lose("n2") == refusal::none);
  const address::addresses_served seen{node_name{"n2"}, {{resource_name{"vip"}}}};
  REQUIRE(c.say(command::address_report{node_name{"n1"}, c.session("n1"), seen}) == refusal::none);
}

} // namespace troupe::cluster::test

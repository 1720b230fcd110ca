// The samples of level 11, with the members that level 12 added. See samples.hpp.
#pragma once

#include "messages/frozen/level_11_samples.hpp"

namespace troupe::frozen::level_12 {

inline config::resource a_resource(sample_round r) {
  using enum config::hook_state;
  auto out = level_11::a_resource(r);
  out.promotable = config::promotable_options{.max = 3, .node_max = 2, .agent_elects = r.is(1)};
  out.pair_failover = r.is(2);
  out.ignore_arp = r.is(3);
  out.hooks = {{.on = {r.of({active, backup, fault, stopped})},
                .command = {"/hook", "argument"},
                .timeout = 7s,
                .retries = 8,
                .user = "user",
                .nodes = {n2, n4}}};
  return out;
}

inline config::cluster a_cluster(sample_round r) {
  auto out = level_11::a_cluster(r);
  out.resources = {level_12::a_resource(r)};
  out.devices.front().last_resort = r.is(4);
  return out;
}

inline command::alert_position an_alert_position(sample_round r) {
  auto out = frozen::an_alert_position(r);
  out.sent["recipient"] = {.up_to = {log_index{5}, 6}, .unsent = {{log_index{2}, 1}}, .held = {{log_index{3}, 4}}};
  return out;
}

} // namespace troupe::frozen::level_12

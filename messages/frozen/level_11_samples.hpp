// The samples of level 10, with the members that level 11 added. See samples.hpp.
#pragma once

#include "messages/frozen/config_samples.hpp"
#include "messages/frozen/operation_samples.hpp"

namespace troupe::frozen::level_11 {

inline config::resource a_resource(sample_round r) {
  auto out = frozen::a_resource(r);
  out.monitored = !r.is(1);
  out.tracks.front().required = r.is(2);
  out.tracks.front().nodes = {n2, n3};
  return out;
}

inline config::cluster a_cluster(sample_round r) {
  auto out = frozen::a_cluster(r);
  out.resources = {level_11::a_resource(r)};
  return out;
}

inline address::tracking_results a_tracking_result(sample_round r) {
  auto out = frozen::a_tracking_result(r);
  out.networks = {{.link = address::condition_id{8},
                   .own_ip = "192.0.2.1",
                   .own_mac = "02:00:00:00:00:01",
                   .reached = {n2, n3},
                   .silent = {n4},
                   .has_reached = r.is(1),
                   .other_mac = "02:00:00:00:00:02"}};
  return out;
}

inline operation_sample a_rolling_update(sample_round r) {
  auto out = frozen::a_rolling_update(r);
  std::get<operations::rolling_update_progress>(out.step).history = {
      .without_fallback = {{.resource = db, .promoted = r.is(1)}},
      .patched = {{.node = n2, .since = stamp{10s}}},
      .scores = {{.resource = web, .node = n3, .score = 11}}};
  return out;
}

} // namespace troupe::frozen::level_11

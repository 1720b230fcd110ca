// For tests: addresses with tracks, and the reports of nodes about them.
#pragma once

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/testing/script.hpp"

#include <algorithm>

namespace troupe::cluster::test {

inline config::track http_track(const char* url = "http://127.0.0.1/alive", std::int32_t weight = 0) {
  config::track t;
  t.http = url;
  t.weight = weight;
  return t;
}

inline config::resource tracked_address(const char* name, const char* ip, std::vector<config::track> tracks = {}) {
  auto r = three_nodes().resources.front();
  r.name = resource_name{name};
  r.agent = config::address_agent();
  r.params = {{"ip", ip}};
  r.tracks = std::move(tracks);
  return r;
}

// The verdicts are for the link and then for each track. The node's other results stay.
inline refusal report_tracking(script& log, const char* node, const char* resource,
                               const std::vector<address::verdict>& verdicts) {
  const auto& all = log.s.config().value.resources;
  const auto conditions = conditions_of(*std::ranges::find(all, resource_name{resource}, &config::resource::name));
  const auto* before = log.s.find(tracking_key{node_name{node}});
  auto results = before != nullptr ? before->value : address::tracking_results{};
  for (std::size_t i = 0; i < verdicts.size(); ++i) {
    const auto id = conditions.at(i).id;
    std::erase_if(results.conditions, [&](const auto& each) { return each.id == id; });
    results.conditions.push_back({id, verdicts[i], address::has_failed(verdicts[i]) ? "refused" : ""});
  }
  std::ranges::sort(results.conditions, {}, &address::condition_result::id);
  return log.say(command::address_report{node_name{node}, log.session(node), std::move(results)}, node);
}

inline refusal report_lapse(script& log, const char* voter, const char* of) {
  const address::lease_lapsed lapse{node_name{of}, log.s.find(address_lease_key{node_name{of}})->value.id};
  return log.say(command::address_report{node_name{voter}, log.session(voter), lapse}, voter);
}

inline refusal reconfigure(script& log, config::cluster next) {
  return log.operator_says(command::config_set{log.s.version_of(configuration_key{}), std::move(next)});
}

} // namespace troupe::cluster::test

#include "tools/sim/coverage.hpp"

#include <map>

#include "tools/sim/alternatives.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/scenarios/drawn_keys.hpp"

namespace troupe::sim {

namespace coverage_detail {

constexpr std::string_view no_webhooks = "webhooks are not simulated; tests/loopback calls a real server";
constexpr std::string_view one_per_node = "the daemon refuses any value except the default";

const std::map<std::string_view, std::string_view> reasons{
    {"key alert.url", no_webhooks},
    {"key alert.ca-file", no_webhooks},
    {"key alert.proxy", no_webhooks},
    {"key alert.format", no_webhooks},
    {"key alert.user", "simulated processes have no users"},
    {"key resource.promotable.node-max", one_per_node},
    {"key group.clone.node-max", one_per_node},
};

std::string goal_of(const console::request& r) {
  return "request " + kind_name(r);
}
std::string goal_of(const command::any_body& c) {
  return "command " + alternative_name(c);
}
std::string goal_of(effect e) {
  return "effect " + std::string(name_of(e));
}
std::string goal_of(const invariant_registry::row& judge) {
  return "judge " + judge.invariant + " " + judge.says;
}

} // namespace coverage_detail

// A request counts only if it succeeds. Otherwise a generator of nonsense would pass.
void coverage_meter::answered(instant, const exchange& done) {
  const bool refused = std::holds_alternative<console::ordered>(done.answer) && !done.was_applied();
  if (!refused && !std::holds_alternative<console::failed>(done.answer)) reached_.insert(coverage_detail::goal_of(done.call.what));
}

void coverage_meter::fact(instant at, const command::command& what, const cluster::state&) {
  if (commands_.insert(what.what.index()).second) reached_.insert(coverage_detail::goal_of(what.what));
  if (configured_since() == at)
    for (const auto& key : keys_set_in(*configuration())) reached_.insert("key " + key);
}

void coverage_meter::add(const tally& effects) {
  for (std::size_t i = 0; i < effect_count; ++i)
    if (const auto e = static_cast<effect>(i); effects.of(e) > 0) reached_.insert(coverage_detail::goal_of(e));
}

void coverage_meter::add(const invariant_registry::row& judge) {
  reached_.insert(coverage_detail::goal_of(judge));
}

std::vector<gap> gaps_in(const coverage& reached, const invariant_registry& judges) {
  using namespace coverage_detail;
  std::vector<gap> gaps;
  auto require = [&](const std::string& goal) {
    if (!reached.contains(goal)) gaps.push_back({goal, reasons.contains(goal) ? reasons.at(goal) : ""});
  };
  for (const auto& key : all_key_names()) require("key " + key);
  for (const auto& each : request_kinds()) require(goal_of(each));
  for (const auto& each : alternatives_of<command::any_body>()) require(goal_of(each));
  for (std::size_t i = 0; i < effect_count; ++i) require(goal_of(static_cast<effect>(i)));
  for (const auto& each : judges.rows()) require(goal_of(each));
  return gaps;
}

} // namespace troupe::sim

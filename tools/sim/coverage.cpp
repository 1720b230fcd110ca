#include "tools/sim/coverage.hpp"

#include "actors/cluster/state.hpp"
#include "tools/sim/alternatives.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/scenarios/drawn_keys.hpp"

#include <map>

namespace troupe::sim {

namespace coverage_detail {

constexpr std::string_view no_webhooks = "webhooks are not simulated; tests/loopback calls a real server";
constexpr std::string_view no_users = "simulated processes have no users";
constexpr std::string_view replaced_by_operation = "only imported logs have it; admission.test.cpp has its rule";
constexpr std::string_view one_per_node = "the daemon refuses any value except the default";

const std::map<std::string_view, std::string_view> reasons{
    {"key alert.url", no_webhooks},
    {"key alert.ca-file", no_webhooks},
    {"key alert.proxy", no_webhooks},
    {"key alert.format", no_webhooks},
    {"key alert.user", no_users},
    {"key resource.hook.user", no_users},
    {"key resource.track.user", no_users},
    {"key resource.hook.ignore-exit-code", "it only hides a warning"},
    {"request node_removal", replaced_by_operation},
    {"command node_removal", replaced_by_operation},
    {"key resource.ignore-arp", "only some runs of plain-pair set it; sim_pair.py sweeps them"},
    {"key resource.monitored", "every drawn resource has a monitor, and the key only hides a notice"},
    {"key resource.promotable.node-max", one_per_node},
    {"judge I8 in a calm world nothing goes away", "it needs a plan without faults; sim_cli.py runs --calm"},
    {"judge I17 a fence request stops nothing on a healthy node",
     "few seeds are calm for 30 s before a fence request; address_leases.test.cpp has such a run"},
    {"command secret_copies", "a sealed box takes its key from the system's entropy, so a run would not replay"},
    {"key group.clone.node-max", one_per_node},
};

std::string goal_of(const console::request& r) {
  return "request " + kind_name(r);
}
std::string goal_of(const command::any_body& c) {
  return "command " + alternative_name(c);
}
std::string goal_of_success(const operations::request& what) {
  return "success of " + std::string(operations::kind_of(what));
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
  if (!refused && !std::holds_alternative<console::failed>(done.answer))
    reached_.insert(coverage_detail::goal_of(done.call.what));
}

void coverage_meter::operation(const operation_event& op) {
  if (op.status.value_or(0) != 0 && (op.target.empty() || is_pair_)) reached_.insert("failure of " + op.action);
}

void coverage_meter::applied(instant, machine_index, const node::applied_command& what) {
  if (what.what == nullptr) return;
  is_pair_ = what.after != nullptr && what.after->constitution().voters.size() == 2;
  const auto& body = what.what->what;
  if (what.refused != refusal::none && !std::holds_alternative<command::denied>(body))
    return; // which is always refused
  if (commands_.insert(body.index()).second) reached_.insert(coverage_detail::goal_of(body));
  for (const auto& [key, r] : what.after->all<cluster::operation_key>())
    if (r.version == what.index && r.value.result && r.value.result->how == operations::ending::succeeded)
      reached_.insert(coverage_detail::goal_of_success(r.value.what));
  const auto version = what.after->version_of(cluster::configuration_key{});
  if (version <= configuration_) return;
  configuration_ = version;
  for (const auto& key : keys_set_in(what.after->config().value)) reached_.insert("key " + key);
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
  for (const auto& each : alternatives_of<operations::request>()) require(goal_of_success(each));
  for (std::size_t i = 0; i < effect_count; ++i) require(goal_of(static_cast<effect>(i)));
  for (const std::string action : {"start", "stop", "promote", "demote", "reload-agent", "migrate_to", "notify", "off"})
    require("failure of " + action);
  for (const auto& each : judges.rows()) require(goal_of(each));
  return gaps;
}

} // namespace troupe::sim

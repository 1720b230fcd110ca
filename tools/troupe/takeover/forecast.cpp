#include "tools/troupe/takeover/forecast.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "messages/events/text.hpp"
#include "tools/troupe/takeover/failure.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::takeover {

namespace forecast_detail {

const node_name& first_voter(const cluster::state& s) {
  return s.constitution().voters.front().node;
}

void commit(cluster::state& s, command::body what, command::principal by) {
  command::command c;
  c.from.at = s.now();
  c.from.level = s.constitution().level;
  c.from.by = std::move(by);
  c.what = std::move(what);
  const auto refused = cluster::apply(s, s.index().next(), c).answer.refused;
  if (refused != refusal::none && refused != refusal::nothing_changes && refused != refusal::no_directive)
    throw step_failure(fmt::format("Troupe would refuse the state of this cluster: {}", plain_text(refused)));
}

void request(cluster::state& s, command::body what) {
  commit(s, std::move(what), {first_voter(s), "takeover"});
}

void join_all(cluster::state& s, const config::cluster& c) {
  std::size_t number = 0;
  for (const auto& node : c.nodes) {
    command::node_joined joins{.node = node.name};
    joins.machine.bytes[0] = static_cast<std::byte>(++number % 256);
    joins.machine.bytes[1] = static_cast<std::byte>(number / 256);
    joins.boot.bytes = joins.machine.bytes;
    commit(s, joins, {node.name});
  }
}

void report_probes(cluster::state& s, const node_name& node, const instance_map& instances) {
  const auto* inventory = s.find(cluster::inventory_key{node});
  if (inventory == nullptr) return;
  const auto pending = inventory->value.pending;
  std::vector<command::report_item> items;
  for (const auto& name : pending) {
    const auto known = instances.find({name.text, node.text});
    const auto state = known == instances.end() ? instance_state{} : known->second;
    items.emplace_back(command::probed{name, 0, state.found, state.exit_code});
    if (items.size() < command::max_report_items && &name != &pending.back()) continue;
    const auto* member = cluster::member_of(s, node);
    commit(s, command::report{node, member->session, member->reports + 1, std::exchange(items, {})}, {node});
  }
}

cluster::state probed_state(const forecast_input& from) {
  auto s = formed_state(from.configuration, from.now);
  join_all(s, from.configuration);
  request(s, command::directive{.kind = command::directive_kind::maintenance});
  command::attributes batch;
  for (const auto& item : from.runtime.attributes) {
    batch.items.push_back(item);
    if (batch.items.size() == command::max_attribute_items || &item == &from.runtime.attributes.back())
      request(s, std::exchange(batch, {}));
  }
  for (const auto& directive : from.runtime.directives) request(s, directive);
  for (const auto& ticket : from.runtime.tickets) request(s, ticket);
  for (const auto& node : from.configuration.nodes) report_probes(s, node.name, from.instances);
  return s;
}

std::vector<planned_action> actions_with(cluster::state s, const std::vector<failure_ban>& bans) {
  for (const auto& ban : bans) request(s, directive_for(ban));
  const auto self = first_voter(s);
  const auto paused = supervisor::make_plan(std::move(s), {.with_reasons = false}, self).after;
  const auto plan = supervisor::make_plan(paused, {.with_reasons = false, .after_maintenance = true}, self);
  if (plan.cut) throw step_failure("Troupe's plan has too many steps to be checked");
  std::vector<planned_action> out;
  for (const auto& step : plan.steps) {
    if (step.kind == console::step_kind::fence) out.push_back({"fence", {}, step.node.text});
    if (step.kind == console::step_kind::act)
      out.push_back({std::string(name_of(step.action)), step.resource.text, step.node.text});
  }
  // As in troupe_plan().
  for (const auto& [key, holder] : paused.all<cluster::holder_key>())
    if (!std::holds_alternative<cluster::running>(holder.value.now) &&
        std::ranges::count(out, key.resource.text, &planned_action::resource) == 0)
      out.push_back({"recover", key.resource.text, key.node.text});
  return out;
}

} // namespace forecast_detail

cluster::state formed_state(const config::cluster& c, stamp now) {
  genesis first;
  first.lineage.bytes[0] = std::byte{1};
  first.at = now;
  first.configuration = c;
  auto names = config::voters(c);
  std::ranges::sort(names);
  for (const auto& name : names) first.voters.push_back({name, journal_id{first.voters.size() + 1}});
  if (const auto fault = cluster::why_not(first); !fault.empty())
    throw step_failure("Troupe would refuse the configuration: " + fault);
  return cluster::form(first);
}

takeover_forecast forecast_takeover(const forecast_input& from) {
  using namespace forecast_detail;
  const auto probed = probed_state(from);
  takeover_forecast best{actions_with(probed, {}), {}};
  if (best.actions.empty() || from.bans.empty()) return best;
  const auto without_bans = best;
  best = {actions_with(probed, from.bans), from.bans};
  for (std::size_t i = 0; i < std::min(from.bans.size(), max_ban_trials); ++i) {
    auto fewer = best.bans;
    std::erase(fewer, from.bans[i]);
    if (auto actions = actions_with(probed, fewer); actions.size() <= best.actions.size())
      best = {std::move(actions), std::move(fewer)};
  }
  return best.actions.size() < without_bans.actions.size() ? best : without_bans;
}

} // namespace troupe::cli::takeover

#include "tools/troupe/catalog/advice.hpp"

#include "conf/cluster/defaults.hpp"

namespace troupe::cli::catalog {

namespace {

constexpr duration shortest_interval = std::chrono::milliseconds{100};
constexpr duration longest_time = std::chrono::hours{24}; // that cluster.toml accepts

duration advised_timeout(const config::resource& r, const agents::metadata& agent, config::action action) {
  if (conf::default_timeout(r.agent, action) == duration{}) return {};
  auto found = std::ranges::find(agent.actions, name_of(action), &agents::described_action::name);
  auto advised = found == agent.actions.end() ? duration{} : found->timeout.value_or(duration{});
  return std::clamp(advised, conf::operation_timeout(r.agent), longest_time);
}

// The cheapest monitor for the first of these roles that has one. Deep checks may write data, so they are opt-in.
config::monitor advised_monitor(const agents::metadata& agent, std::initializer_list<std::string_view> roles) {
  config::monitor out{conf::default_monitor_interval, conf::monitor_timeout, {}};
  for (auto role : roles)
    for (const auto& a : agent.actions) {
      if (a.name != "monitor" || a.role != role || a.depth > 0U) continue;
      if (a.interval >= shortest_interval) out.interval = std::min(*a.interval, longest_time);
      out.timeout = std::clamp(a.timeout.value_or(duration{}), out.timeout, longest_time);
      return out;
    }
  return out;
}

} // namespace

void follow_advice(config::resource& r, const agents::metadata& agent) {
  r.start_timeout = advised_timeout(r, agent, config::action::start);
  r.stop_timeout = advised_timeout(r, agent, config::action::stop);
  if (!r.promotable) {
    r.promote_timeout = r.demote_timeout = conf::operation_timeout(r.agent);
    r.monitors = {advised_monitor(agent, {"", "Started", "Unpromoted", "Slave"})};
    return;
  }
  r.promote_timeout = advised_timeout(r, agent, config::action::promote);
  r.demote_timeout = advised_timeout(r, agent, config::action::demote);
  r.monitors = {advised_monitor(agent, {"Unpromoted", "Slave", "Started", ""}),
                advised_monitor(agent, {"Promoted", "Master", ""})};
  r.monitors[0].only_in = config::role::started;
  r.monitors[1].only_in = config::role::promoted;
}

} // namespace troupe::cli::catalog

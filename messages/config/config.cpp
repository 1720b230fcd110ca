#include "messages/config/config.hpp"

#include "messages/config/sites.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::config {

TROUPE_DEFINE_SPECIAL_MEMBERS(cluster);

bool can_be_proved_dead(const cluster& c, const node_name& n) {
  return c.fencing == fencing_policy::devices && std::ranges::any_of(c.devices, [&](const fence_device& d) {
           return switches_power_of(d, n);
         });
}

bool is_witness(const cluster& c, const node_name& n) {
  return std::ranges::any_of(c.nodes, [&](const node& each) { return each.witness && each.name == n; });
}

// The first one by name, where it makes their number odd.
static void add_witness(const cluster& c, std::vector<node_name>& voters) {
  if (voters.empty() || voters.size() % 2 != 0 || voters.size() >= max_voters) return;
  const node* first = nullptr;
  for (const auto& n : c.nodes)
    if (n.witness && (first == nullptr || n.name < first->name)) first = &n;
  if (first != nullptr) voters.insert(std::ranges::upper_bound(voters, first->name), first->name);
}

std::vector<node_name> voters(const cluster& c) {
  std::vector<node_name> named, willing;
  for (const auto& n : c.nodes) {
    if (n.witness || n.light) continue;
    if (n.voter == true) named.push_back(n.name);
    if (n.voter != false) willing.push_back(n.name);
  }
  bool chosen = named.empty();
  if (chosen && !willing.empty() && has_several_sites(c)) return voters_across_sites(c);
  auto& all = chosen ? willing : named;
  std::sort(all.begin(), all.end());
  if (chosen) all.resize(std::min(all.size(), max_voters));
  add_witness(c, all);
  if (chosen && !all.empty() && all.size() % 2 == 0) all.pop_back();
  return all;
}

std::vector<node_name> electors(const cluster& c) {
  auto named = voters(c);
  bool free = std::ranges::none_of(c.nodes, [](const node& n) { return n.voter.has_value() || n.witness; });
  if (std::ranges::count(c.nodes, false, &node::light) != 2 || !free) return named;
  std::vector<node_name> both;
  for (const auto& n : c.nodes) {
    if (n.light) continue;
    if (!can_be_proved_dead(c, n.name)) return named;
    both.push_back(n.name);
  }
  std::ranges::sort(both);
  return both;
}

std::string_view name_of(action a) {
  switch (a) {
  case action::start: return "start";
  case action::stop: return "stop";
  case action::promote: return "promote";
  case action::demote: return "demote";
  }
  return "unknown action";
}

std::string_view name_of(role r) {
  switch (r) {
  case role::stopped: return "stopped";
  case role::started: return "started";
  case role::promoted: return "promoted";
  case role::unpromoted: return "unpromoted";
  }
  return "unknown role";
}

bool uses_unit_limit(const resource& r, action a) {
  if (r.agent.standard != "systemd") return false;
  return (a == action::start && r.start_timeout == duration{}) || (a == action::stop && r.stop_timeout == duration{});
}

duration timeout_of(const resource& r, action a) {
  if (uses_unit_limit(r, a)) return longest_unit_timeout;
  switch (a) {
  case action::start: return r.start_timeout;
  case action::stop: return r.stop_timeout;
  case action::promote: return r.promote_timeout;
  case action::demote: return r.demote_timeout;
  }
  return {};
}

std::string_view name_of(consequence c) {
  switch (c) {
  case consequence::usual: return "usual";
  case consequence::ignore: return "ignore";
  case consequence::block: return "block";
  case consequence::stop: return "stop";
  case consequence::standby: return "standby";
  case consequence::fence: return "fence";
  case consequence::demote: return "demote";
  }
  return "unknown consequence";
}

std::string_view name_of(twice_policy p) {
  switch (p) {
  case twice_policy::keep: return "keep";
  case twice_policy::restart: return "restart";
  case twice_policy::stop: return "stop";
  case twice_policy::block: return "block";
  }
  return "unknown";
}

std::string_view name_of(placement_policy p) {
  switch (p) {
  case placement_policy::spread: return "spread";
  case placement_policy::balanced: return "balanced";
  case placement_policy::packed: return "packed";
  }
  return "unknown";
}

std::string_view name_of(order_kind k) {
  switch (k) {
  case order_kind::mandatory: return "mandatory";
  case order_kind::optional: return "optional";
  case order_kind::serial: return "serial";
  }
  return "unknown";
}

std::string_view name_of(ticket_loss l) {
  switch (l) {
  case ticket_loss::stop: return "stop";
  case ticket_loss::freeze: return "freeze";
  case ticket_loss::fence: return "fence";
  }
  return "unknown";
}

std::string_view name_of(alert_severity s) {
  switch (s) {
  case alert_severity::info: return "info";
  case alert_severity::warning: return "warning";
  case alert_severity::critical: return "critical";
  }
  return "unknown";
}

std::string_view name_of(alert_format f) {
  switch (f) {
  case alert_format::json: return "json";
  case alert_format::slack: return "slack";
  }
  return "unknown";
}

bool is_same_service(const resource& a, const resource& b) {
  auto among = [](const resource& r) { return r.numbered ? r.numbered->max : 0; }; // its share follows from it
  return a.agent == b.agent && a.params == b.params && among(a) == among(b);
}

consequence on_fail(const resource& r, action a) {
  auto said = r.on_fail.find(a);
  return said == r.on_fail.end() ? consequence::usual : said->second;
}

std::string_view name_of(right r) {
  switch (r) {
  case right::standby: return "standby";
  case right::maintenance: return "maintenance";
  case right::move: return "move";
  case right::start: return "start";
  case right::cleanup: return "cleanup";
  case right::fence: return "fence";
  case right::attributes: return "attributes";
  case right::values: return "values";
  }
  return "unknown";
}

std::string_view name_of(alert_event e) {
  switch (e) {
  case alert_event::node: return "node";
  case alert_event::fencing: return "fencing";
  case alert_event::resource: return "resource";
  case alert_event::attribute: return "attribute";
  }
  return "unknown";
}

} // namespace troupe::config

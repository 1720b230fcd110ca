#include "tools/troupe/incidents.hpp"

#include "messages/events/text.hpp"
#include "tools/troupe/history_pages.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace troupe::cli {

namespace incident_search {

constexpr unsigned max_answer_wait = 2; // seconds

// Empty: it is no incident.
std::string kind_of(const console::event_data& d) {
  using console::event_kind, console::event_result;
  if (d.kind == event_kind::fenced) return "node-fenced";
  if (d.kind != event_kind::action_result || d.result == event_result::ok || d.result == event_result::cancelled)
    return {};
  return std::string(d.action == console::event_action::none ? "action" : value_name(d.action)) + "-failed";
}

} // namespace incident_search

std::optional<log_index> end_of_history(talk_options o) {
  o.wait = std::min(o.wait, incident_search::max_answer_wait);
  const auto newest = read_history(o, {.last = 1});
  if (!newest) return std::nullopt;
  return newest->events.empty() ? log_index{} : newest->events.back().index;
}

std::vector<incident> incidents_after(talk_options o, log_index entry) {
  o.wait = std::min(o.wait, incident_search::max_answer_wait);
  const auto newer = read_history(o, {.after = entry});
  if (!newer) return {};
  std::vector<incident> out;
  std::set<std::tuple<std::string, node_name, resource_name>> seen;
  const auto consider = [&](const console::event_data& d) {
    auto kind = incident_search::kind_of(d);
    if (!kind.empty() && seen.emplace(kind, d.node, d.resource).second)
      out.push_back({std::move(kind), d.node, d.resource, console::text_of(d)});
  };
  for (const auto& e : newer->events) {
    if (e.refused != refusal::none) continue;
    consider(e.data);
    std::ranges::for_each(e.parts, consider);
  }
  return out;
}

nlohmann::ordered_json incidents_json(const std::vector<incident>& incidents) {
  using json = nlohmann::ordered_json;
  auto out = json::array();
  for (const auto& each : incidents)
    out.push_back({{"kind", each.kind},
                   {"node", each.node.text},
                   {"resource", each.resource.empty() ? json() : json(each.resource.text)},
                   {"text", each.text}});
  return out;
}

} // namespace troupe::cli

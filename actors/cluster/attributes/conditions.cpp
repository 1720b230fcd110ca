#include "actors/cluster/attributes/conditions.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/ticket.hpp"

namespace troupe::cluster {

// Of the cluster, whatever the node. A ticket in standby counts as none.
bool is_granted(const state& s, const std::string& name) {
  auto* found = s.find(ticket_key{name});
  return found && found->value.state == command::ticket_state::granted;
}

std::map<std::pair<std::string, bool>, std::string> missed_tickets(const state& s) {
  std::map<std::pair<std::string, bool>, std::string> out;
  for (auto& t : s.config().value.tickets)
    if (!is_granted(s, t.name)) out.emplace(std::pair{t.what, t.promoted}, t.name);
  return out;
}

const std::string* known_of(const state& s, const node_name& node, const std::string& attribute) {
  if (attribute == config::node_itself || attribute == "#uname") return &node.text;
  if (attribute == "#kind") {
    auto* n = config::find_node(s.config().value, node);
    return n ? &config::kind_name(*n) : &config::kind_name({});
  }
  if (attribute.starts_with(config::ticket_prefix)) {
    static const std::string granted{name_of(command::ticket_state::granted)};
    return is_granted(s, config::attribute_meant(attribute).substr(config::ticket_prefix.size())) ? &granted : nullptr;
  }
  for (auto lasts : {command::lifetime::reboot, command::lifetime::forever})
    if (auto* said = attribute_of(s, node, lasts, attribute)) return said;
  return nullptr;
}

bool holds_on(const state& s, const config::condition& c, const node_name& node) {
  auto attribute = [&](const std::string& name) { return known_of(s, node, name); };
  return config::holds(c, {attribute, date_of(s, s.now())});
}

std::string missing_ticket(const state& s, const resource_name& resource) {
  auto missed = missed_tickets(s);
  for (const auto& subject : {resource.text, group_of(s, resource)})
    if (auto found = missed.find({subject, false}); found != missed.end()) return found->second;
  return {};
}

std::set<std::string> spoken_of(const std::vector<config::location>& locations) {
  std::set<std::string> out;
  for (auto& l : locations) {
    if (!l.score_of.empty()) out.insert(l.score_of);
    if (l.where.empty()) continue;
    if (auto read = config::read_condition(l.where))
      for (auto& name : config::attributes_in(*read)) out.insert(config::attribute_meant(name));
  }
  return out;
}

std::optional<stamp> locations_change_at(const state& s) {
  auto date = date_of(s, s.now());
  std::optional<stamp> first;
  for (auto& l : s.config().value.locations) {
    if (!config::may_hang_on_time(l.where)) continue;
    auto read = config::read_condition(l.where);
    if (auto at = read ? config::changes_after(*read, date) : std::nullopt; at && (!first || *at < *first)) first = at;
  }
  if (first) *first -= date - s.now();
  return first;
}

} // namespace troupe::cluster

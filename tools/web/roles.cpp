#include "tools/web/roles.hpp"

#include "messages/console/status_rows.hpp"

#include <algorithm>

namespace troupe::web {

namespace roles_detail {

// An election among enough voters counts as quorum. Otherwise the loss of the leader would take every service out of
// its load balancer.
bool is_current(const console::node_status& s) {
  if (!s.cluster || !s.session || !s.cluster->halted.empty()) return false;
  const auto quorum = console::quorum_of(s).state;
  if (quorum != console::quorum_state::yes && quorum != console::quorum_state::electing) return false;
  const auto self = std::ranges::find(s.cluster->members, s.node, &console::member_line::node);
  return self != s.cluster->members.end() && self->here == console::presence::joined && self->session == *s.session;
}

struct group_tally {
  bool all_running = true, any_promotable = false, all_promoted = true;
};

} // namespace roles_detail

std::optional<role_question> role_question_in(std::string_view path) {
  constexpr std::string_view prefix = "/v1/resources/";
  if (!path.starts_with(prefix)) return std::nullopt;
  path.remove_prefix(prefix.size());
  const auto slash = path.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const auto role = path.substr(slash + 1);
  if (role != "running" && role != "promoted") return std::nullopt;
  return role_question{std::string(path.substr(0, slash)), role == "promoted"};
}

// HAProxy sends OPTIONS unless it is told otherwise.
bool is_role_method(std::string_view method) {
  return method == "GET" || method == "HEAD" || method == "OPTIONS";
}

role_table::role_table(const console::node_status& s) {
  if (!s.cluster) return;
  const auto& c = *s.cluster;
  const bool is_current = roles_detail::is_current(s);
  const bool is_complete = c.left_out == 0 || c.services.size() < console::max_rows;
  has_all_names_ = is_current && is_complete;

  std::map<resource_name, entry> ready;
  for (const auto& h : c.holders)
    if (h.node == s.node && serves(h) && (is_current || h.observed))
      ready[h.resource] = {true, h.role == config::role::promoted};

  for (const auto& set : c.sync_sets)
    for (const auto& copy : set.copies)
      if (copy.node == s.node && set.primary != s.node && !(copy.activity.empty() && copy.obstacle.empty()))
        ready.erase(set.resource);

  std::map<std::string, roles_detail::group_tally> groups;
  for (const auto& service : c.services) {
    const auto& name = service.resource.text;
    const auto own = entries_[name] = ready[service.resource];
    if (const auto colon = name.find(':'); colon != std::string::npos) { // an instance of a numbered clone
      entries_[name.substr(0, colon)].running |= own.running;
    } else if (!service.group.empty()) {
      auto& tally = groups[service.group];
      tally.all_running &= own.running;
      tally.any_promotable |= service.promotable;
      tally.all_promoted &= own.promoted || !service.promotable;
    }
  }
  if (!is_complete) return; // a member may be missing from the list
  for (const auto& [name, tally] : groups)
    entries_[name] = {tally.all_running, tally.all_running && tally.any_promotable && tally.all_promoted};
}

int role_table::http_status(const role_question& q) const {
  const auto found = entries_.find(q.name);
  if (found == entries_.end()) return has_all_names_ ? 404 : 503;
  return (q.promoted ? found->second.promoted : found->second.running) ? 200 : 503;
}

} // namespace troupe::web

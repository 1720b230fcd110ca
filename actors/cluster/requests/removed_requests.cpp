#include "actors/cluster/requests/removed_requests.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/predecessors.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster {

namespace removed_request_detail {

std::set<std::string> subjects_of(const config::cluster& c) {
  std::set<std::string> names;
  for (const auto& r : c.resources) names.insert(r.name.text);
  for (const auto& g : c.groups) names.insert(g.name.text);
  return names;
}

bool is_stop(const command::directive& d) {
  return d.kind == command::directive_kind::target_role && d.role == config::role::stopped;
}

bool prevents_start(const command::directive& d) {
  return d.kind == command::directive_kind::maintenance || d.kind == command::directive_kind::ban || is_stop(d);
}

using version_iterator = table<kept_version_key>::const_iterator;

// The request that stops a group of this version now, or that stopped it when it was removed.
std::optional<command::directive> stop_of_group(const state& s, version_iterator at, const std::string& group) {
  for (; at != s.all<kept_version_key>().end() && at->second.value.what; ++at) {
    if (std::ranges::count(at->second.value.what->groups, config::group_name{group}, &config::group::name) == 0)
      return std::nullopt;
    for (const auto& d : at->second.value.removed_requests)
      if (d.subject == group && is_stop(d)) return d;
  }
  const directive_key key{command::directive_kind::target_role, group};
  const auto* found = s.find(key);
  auto request = found != nullptr ? lasting_request(key, found->value) : std::nullopt;
  return request && is_stop(*request) ? request : std::nullopt;
}

// For each of these resources, the stop request of the group in which it was last.
std::vector<command::directive> stops_of_last_groups(const state& s, version_iterator at,
                                                     std::set<resource_name> resources) {
  std::map<resource_name, std::optional<command::directive>> last;
  for (; at != s.all<kept_version_key>().end() && at->second.value.what && !resources.empty(); ++at) {
    const auto subjects = subjects_of(*at->second.value.what);
    std::erase_if(resources, [&](const resource_name& r) { return !subjects.contains(r.text); });
    const config::model names(*at->second.value.what);
    std::map<std::string, std::optional<command::directive>> stops{{"", std::nullopt}};
    for (const auto& r : resources) {
      const auto& group = names.group_of(r);
      if (!stops.contains(group)) stops[group] = stop_of_group(s, at, group);
      last[r] = stops[group];
    }
  }
  std::vector<command::directive> out;
  for (const auto& [r, stop] : last)
    if (stop && !(stop->expires && *stop->expires <= s.now())) out.emplace_back(*stop).subject = r.text;
  return out;
}

// A resource that is still configured, perhaps under another name, keeps its present state (rules/lasting_stops.hpp),
// so an old stop must not reach it. A removed one comes back stopped, also if only its group was stopped.
void adjust_stops(const state& s, version_iterator at, std::vector<command::directive>& requests) {
  const auto& wanted = *at->second.value.what;
  std::set<std::string> continuing, stopped;
  const config::model names(wanted);
  for (const auto& [r, earlier] : predecessors(s.config().value, wanted))
    continuing.insert({r.text, names.group_of(r)});
  std::erase_if(requests, [&](const auto& d) { return is_stop(d) && continuing.contains(d.subject); });

  for (const auto& d : requests)
    if (is_stop(d)) stopped.insert(d.subject);
  for (const auto& [key, found] : s.all<directive_key>())
    if (const auto d = lasting_request(key, found.value); d && is_stop(*d)) stopped.insert(d->subject);
  std::set<resource_name> starting;
  for (const auto& r : wanted.resources)
    if (!continuing.contains(r.name.text) && !stopped.contains(r.name.text) &&
        !stopped.contains(names.group_of(r.name)))
      starting.insert(r.name);
  const auto inherited = stops_of_last_groups(s, at, std::move(starting));
  requests.insert(requests.begin(), inherited.begin(), inherited.end());
}

} // namespace removed_request_detail

std::vector<command::directive> requests_for_rollback(const state& s, log_index version) {
  using removed_request_detail::subjects_of;
  const auto& versions = s.all<kept_version_key>();
  auto at = versions.find({version});
  if (at == versions.end() || !at->second.value.what) return {};
  const auto& wanted = *at->second.value.what;
  auto returning = subjects_of(wanted);
  for (const auto& name : subjects_of(s.config().value)) returning.erase(name);

  std::vector<command::directive> out;
  const auto first = at;
  for (; at != versions.end() && at->second.value.what && !returning.empty(); ++at) {
    // After its first removal, a name belongs to another resource.
    const auto subjects = subjects_of(*at->second.value.what);
    std::erase_if(returning, [&](const std::string& name) { return !subjects.contains(name); });
    for (auto d : at->second.value.removed_requests) {
      if (!returning.contains(d.subject) || (d.expires && *d.expires <= s.now())) continue;
      if (!d.node.empty() && config::find_node(wanted, d.node) == nullptr) continue;
      if (out.size() < command::max_restored_items) out.push_back(std::move(d));
    }
  }
  removed_request_detail::adjust_stops(s, first, out);
  if (out.size() > command::max_restored_items) out.resize(command::max_restored_items);
  for (auto& d : out)
    if (d.expires) d.expires = date_of(s, *d.expires);
  return out;
}

// The keys are sorted by kind, so the limit drops bans before stops.
void rules::keep_for_rollback(transaction& t, const std::vector<directive_key>& about_to_be_erased) {
  using removed_request_detail::subjects_of;
  if (about_to_be_erased.empty()) return;
  const auto configured = subjects_of(t.now().config().value);
  std::vector<command::directive> pending;
  for (const auto& key : about_to_be_erased)
    if (auto d = lasting_request(key, t.now().find(key)->value))
      if (removed_request_detail::prevents_start(*d) && !configured.contains(d->subject)) pending.push_back(*d);

  const auto& versions = t.now().all<kept_version_key>();
  for (auto at = versions.rbegin(); at != versions.rend() && !pending.empty(); ++at) {
    if (!at->second.value.what) continue;
    const auto subjects = subjects_of(*at->second.value.what);
    t.update(at->first, [&](kept_version& v) {
      for (const auto& d : pending)
        if (subjects.contains(d.subject) && v.removed_requests.size() < command::max_restored_items)
          v.removed_requests.push_back(d);
    });
    std::erase_if(pending, [&](const command::directive& d) { return subjects.contains(d.subject); });
  }
}

} // namespace troupe::cluster

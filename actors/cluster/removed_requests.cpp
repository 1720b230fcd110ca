#include "actors/cluster/removed_requests.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/directive_claims.hpp"
#include "messages/config/node_kinds.hpp"

#include <set>

namespace troupe::cluster {

namespace removed_request_detail {

std::set<std::string> subjects_of(const config::cluster& c) {
  std::set<std::string> names;
  for (const auto& r : c.resources) names.insert(r.name.text);
  for (const auto& g : c.groups) names.insert(g.name.text);
  return names;
}

bool prevents_start(const command::directive& d) {
  using enum command::directive_kind;
  return d.kind == maintenance || d.kind == ban || (d.kind == target_role && d.role == config::role::stopped);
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
  for (; at != versions.end() && at->second.value.what && !returning.empty(); ++at) {
    // After its first removal, a name belongs to another resource.
    const auto subjects = subjects_of(*at->second.value.what);
    std::erase_if(returning, [&](const std::string& name) { return !subjects.contains(name); });
    for (auto d : at->second.value.removed_requests) {
      if (!returning.contains(d.subject) || (d.expires && *d.expires <= s.now())) continue;
      if (!d.node.empty() && config::find_node(wanted, d.node) == nullptr) continue;
      if (d.expires) d.expires = date_of(s, *d.expires);
      if (out.size() < command::max_restored_items) out.push_back(std::move(d));
    }
  }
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

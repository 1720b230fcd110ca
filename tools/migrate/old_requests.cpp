#include "tools/migrate/old_requests.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/rules_directives.hpp"
#include "messages/config/sites.hpp"
#include "tools/migrate/conversions.hpp"

#include <algorithm>

namespace troupe::migrate {

using cluster::directive_key;
using command::directive_kind;

// Below claims_level, the client froze the resources of a ticket, and drained a node, with requests of its own.
static bool changed_no_request(const command::body& what) {
  return std::holds_alternative<command::ticket_set>(what) || std::holds_alternative<command::node_removal>(what);
}

old_requests::old_requests(const cluster::state& before, const command::command& entry)
  : entry_(entry)
  , level_(before.constitution().level) {
  if (level_ >= newest_request_level) return;
  if (!std::holds_alternative<command::directive>(entry.what) &&
      !std::holds_alternative<command::config_set>(entry.what) && !changed_no_request(entry.what))
    return;
  directives_ = before.all<directive_key>();
  tickets_ = before.all<cluster::ticket_key>();
  for (const auto& [key, member] : before.all<cluster::member_key>()) nodes_.insert(key.node);
}

std::vector<cluster::record_key> old_requests::restore(cluster::state& after) const {
  if (level_ >= newest_request_level) return {};
  cluster::transaction t(after, after.index(), after.now(), {entry_.from.why, {}});
  if (const auto* request = std::get_if<command::directive>(&entry_.what)) after_request(t, *request);
  if (const auto* change = std::get_if<command::config_set>(&entry_.what)) after_change(t, *change);
  if (changed_no_request(entry_.what) && level_ < claims_level) restore_all(t);
  return t.commit();
}

void old_requests::after_request(cluster::transaction& t, const command::directive& request) const {
  if (!request.lifted && (request.kind == directive_kind::target_role || request.kind == directive_kind::move)) {
    for (const auto& [key, had] : directives_)
      if (key.kind == request.kind && key.subject != request.subject && had.value.origin == command::directive_origin{})
        cluster::rules::put_claim(t, key, {}, had.value);
    cluster::rules::apply_directive(t, entry_.from, request);
  }
  if (level_ >= claims_level) return;

  // A request had a single origin: the newest replaced the others, and a lift ended it. A shutdown left a standby
  // alone.
  if (request.kind == directive_kind::shutdown)
    for (const auto& [key, had] : directives_)
      if (key.kind == directive_kind::standby) t.put(key, had.value);
  if (request.kind == directive_kind::rolling) return;
  std::vector<directive_key> named{{request.kind, request.subject, request.node}};
  if (request.kind == directive_kind::standby)
    for (const auto& node : config::nodes_in(t.now().config().value, request.subject))
      named.push_back({request.kind, node.text});
  const auto owner = entry_.from.by.user.value_or(entry_.from.by.node.text);
  for (const auto& key : named)
    cluster::rules::drop_claims_if(t, key, [&](const auto& claim) { return request.lifted || claim.owner != owner; });
}

void old_requests::restore_all(cluster::transaction& t) const {
  for (const auto& [key, has] : std::map(t.now().all<directive_key>()))
    if (!directives_.contains(key)) t.erase(key);
  for (const auto& [key, had] : directives_) t.put(key, had.value);
}

void old_requests::after_change(cluster::transaction& t, const command::config_set& change) const {
  const auto& s = t.now();
  const auto is_left_alone = [&](const directive_key& key) {
    const auto names_it = [&](const auto& d) { return d.kind == key.kind && d.subject == key.subject; };
    if (std::ranges::any_of(change.restored.directives, names_it)) return false;
    return key.kind == directive_kind::target_role ||
           (level_ < claims_level && key.kind == directive_kind::maintenance);
  };
  for (const auto& [key, has] : std::map(s.all<directive_key>())) {
    if (has.version != t.at() || !is_left_alone(key)) continue;
    if (const auto had = directives_.find(key); had == directives_.end())
      t.erase(key);
    else if (had->second.value.origin.kind != command::origin_kind::shutdown_lock)
      t.put(key, had->second.value);
  }
  if (level_ >= claims_level) return;

  // Requests and grants outlived their resource, and applied again if it was added again. remove_leftovers() ends that.
  for (const auto& [key, had] : directives_) {
    const bool is_of_resource = key.kind == directive_kind::target_role || key.kind == directive_kind::move ||
                                key.kind == directive_kind::ban || key.kind == directive_kind::maintenance;
    const bool is_lifted = std::ranges::any_of(
        change.restored.directives, [&](const auto& d) { return d.kind == key.kind && d.subject == key.subject; });
    const bool has_node = key.node.empty() || cluster::member_of(s, key.node) != nullptr;
    if (is_of_resource && !is_lifted && has_node && s.find(key) == nullptr &&
        had.value.origin.kind != command::origin_kind::shutdown_lock && !nodes_.contains(node_name{key.subject}))
      t.put(key, had.value);
  }
  for (const auto& [key, had] : tickets_)
    if (s.find(key) == nullptr) t.put(key, had.value);
}

} // namespace troupe::migrate

// A record that was removed since the preview is no conflict: the result is as if it had been removed just before or
// just after the restore.
#include "actors/cluster/rules/restore_conflicts.hpp"

#include "messages/config/sites.hpp"

#include <set>

namespace troupe::cluster {

namespace restore_basis {

using command::directive_kind;

// Empty for the kinds that a restore never writes.
std::string_view request_name(directive_kind kind) {
  switch (kind) {
  case directive_kind::standby: return "standby";
  case directive_kind::maintenance: return "maintenance";
  case directive_kind::target_role: return "start or stop request";
  case directive_kind::move: return "move request";
  case directive_kind::ban: return "ban";
  default: return {};
  }
}

std::map<std::string, std::string> groups_by_member(const config::cluster& c) {
  std::map<std::string, std::string> out;
  for (const auto& r : c.resources) out[r.name.text];
  for (const auto& g : c.groups)
    for (const auto& member : g.members) out[member.text] = g.name.text;
  return out;
}

// Removed resources, and groups that lose a member.
std::set<std::string> dissolved(const std::map<std::string, std::string>& group_of, const config::cluster& next) {
  const auto next_group_of = groups_by_member(next);
  std::set<std::string> out;
  for (const auto& [resource, group] : group_of) {
    const auto kept = next_group_of.find(resource);
    if (kept == next_group_of.end()) out.insert(resource);
    if (!group.empty() && (kept == next_group_of.end() || kept->second != group)) out.insert(group);
  }
  return out;
}

void add_directives(std::vector<std::string>& out, const state& s, const command::config_set& c) {
  const auto group_of = groups_by_member(s.config().value);
  const auto subjects = dissolved(group_of, c.configuration);
  std::set<directive_key> written;
  for (const auto& d : c.restored.directives) {
    written.insert({d.kind, d.subject, d.node});
    if (d.kind == directive_kind::standby)
      for (const auto& node : config::nodes_in(s.config().value, d.subject)) written.insert({d.kind, node.text});
    // The directive of a member overrides that of its group.
    if (const auto in = group_of.find(d.subject); in != group_of.end() && !in->second.empty())
      written.insert({d.kind, in->second, d.node});
  }
  for (const auto& [key, found] : s.all<directive_key>()) {
    if (found.version <= c.restored.as_of || request_name(key.kind).empty()) continue;
    if (written.contains(key) || subjects.contains(key.subject))
      out.push_back((key.subject.empty() ? "cluster" : key.subject) + ": " + std::string(request_name(key.kind)));
  }
}

} // namespace restore_basis

std::vector<std::string> restore_conflicts(const state& s, const command::config_set& c) {
  std::vector<std::string> out;
  if (c.restored.as_of == log_index{}) return out;
  restore_basis::add_directives(out, s, c);
  for (const auto& item : c.restored.attributes) {
    const auto* found = s.find(attribute_key{item.node, item.lasts, item.name});
    if (found != nullptr && found->version > c.restored.as_of && found->value.value != item.value)
      out.push_back((item.node.empty() ? "cluster" : item.node.text) + ": attribute " + item.name);
  }
  return out;
}

} // namespace troupe::cluster

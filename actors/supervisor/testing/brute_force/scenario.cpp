#include "actors/supervisor/testing/brute_force/scenario.hpp"

#include "conf/cluster/cluster_writer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace troupe::supervisor::brute_force {

node_set all_nodes(const config::cluster& c) {
  return only(c.nodes.size()) - 1;
}

const config::group* group_named(const config::cluster& c, const std::string& name) {
  for (const auto& g : c.groups)
    if (g.name.text == name) return &g;
  return nullptr;
}

const config::group* group_of(const config::cluster& c, std::size_t resource) {
  for (const auto& g : c.groups)
    if (std::ranges::count(g.members, c.resources[resource].name) > 0) return &g;
  return nullptr;
}

std::vector<std::size_t> members_of(const config::cluster& c, const std::string& name) {
  const auto* group = group_named(c, name);
  std::vector<std::size_t> positions;
  const resource_name single{name};
  for (const auto& member : group ? std::span(group->members) : std::span(&single, 1))
    for (std::size_t r = 0; r < c.resources.size(); ++r)
      if (c.resources[r].name == member) positions.push_back(r);
  return positions;
}

std::optional<config::clone_options> clone_of(const config::cluster& c, std::size_t resource) {
  if (const auto* group = group_of(c, resource)) return group->clone;
  const auto& r = c.resources[resource];
  return r.promotable ? r.clone.value_or(config::clone_options{}) : r.clone;
}

bool is_promotable(const config::cluster& c, const std::string& name) {
  return std::ranges::any_of(members_of(c, name), [&](std::size_t r) { return c.resources[r].promotable.has_value(); });
}

std::string_view name_of(event_kind kind) {
  static constexpr std::string_view names[event_kinds] = {"standby",
                                                          "node loss",
                                                          "node maintenance",
                                                          "stop",
                                                          "maintenance",
                                                          "ban",
                                                          "move",
                                                          "revoked ticket",
                                                          "negative promotion score",
                                                          "monitor failure",
                                                          "failing start"};
  return names[static_cast<std::size_t>(kind)];
}

static std::string nodes_text(const config::cluster& c, instances where) {
  std::vector<std::string> names;
  for (std::size_t n = 0; n < c.nodes.size(); ++n)
    if (where.active & only(n)) names.push_back(c.nodes[n].name.text + (where.promoted & only(n) ? "*" : ""));
  return names.empty() ? "-" : fmt::format("{}", fmt::join(names, ","));
}

std::string text_of(const config::cluster& c, const event& e) {
  return fmt::format("{}{}{}{}{}", e.ends ? "end of " : "", name_of(e.kind), e.subject.empty() ? "" : " " + e.subject,
                     e.nodes == 0 ? "" : " " + nodes_text(c, {e.nodes}),
                     e.ends || e.reported == score{} ? "" : fmt::format(" ({})", e.reported.value()));
}

std::string text_of(const config::cluster& c, const layout& l) {
  std::vector<std::string> parts;
  for (std::size_t r = 0; r < l.size(); ++r) parts.push_back(c.resources[r].name.text + "=" + nodes_text(c, l[r]));
  return fmt::format("{}", fmt::join(parts, " "));
}

std::string text_of(const config::cluster& c) {
  auto sections = conf::sections_of(c);
  for (auto& section : sections)
    std::erase_if(section.content, [](const auto& entry) { return entry.key == "key" || entry.key == "addresses"; });
  return conf::toml_text(sections);
}

} // namespace troupe::supervisor::brute_force

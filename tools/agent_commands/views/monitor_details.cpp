#include "messages/config/node_kinds.hpp"
#include "messages/types/printable.hpp"
#include "tools/agent_commands/views/attributes.hpp"
#include "tools/agent_commands/views/cib.hpp"
#include "tools/agent_commands/views/fence_history.hpp"
#include "tools/agent_commands/views/monitor.hpp"

#include <fmt/format.h>

#include <array>

namespace troupe::agent_commands {

static bool passes_filters(const monitor_context& m, const node_name& node, const std::string& resource) {
  if (!m.only_node.empty() && node != m.only_node) return false;
  return m.how.resource.empty() || resource.empty() || !select_resource(m.selected, resource).empty();
}

static std::string attributes_section(const monitor_context& m) {
  std::string items;
  for (const auto& n : m.nodes) {
    auto all = all_attributes(m.s, n.node, command::lifetime::reboot);
    all.merge(all_attributes(m.s, n.node, command::lifetime::forever));
    std::erase_if(all, [&](auto& a) {
      return a.first.starts_with('#') || (is_derived_attribute(n.node, a.first) && a.first != "maintenance");
    });
    if (all.empty() || n.here != console::presence::joined) continue;
    auto e = add_element(ensure_child(m.xml, "node_attributes"), "node", {{"name", n.node.text}});
    items += list_item(1, "Node: " + n.node.text + ":");
    for (const auto& [name, value] : all) {
      add_element(e, "attribute", {{"name", name}, {"value", value}});
      items += list_item(2, fmt::format("{:<32}\t: {:<10}", printable(name), printable(value)));
    }
  }
  return section_text("Node Attributes", items);
}

static std::string failcounts_section(const monitor_context& m) {
  std::string text = "\nMigration Summary:\n";
  auto history = add_element(m.xml, "node_history");
  for (const auto& n : m.nodes) {
    std::map<std::string, const console::failure_line*> resources;
    for (const auto& h : m.s.cluster().holders)
      if (h.node == n.node && m.shows("operations")) resources[h.resource.text] = nullptr;
    for (const auto& f : m.s.cluster().failures)
      if (f.node == n.node) resources[f.resource.text] = &f;
    std::erase_if(resources, [&](auto& r) { return !passes_filters(m, n.node, r.first); });
    if (resources.empty()) continue;
    auto node = add_element(history, "node", {{"name", n.node.text}});
    text += list_item(1, "Node: " + n.node.text + ":");
    for (const auto& [name, f] : resources) {
      const auto* r = find_resource(m.s.configuration(), name);
      auto threshold = r != nullptr && r->failure_threshold > 0 ? std::to_string(r->failure_threshold)
                                                                : std::to_string(score::limit);
      auto e = add_element(node, "resource_history",
                           {{"id", name}, {"orphan", bool_text(r == nullptr)}, {"migration-threshold", threshold}});
      if (f == nullptr) continue;
      set_attributes(e, {{"fail-count", std::to_string(f->count)}, {"last-failure", date_text(f->last)}});
      text += list_item(2, fmt::format("{}: migration-threshold={} fail-count={} last-failure='{}'", name, threshold,
                                       f->count, date_text(f->last)));
    }
  }
  return text;
}

static std::string ocf_result_text(std::int32_t code) {
  constexpr std::array names{"ok",
                             "error",
                             "invalid parameter",
                             "unimplemented feature",
                             "insufficient privileges",
                             "not installed",
                             "not configured",
                             "not running",
                             "promoted",
                             "promoted (failed)"};
  return code >= 0 && code < std::ssize(names) ? names[static_cast<std::size_t>(code)] : "error";
}

// "1m30s-interval ", or nothing for an operation that does not recur.
static std::string interval_prefix(std::int64_t ms) {
  std::string out;
  for (auto [length, unit] : {std::pair{86'400'000, "d"}, {3'600'000, "h"}, {60'000, "m"}, {1000, "s"}, {1, "ms"}}) {
    if (ms >= length) out += std::to_string(ms / length) + unit;
    ms %= length;
  }
  return out.empty() ? out : out + "-interval ";
}

static std::string failures_section(const monitor_context& m) {
  std::string items;
  for (const auto& f : m.s.cluster().failures) {
    if (!passes_filters(m, f.node, f.resource.text)) continue;
    auto op = operation_of(m.s.configuration(), f);
    add_element(ensure_child(m.xml, "failures"), "failure",
                {{"op_key", fmt::format("{}_{}_{}", f.resource.text, op.task, op.interval_ms)},
                 {"node", f.node.text},
                 {"exitstatus", ocf_result_text(f.exit_code)},
                 {"exitreason", f.note},
                 {"exitcode", std::to_string(f.exit_code)},
                 {"call", "0"},
                 {"status", "complete"},
                 {"last-rc-change", iso_date_text(f.last)},
                 {"queued", "0"},
                 {"exec", "0"},
                 {"interval", op.interval_ms},
                 {"task", op.task}});
    items += list_item(1, fmt::format("{} {}{} on {} returned '{}'{} at {}", f.resource.text,
                                      interval_prefix(std::stoll(op.interval_ms)), op.task, f.node.text,
                                      ocf_result_text(f.exit_code),
                                      f.note.empty() ? "" : " (" + printable(f.note) + ")", date_text(f.last)));
  }
  return section_text("Failed Resource Actions", items);
}

static std::string fencing_sections(const monitor_context& m) {
  bool history = m.shows("fencing-succeeded");
  std::string failed, others;
  std::set<std::pair<node_name, fence_state>> listed;
  for (const auto& e : history ? fence_history(m.s) : unresolved_fencing(m.s)) {
    if (!passes_filters(m, e.target, {})) continue;
    if (e.state == fence_state::failed ? !m.shows("fencing-failed") : !history && !m.shows("fencing-pending")) continue;
    if (!listed.emplace(e.target, e.state).second && !history) continue;
    add_fence_event(ensure_child(m.xml, "fence_history"), e);
    (e.state == fence_state::failed ? failed : others) += list_item(1, fence_event_text(e, history));
  }
  return section_text("Failed Fencing Actions", failed) +
         section_text(history ? "Fencing History" : "Pending Fencing Actions", others);
}

static std::string tickets_section(const monitor_context& m) {
  std::string items;
  for (const auto& [name, state] : tickets_of(m.s)) {
    const auto* status = state == command::ticket_state::revoked ? "revoked" : "granted";
    bool standby = state == command::ticket_state::standby;
    add_element(ensure_child(m.xml, "tickets"), "ticket",
                {{"id", name}, {"status", status}, {"standby", bool_text(standby)}});
    items += list_item(1, fmt::format("{}: {}{}", name, status, standby ? " [standby]" : ""));
  }
  return section_text("Tickets", items);
}

static std::string bans_section(const monitor_context& m) {
  const auto& c = m.s.configuration();
  std::string items;
  auto add = [&](const std::string& id, const std::string& name, const node_name& node, score weight, bool promoted) {
    if (!id.starts_with(m.how.ban_prefix) || !passes_filters(m, node, name)) return;
    add_element(ensure_child(m.xml, "bans"), "ban",
                {{"id", id},
                 {"resource", outer_id(c, name)},
                 {"node", node.text},
                 {"weight", std::to_string(weight.value())},
                 {"promoted-only", bool_text(promoted)},
                 {"master_only", bool_text(promoted)}});
    items += list_item(1, fmt::format("{}\tprevents {} from running {}on {}", id, outer_id(c, name),
                                      promoted ? "as Promoted " : "", node.text));
  };
  for (const auto& d : m.s.cluster().directives)
    if (d.kind == command::directive_kind::ban)
      add(constraint_id(c, d) + (d.expires ? "-rule" : ""), d.subject, d.node, score::minus_infinity(),
          d.role == config::role::promoted);
  for (std::size_t i = 0; i < c.locations.size(); ++i) {
    const auto& l = c.locations[i];
    if (l.weight >= score{} || !config::goes_by_names(l)) continue;
    for (const auto& n : m.nodes)
      if (config::is_always_of(l, n.node)) add(fmt::format("location-{}", i + 1), l.what, n.node, l.weight, l.promoted);
  }
  return section_text("Negative Location Constraints", items);
}

std::string detail_sections(const monitor_context& m) {
  std::string text;
  // Agents and Masakari need the rest of the XML even in a cluster with more attributes than fit into a response.
  if (m.shows("attributes") && m.xml && !m.s.has_all_attributes())
    m.s.warn("Node attributes are omitted: the cluster has too many for one response.");
  else if (m.shows("attributes"))
    text += attributes_section(m);
  if (m.shows("failcounts")) text += failcounts_section(m);
  if (m.shows("failures")) text += failures_section(m);
  text += fencing_sections(m);
  if (m.shows("tickets")) text += tickets_section(m);
  if (m.shows("bans")) text += bans_section(m);
  return text;
}

} // namespace troupe::agent_commands

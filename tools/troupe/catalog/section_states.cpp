#include "tools/troupe/catalog/section_states.hpp"

#include "messages/console/status_rows.hpp"
#include "messages/types/text.hpp"
#include "tools/client/screens/judged.hpp"

#include <fmt/format.h>

#include <ranges>

namespace troupe::cli::catalog {

namespace state_lookup {

using state_map = std::map<std::string, section_state>;

// A group or a numbered clone has the state of its worst member.
void add_member(section_state& whole, const section_state& member, const std::string& name, bool all_alike) {
  if (whole.details.empty() || member.is < whole.is) {
    whole.text = all_alike ? member.text : name + ": " + member.text;
    whole.is = member.is;
  }
  whole.nodes.insert(member.nodes.begin(), member.nodes.end());
  whole.runs_on = whole.nodes.empty() ? "-" : fmt::format("{}", fmt::join(whole.nodes, ", "));
  whole.details.push_back(name + ": " + member.text + (member.nodes.empty() ? "" : " (" + member.runs_on + ")"));
}

// Scripts test `health`, so a warning about a working resource or node, such as a missing spare, does not change it.
cli::cluster_view without_warnings(cli::cluster_view view, const console::node_status& status) {
  const auto restore = [](auto& labelled, const auto& plain) {
    for (auto&& [row, by_state] : std::views::zip(labelled, plain))
      if (row.is != health::danger) row.is = by_state.is;
  };
  restore(view.services, service_rows(*status.cluster));
  restore(view.nodes, node_rows(status));
  return view;
}

state_map of_resources(const cli::cluster_view& view, const console::cluster_status& status) {
  state_map out;
  for (const auto& row : view.services) out[row.name] = {row.state, row.is, row.runs_on};
  const auto is_online = [&](const node_name& node) {
    const auto member = std::ranges::find(status.members, node, &console::member_line::node);
    return member != status.members.end() &&
           (member->here == console::presence::joined || member->here == console::presence::detached);
  };
  for (const auto& h : status.holders)
    if (const auto found = out.find(h.resource.text);
        found != out.end() && h.now == console::phase::running && is_online(h.node))
      found->second.nodes.insert(h.node.text);
  std::map<std::string, std::set<std::string>> texts; // by group
  for (const auto& row : view.services) texts[row.group].insert(row.state);
  for (const auto& row : view.services)
    if (!row.group.empty()) add_member(out[row.group], out[row.name], row.name, texts[row.group].size() == 1);
  return out;
}

state_map of_nodes(const cli::cluster_view& view) {
  state_map out;
  for (const auto& row : view.nodes) {
    auto& state = out[row.name] = {row.state, row.is};
    for (const auto& text : {row.part, row.more})
      if (!text.empty() && text != "-") state.details.push_back(text);
    for (const auto& held : row.holds) state.details.push_back(held.service + ": " + held.how);
  }
  return out;
}

void add_check(section_state& state, const console::device_line& d) {
  const auto when = d.rehearsed ? " (checked " + screens::age_text(*d.rehearsed) + " ago)" : std::string();
  if (!d.at.empty()) state.details.push_back(fmt::format("in progress on {}: {}", d.node.text, d.at));
  if (!d.good) {
    const bool fences_only_itself = d.targets == std::vector{d.node};
    if (!fences_only_itself) state.details.push_back("not checked yet from " + d.node.text);
  } else if (*d.good) {
    state.details.push_back(fmt::format("works from {}{}", d.node.text, when));
    if (state.is == health::busy) std::tie(state.text, state.is) = std::pair("OK", health::good);
  } else {
    state.details.push_back(fmt::format("cannot be used from {}{}: {}", d.node.text, when, d.trouble));
    std::tie(state.text, state.is) = std::pair("failing", health::bad);
  }
}

// A device can pass its checks and still be wrong, for example with the plug of another node.
void add_problem(state_map& states, const console::finding& f, console::urgency label) {
  const auto found = states.find(f.device.text);
  if (found == states.end()) return;
  auto& state = found->second;
  state.details.push_back(f.what);
  if (label <= console::urgency::warning && state.is > health::bad)
    std::tie(state.text, state.is) = std::pair("warning", health::bad);
}

state_map of_devices(const config::cluster& c, const cli::cluster_view& view, const console::node_facts& facts) {
  state_map out;
  for (const auto& d : c.devices) out[d.name.text] = {"not checked yet", health::busy};
  for (const auto& line : facts.devices)
    if (const auto found = out.find(line.device.text); found != out.end()) add_check(found->second, line);
  for (const auto& p : view.problems) {
    add_problem(out, p.cause, p.label);
    for (const auto& f : p.consequences) add_problem(out, f, p.label);
  }
  if (!facts.silent.empty())
    for (auto& each : out) each.second.details.push_back("no answer from " + join_names(facts.silent));
  return out;
}

} // namespace state_lookup

std::expected<section_states, no_answer> states_of(const talk_options& o, const config::cluster& c,
                                                   const std::string& kind) {
  const bool is_resource = kind == "resource" || kind == "group";
  if (!is_resource && kind != "node" && kind != "fence") return section_states{};
  const auto status = answer_to<console::node_status>(o, console::ask_status{});
  if (!status) return std::unexpected(status.error());
  if (!status->cluster) return section_states{};
  const auto view = state_lookup::without_warnings(view_of(*status), without_stale_reports(*status));
  if (is_resource)
    return section_states{state_lookup::of_resources(view, *without_stale_reports(*status).cluster), view.no_quorum};
  if (kind == "node") return section_states{state_lookup::of_nodes(view), view.no_quorum};
  const auto facts = answer_to<console::node_facts>(o, console::ask_node{.what = console::about::devices});
  if (!facts) return std::unexpected(facts.error());
  return section_states{state_lookup::of_devices(c, view, *facts), view.no_quorum};
}

} // namespace troupe::cli::catalog

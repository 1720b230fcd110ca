#include "tools/client/views/forecast/plan_text.hpp"

#include "messages/console/conflict_text.hpp"
#include "tools/client/views/status/survival.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/status_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace plan_detail {

using nlohmann::ordered_json;

std::string steps_text(const console::plan_answer& p) {
  std::vector<table_row> rows;
  std::uint32_t last = UINT32_MAX;
  for (auto& s : p.steps) {
    auto number = s.wave == last ? "" : s.wave == 0 ? "-" : std::to_string(s.wave);
    last = s.wave;
    rows.push_back({number, s.what, s.because});
  }
  return "Planned steps\n" + table_of(rows, "  ");
}

std::string undone_text(const console::plan_answer& p) {
  std::string out = "Not resolved by this plan\n";
  for (auto& w : p.waits) out += "  " + w.what + "\n";
  for (auto& o : p.others) out += "  " + o + "\n";
  for (auto& c : p.conflicts) out += "  " + console::conflict_text(c) + "\n";
  return out;
}

bool nothing_stays_undone(const console::plan_answer& p) {
  return p.refused.empty() && p.waits.empty() && p.others.empty() && p.conflicts.empty() && !p.cut && !p.obstacle;
}

constexpr std::size_t max_summarized = 4; // changes, and actions

bool is_new_action(const console::step_line& s) {
  return s.wave > 0 && s.kind != console::step_kind::look && s.kind != console::step_kind::place;
}

std::string first_changes_text(std::vector<console::change_line> changes) {
  if (changes.size() <= max_summarized + 1) return changes_text(changes);
  const auto more = changes.size() - max_summarized;
  changes.resize(max_summarized);
  return changes_text(changes) + fmt::format("  and {} more; see `troupe history --versions`\n", more);
}

bool interrupts(const console::step_line& s) {
  return s.kind == console::step_kind::fence || s.action == console::step_action::stop ||
         s.action == console::step_action::demote;
}

// A summary must not hide an interruption behind harmless steps, so it names the subjects of later ones.
std::string first_actions_text(const std::vector<console::step_line>& steps) {
  std::vector<std::string> named;
  std::vector<std::string> interrupted;
  for (const auto& s : steps) {
    const auto& subject = s.resource.empty() ? s.node.text : s.resource.text;
    if (named.size() < max_summarized)
      named.push_back(s.what);
    else if (interrupts(s) && std::ranges::count(interrupted, subject) == 0)
      interrupted.push_back(subject);
  }
  if (steps.size() > named.size()) named.push_back(fmt::format("and {} more", steps.size() - named.size()));
  auto out = fmt::format("Planned: {}", fmt::join(named, ", "));
  if (interrupted.empty()) return out + "\n";
  const auto unnamed = interrupted.size() - std::min(interrupted.size(), max_summarized);
  interrupted.resize(interrupted.size() - unnamed);
  return fmt::format("{}, which interrupt {}{}\n", out, fmt::join(interrupted, ", "),
                     unnamed == 0 ? "" : fmt::format(" and {} other resources", unnamed));
}

std::string limits_text(const console::plan_answer& p) {
  std::string out;
  if (p.obstacle) out += obstacle_text(*p.obstacle, words_of(*p.obstacle)) + "\n";
  if (p.left_out > 0) out += fmt::format("{} lines are not shown\n", p.left_out);
  return p.cut ? out + "The plan is too long and was cut short.\n" : out;
}

std::string no_quorum_text(const console::plan_answer& p) {
  return p.unled ? unled_text(*p.unled) + "No step can run until the cluster has quorum.\n\n" : "";
}

constexpr const char* no_effect = "No resource will be restarted or moved.\n";

} // namespace plan_detail

std::string changes_text(const std::vector<console::change_line>& changes) {
  static constexpr const char* marks[] = {"+", "-", "~"};
  std::string out;
  for (auto& c : changes) {
    out += fmt::format("  {} {}{}\n", marks[static_cast<std::size_t>(c.kind)], c.subject,
                       c.restarts ? " (requires a restart)" : c.reloads ? " (reloaded without a restart)" : "");
    for (auto& d : c.details) out += "      " + d + "\n";
  }
  return out;
}

nlohmann::ordered_json changes_json(const std::vector<console::change_line>& changes) {
  static constexpr const char* kinds[] = {"added", "removed", "changed"};
  auto out = nlohmann::ordered_json::array();
  for (auto& c : changes)
    out.push_back({{"kind", kinds[static_cast<std::size_t>(c.kind)]},
                   {"subject", c.subject},
                   {"details", c.details},
                   {"restarts", c.restarts},
                   {"reloads", c.reloads}});
  return out;
}

bool ends_well(const console::plan_answer& p) {
  const bool needs_no_quorum = p.leaderless && p.fails_over_by_lease && !p.pair_addresses.empty() && !p.obstacle;
  return (plan_detail::nothing_stays_undone(p) || needs_no_quorum) && !p.unled;
}

std::string plan_text(const console::plan_answer& p) {
  using namespace plan_detail;
  auto out = no_quorum_text(p);
  for (auto& line : notices(p.fencing, p.fails_over_by_lease)) out += line + "\n\n";
  if (!p.changes.empty())
    out += fmt::format("Changes to configuration version {}\n", p.version.value) + changes_text(p.changes) + "\n";
  if (!p.refused.empty()) return out + p.refused + "\n";
  if (!p.steps.empty()) out += steps_text(p) + "\n";
  if (leaves_problems(p)) out += undone_text(p) + "\n";
  out += limits_text(p);
  if (p.steps.empty() && nothing_stays_undone(p)) out += no_effect;
  while (out.ends_with("\n\n")) out.pop_back();
  return out;
}

bool leaves_problems(const console::plan_answer& p) {
  return !p.waits.empty() || !p.others.empty() || !p.conflicts.empty();
}

std::string short_plan_text(console::plan_answer p, console::plan_answer before, plan_length length) {
  using namespace plan_detail;
  const bool is_summary = length == plan_length::summary;
  std::erase_if(p.steps, [](const auto& s) { return !is_new_action(s); });
  const bool has_no_effect = p.steps.empty() && nothing_stays_undone(p) && p.left_out == 0;
  before.steps.clear();
  subtract(p, before);
  auto out = no_quorum_text(p);
  if (!p.changes.empty()) out += "Changes\n" + (is_summary ? first_changes_text(p.changes) : changes_text(p.changes));
  if (!p.steps.empty()) out += is_summary ? first_actions_text(p.steps) : steps_text(p);
  if (leaves_problems(p)) out += undone_text(p);
  return out + limits_text(p) + (has_no_effect ? no_effect : "");
}

nlohmann::ordered_json wait_json(const console::wait_line& w) {
  using nlohmann::ordered_json;
  return {{"resource", w.resource.text},
          {"ordinal", w.ordinal},
          {"node", w.node.text},
          {"why", name_of(w.why)},
          {"what", w.what},
          {"blocking_node", text_or_null(w.blocking_node.text)},
          {"blocking_resource", text_or_null(w.blocking_resource.text)}};
}

nlohmann::ordered_json conflicts_json(const std::vector<console::conflict_line>& conflicts) {
  auto out = nlohmann::ordered_json::array();
  for (auto& c : conflicts) out.push_back({{"resource", c.resource.text}, {"role", name_of(c.role)}, {"rules", c.rules}});
  return out;
}

nlohmann::ordered_json plan_json(const console::plan_answer& p) {
  using namespace plan_detail;
  auto steps = ordered_json::array();
  for (auto& s : p.steps)
    steps.push_back({{"wave", s.wave},
                     {"kind", name_of(s.kind)},
                     {"action", s.action ? ordered_json(name_of(*s.action)) : ordered_json()},
                     {"resource", text_or_null(s.resource.text)},
                     {"node", text_or_null(s.node.text)},
                     {"what", s.what},
                     {"because", s.because}});
  auto after = ordered_json::array();
  for (auto& r : p.after)
    after.push_back({{"resource", r.resource.text}, {"node", r.node.text}, {"role", name_of(r.role)}});
  return {{"version", p.version.value},
          {"unled_as_of", p.unled ? ordered_json(text_of(*p.unled)) : ordered_json()},
          {"refused", text_or_null(p.refused)},
          {"notices", notices(p.fencing, p.fails_over_by_lease)},
          {"changes", changes_json(p.changes)},
          {"steps", steps},
          {"waits", list_of(p.waits, wait_json)},
          {"others", p.others},
          {"conflicts", conflicts_json(p.conflicts)},
          {"left_out", p.left_out},
          {"cut", p.cut},
          {"leaderless", p.leaderless},
          {"obstacle", obstacle_json(p.obstacle)},
          {"after", after}};
}

} // namespace troupe::cli

// Turns a finding into text, by filling in the patterns of the catalog.
#include "messages/console/console.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/redundant_result.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

namespace troupe::console {

namespace finding_text {

constexpr std::size_t max_nodes_named = 8;
constexpr std::size_t max_resources_named = 4;
constexpr std::size_t max_cause = 640; // leaves room for the rest of the sentence

template <class Name>
std::string first_names(const std::vector<Name>& names, std::size_t limit) {
  std::string out;
  for (std::size_t i = 0; i < std::min(names.size(), limit); ++i) out += (i == 0 ? "" : ", ") + names[i].text;
  return names.size() > limit ? out + ", ..." : out;
}

std::string resource_list(const finding& f) {
  const auto total = f.resources.size() + f.more_resources;
  const auto names = first_names(f.resources, max_resources_named);
  return total <= max_resources_named && f.more_resources == 0 ? names : fmt::format("{} resources ({})", total, names);
}

std::string agent_error(const finding& f) {
  if (f.result.ends_with(f.cause)) return f.result;
  if (cause_says_all(f)) return f.cause;
  return f.result.empty() ? f.cause : fmt::format("{} ({})", f.cause, f.result);
}

std::string placeholder(std::string_view key, const finding& f) {
  if (key == "node") return f.node.text;
  if (key == "resource") return f.resource.text;
  if (key == "device") return f.device.text;
  if (key == "name") return f.name;
  if (key == "nodes") return first_names(f.nodes, max_nodes_named);
  if (key == "resources") return resource_list(f);
  if (key == "is") return f.resources.size() + f.more_resources == 1 ? "is" : "are";
  if (key == "action") return f.action ? std::string(name_of(*f.action)) : "";
  if (key == "count") return std::to_string(f.count);
  if (key == "times") return f.count > 1 ? fmt::format("{} times", f.count) : "";
  if (key == "needed") return std::to_string(f.votes_needed);
  if (key == "total") return std::to_string(f.votes_total);
  if (key == "time") return f.time ? rough_duration(*f.time) : "";
  if (key == "direction") return f.time.value_or(duration{}) < duration{} ? "behind" : "ahead";
  if (key == "cause") return f.cause;
  if (key == "error") return agent_error(f);
  TROUPE_ASSERT(key == "command", "the catalog uses only known placeholders");
  return "`" + f.next_command + "`";
}

std::string expand(std::string_view pattern, const finding& f) {
  std::string out;
  std::size_t optional_from = 0;
  bool complete = true;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '<') {
      optional_from = out.size();
      complete = true;
    } else if (pattern[i] == '>') {
      if (!complete) out.resize(optional_from);
    } else if (pattern[i] == '{') {
      const auto end = pattern.find('}', i);
      TROUPE_ASSERT(end != std::string_view::npos, "a placeholder is closed");
      const auto value = placeholder(pattern.substr(i + 1, end - i - 1), f);
      complete = complete && !value.empty();
      out += value;
      i = end;
    } else {
      out += pattern[i];
    }
  }
  return out;
}

void limit_subjects(finding& f) {
  if (f.nodes.size() > max_finding_subjects) f.nodes.resize(max_finding_subjects);
  if (f.resources.size() > max_finding_subjects) {
    f.more_resources += static_cast<std::uint32_t>(f.resources.size() - max_finding_subjects);
    f.resources.resize(max_finding_subjects);
  }
  f.name = cut(std::move(f.name), max_noted);
  f.cause = shortened(std::move(f.cause), max_cause);
}

} // namespace finding_text

// A unit can escape the cluster in several ways, each with its own fix. The node sends both as "STATE. FIX".
static void describe_unit(finding& f) {
  const auto end = f.cause.find(". ");
  if (end == std::string::npos) return;
  const auto fix = f.cause.substr(end + 2);
  f.what = f.resource.text + " can run outside the cluster's control on " + f.node.text + ": " + f.cause.substr(0, end);
  f.way_out = fix + " (on " + f.node.text + ")";
  constexpr std::string_view run = "Run `";
  f.next_command = fix.starts_with(run) ? fix.substr(run.size(), fix.rfind('`') - run.size()) : "";
}

finding describe(finding f) {
  using finding_text::expand;
  finding_text::limit_subjects(f);
  if (f.what.empty()) {
    const auto& entry = entry_of(f.kind);
    f.how = entry.label == urgency::danger   ? severity::danger
            : entry.label == urgency::notice ? severity::remark
                                             : severity::pending;
    f.next_command = expand(entry.next_command, f);
    f.what = expand(entry.what, f);
    f.impact = expand(entry.impact, f);
    f.way_out = expand(entry.way_out, f);
    if (f.kind == finding_kind::unit_enabled || f.kind == finding_kind::unit_conflicts) describe_unit(f);
  }
  for (auto* text : {&f.what, &f.impact, &f.way_out, &f.next_command}) *text = cut(std::move(*text), max_shown);
  return f;
}

void add(std::vector<finding>& to, finding f) {
  to.push_back(describe(std::move(f)));
}

std::vector<finding> limited(std::vector<finding> all, std::size_t max) {
  TROUPE_ASSERT(max > 0, "there is room for the finding that counts the rest");
  if (all.size() <= max) return all;
  std::map<finding_kind, std::size_t> seen;
  std::vector<std::tuple<std::size_t, urgency, std::size_t>> ranked; // turn, urgency, position
  for (std::size_t i = 0; i < all.size(); ++i) ranked.emplace_back(seen[all[i].kind]++, urgency_of(all[i]), i);
  std::ranges::sort(ranked);
  std::vector<bool> kept(all.size());
  for (std::size_t i = 0; i + 1 < max; ++i) kept[std::get<2>(ranked[i])] = true;
  std::vector<finding> out;
  auto rest = describe({.kind = finding_kind::truncated, .count = static_cast<std::uint32_t>(all.size() - max + 1)});
  rest.how = severity::remark;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (kept[i])
      out.push_back(std::move(all[i]));
    else
      rest.how = std::min(rest.how, all[i].how);
  out.push_back(std::move(rest));
  return out;
}

std::string text_of(const finding& f) {
  auto out = f.what;
  for (const auto* more : {&f.impact, &f.way_out})
    if (!more->empty()) out += (out.ends_with('.') ? " " : ". ") + *more;
  return out;
}

std::string rough_duration(duration d) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(std::chrono::abs(d)).count();
  if (seconds >= 2 * 86'400) return fmt::format("{} days", seconds / 86'400);
  if (seconds >= 2 * 3600) return fmt::format("{}h", seconds / 3600);
  return seconds >= 2 * 60 ? fmt::format("{}min", seconds / 60) : fmt::format("{}s", seconds);
}

} // namespace troupe::console

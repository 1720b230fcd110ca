#include "tools/client/views/config_text.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/reference/value_json.hpp"
#include "conf/toml/toml_text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::cli {

namespace config_detail {

using nlohmann::ordered_json;

// A comment, because released versions refuse unknown keys.
constexpr std::string_view version_mark = "#:troupe-version ";

constexpr const char* comments_note = "Comments from the applied file are not stored.";

// Files that were written by versions up to level 9 have only this line, and no `comments_note`.
std::optional<std::uint64_t> released_version_in(std::string_view line) {
  constexpr std::string_view before = ": version ";
  const auto at = line.rfind(before);
  if (!line.starts_with("# The configuration of cluster ") || !line.ends_with('.') || at == line.npos) return {};
  line.remove_suffix(1);
  return parse_integer(line.substr(at + before.size()));
}

std::string origin_of(const console::config_answer& a) {
  if (a.version == log_index{}) return "Applied by `troupe init`.";
  if (!a.applied) return "The time and author of this version are no longer in this node's history.";
  auto& e = *a.applied;
  return fmt::format("Applied {} by {}.", date_text(e.at), e.user.empty() ? e.node : user_text(e.user) + " on " + e.node);
}

} // namespace config_detail

std::string config_text(const console::config_answer& a) {
  auto& name = a.configuration.name;
  auto out = conf::toml_comment(fmt::format("The configuration of cluster {}: version {}.", name, a.version.value));
  out += conf::toml_comment(config_detail::origin_of(a));
  out += conf::toml_comment(config_detail::comments_note);
  out += conf::toml_comment(
      a.past ? fmt::format("This version is not active. Run `troupe rollback {}` to restore it.", a.version.value)
             : fmt::format("To change it, edit this file and run `troupe apply FILE --version "
                           "{}`.",
                           a.version.value));
  out += fmt::format("{}{}\n", config_detail::version_mark, a.version.value);
  return out + "\n" + conf::toml_text(conf::sections_of(a.configuration));
}

std::optional<std::uint64_t> base_version_of(std::string_view text) {
  std::optional<std::uint64_t> released;
  for (auto line : split_fields(text, "\n")) {
    line = {std::ranges::find_if(line, [](unsigned char c) { return c > ' ' && c <= '~'; }), line.end()};
    line = line.substr(0, line.find_last_not_of(" \t\r") + 1);
    if (line.starts_with(config_detail::version_mark))
      if (const auto version = parse_integer(line.substr(config_detail::version_mark.size()))) return version;
    if (!released) released = config_detail::released_version_in(line);
  }
  return text.find(config_detail::comments_note) == text.npos ? released : std::nullopt; // or the mark was deleted
}

nlohmann::ordered_json config_json(const console::config_answer& a) {
  using config_detail::ordered_json;
  auto file = ordered_json::object();
  for (auto& s : conf::sections_of(a.configuration)) {
    auto content = conf::json_of({{}, s.content});
    if (s.listed)
      file[s.kind].push_back(std::move(content));
    else if (s.name.empty())
      file[s.kind] = std::move(content);
    else
      file[s.kind][s.name] = std::move(content);
  }
  auto& e = a.applied;
  return {{"version", a.version.value},
          {"at", e ? ordered_json(text_of(e->at)) : ordered_json()},
          {"node", e ? ordered_json(e->node) : ordered_json()},
          {"user", e && !e->user.empty() ? ordered_json(e->user) : ordered_json()},
          {"configuration", std::move(file)}};
}

std::string versions_text(const console::version_list& list) {
  std::string out;
  for (const auto& v : list.versions) {
    out += fmt::format("{}version {}{}", out.empty() ? "" : "\n", v.version.value, v.in_force ? " (active)" : "");
    if (v.version == log_index{})
      out += ", from `troupe init`" + (v.at ? ", " + date_text(*v.at) : "");
    else if (v.at)
      out += fmt::format(", applied {} by {}", date_text(*v.at),
                         v.user.empty() ? v.node : user_text(v.user) + " on " + v.node);
    out += (v.note.empty() ? "" : ": " + v.note) + "\n" + changes_text(v.changes);
  }
  return out +
         (list.left_out > 0 ? fmt::format("{} changes omitted. Run `troupe diff` to see them.\n", list.left_out) : "");
}

nlohmann::ordered_json versions_json(const console::version_list& list) {
  using nlohmann::ordered_json;
  auto out = ordered_json::array();
  for (const auto& v : list.versions)
    out.push_back({{"version", v.version.value},
                   {"in_force", v.in_force},
                   {"at", v.at ? ordered_json(text_of(*v.at)) : ordered_json()},
                   {"node", v.node.empty() ? ordered_json() : ordered_json(v.node)},
                   {"user", v.user.empty() ? ordered_json() : ordered_json(v.user)},
                   {"message", v.note.empty() ? ordered_json() : ordered_json(v.note)},
                   {"changes", changes_json(v.changes)}});
  return {{"versions", std::move(out)}, {"left_out", list.left_out}};
}

namespace rollback_view {

std::string request_text(const command::directive& d) {
  const auto note = d.note.empty() ? std::string() : " (" + d.note + ")";
  if (d.kind == command::directive_kind::ban)
    return fmt::format("{0} stays banned from {1}{2}. Run `troupe unban {0} {1}` to end that.", d.subject, d.node.text,
                       note);
  if (d.kind == command::directive_kind::maintenance)
    return fmt::format("{0} stays in maintenance{1}. Run `troupe maintenance off {0}` to end that.", d.subject, note);
  return fmt::format("{0} stays stopped{1}. Run `troupe start {0}` to start it.", d.subject, note);
}

// Those of `earlier` that `present` does not have.
template <class Items, class Name>
std::set<std::string> missing_names(const Items& earlier, const Items& present, Name name) {
  std::set<std::string> names;
  for (const auto& item : earlier) names.insert(name(item));
  for (const auto& item : present) names.erase(name(item));
  return names;
}

} // namespace rollback_view

std::string returning_resources_text(const config::cluster& present, const console::config_answer& earlier) {
  using rollback_view::missing_names;
  const auto& wanted = earlier.configuration;
  const auto resources = missing_names(wanted.resources, present.resources, [](auto& r) { return r.name.text; });
  std::string text;
  if (!resources.empty())
    text = fmt::format("Added again: {}\n  Stops, bans and maintenance are restored. Start and move requests, failures "
                       "and promotion scores are not.\n",
                       fmt::join(resources, ", "));
  for (const auto& d : earlier.restored.directives) text += "  " + rollback_view::request_text(d) + "\n";
  for (const auto& ticket : missing_names(wanted.tickets, present.tickets, [](auto& t) { return t.name; }))
    text += fmt::format("  The grant of ticket {0} is not restored. Check the other sites, then run `troupe ticket "
                        "grant {0}`.\n",
                        ticket);
  return text;
}

} // namespace troupe::cli

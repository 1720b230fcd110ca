#include "tools/keepalived/script_effects.hpp"

#include "messages/types/text.hpp"
#include "tools/keepalived/tracks.hpp"
#include "tools/keepalived/words.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>

namespace troupe::keepalived {

namespace script_effects {

constexpr std::string_view configuration_directory = "/etc/keepalived/";

// Notify scripts often log a line such as "keepalived: stop".
bool is_comment_or_message(std::string_view line) {
  constexpr std::array printers{"echo ", "logger ", "printf "};
  constexpr std::array further_commands{";", "&&", "||", "$(pid", "kill"};
  return line.starts_with('#') ||
         (std::ranges::any_of(printers, [&](const char* each) { return line.starts_with(each); }) &&
          std::ranges::none_of(further_commands,
                               [&](const char* each) { return line.find(each) != std::string_view::npos; }));
}

// It errs towards yes: the name of the daemon and the command that ends it may be on different lines.
bool may_stop_keepalived(const std::string& text) {
  constexpr std::array verbs{"stop", "kill", "restart", "reload", "disable"};
  bool names_it = false, ends_something = false;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (is_comment_or_message(trimmed(line, blanks))) continue;
    for (std::size_t at = 0; (at = line.find("keepalived", at)) != std::string::npos; ++at) {
      const auto rest = std::string_view(line).substr(at + std::string_view("keepalived").size());
      const bool is_file = rest.starts_with('/') || rest.starts_with(".log") || rest.starts_with('_');
      names_it = names_it || !is_file;
    }
    ends_something |=
        std::ranges::any_of(verbs, [&](const char* verb) { return line.find(verb) != std::string::npos; });
  }
  return names_it && ends_something;
}

bool is_system_program(const std::string& path) {
  constexpr std::array directories{"/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/"};
  return std::ranges::any_of(directories, [&](const char* each) { return path.starts_with(each); });
}

std::optional<std::string> copy_of(const std::string& path, const node_file& main, const file_access& files) {
  const auto beside = std::filesystem::path(main.path).parent_path();
  const auto relative = path.starts_with(configuration_directory)
                            ? std::filesystem::path(path.substr(configuration_directory.size())).relative_path()
                            : std::filesystem::path(path).filename();
  auto text = files.read((beside / relative).string());
  return text ? std::optional(std::move(*text)) : std::nullopt;
}

enum class verdict : std::uint8_t { harmless, unread, lacks_interpreter, stops_keepalived };

// Only a Keepalived that is built with libmagic passes such a file to a shell.
bool lacks_interpreter(const std::string& command, const node_file& main, const file_access& files) {
  const auto words = split(command, braces::are_text).tokens;
  if (words.empty() || !words.front().text.starts_with('/') || is_system_program(words.front().text)) return false;
  const auto text = copy_of(words.front().text, main, files);
  return text && !text->starts_with("#!") && !text->starts_with("\177ELF");
}

constexpr auto no_interpreter =
    "its first line does not begin with #!. Debian's Keepalived never runs such a script, "
    "and counts it as successful. Troupe runs it with /bin/sh. Test the script, or remove it";

verdict examine(const std::string& command, const node_file& main, const file_access& files) {
  bool stops = may_stop_keepalived(command), is_unread = false, is_program = true;
  for (const auto& word : split(command, braces::are_text).tokens) {
    const bool names_file = word.text.starts_with('/') && !is_system_program(word.text);
    const auto text = names_file && is_program ? copy_of(word.text, main, files) : std::nullopt;
    stops = stops || (text && may_stop_keepalived(*text));
    is_unread = is_unread || (names_file && is_program && !text);
    // An interpreter's argument is the script.
    is_program = is_program && !names_file &&
                 (word.text.ends_with("sh") || word.text.starts_with('-') || word.text.ends_with("env") ||
                  word.text.ends_with("sudo") || word.text.find("python") != std::string::npos);
  }
  if (stops) return verdict::stops_keepalived;
  if (lacks_interpreter(command, main, files)) return verdict::lacks_interpreter;
  return is_unread ? verdict::unread : verdict::harmless;
}

void report_tracked(const script& s, verdict is, notes& found) {
  const auto report = [&](note_kind kind, const char* text) { found.add(kind, s.at, "vrrp_script", text); };
  if (is == verdict::stops_keepalived)
    report(note_kind::differs,
           "it seems to stop Keepalived, which moves no address in Troupe. Make it exit with 1 instead");
  else if (is == verdict::lacks_interpreter)
    report(note_kind::differs, no_interpreter);
  else if (is == verdict::unread)
    report(note_kind::remark,
           "the script is not in the node's directory, and was not examined. It must begin with #!, and report a "
           "failure by its exit code and not by stopping Keepalived");
  found.add(
      note_kind::remark, s.at, "tracked scripts",
      "Keepalived ignores a script that is missing, is not executable or has an unknown user. In Troupe its track "
      "fails. Check `journalctl -u keepalived` on each node");
}

void report_notify(const notify_script& s, verdict is, notes& found) {
  if (is == verdict::stops_keepalived)
    found.add(note_kind::differs, s.at, s.keyword,
              "it seems to stop or restart Keepalived, which moves no address in Troupe. Remove that command, and "
              "let a `track` fail instead");
  else if (is == verdict::lacks_interpreter)
    found.add(note_kind::differs, s.at, s.keyword, no_interpreter);
  else if (is == verdict::unread)
    found.add(note_kind::remark, s.at, "notify scripts",
              "the script is not in the node's directory, and was not examined. It must begin with #!, and must not "
              "stop or restart Keepalived");
}

} // namespace script_effects

void report_script_effects(const node_file& main, const settings& node, const file_access& files, notes& found) {
  using namespace script_effects;
  for (const auto& s : node.scripts)
    if (is_tracked(node, track_kind::script, s.name)) report_tracked(s, examine(s.command, main, files), found);
  const auto report_notifies = [&](const auto& owner) {
    for (const auto& s : owner.notifies) report_notify(s, examine(s.command, main, files), found);
  };
  std::ranges::for_each(node.instances, report_notifies);
  std::ranges::for_each(node.groups, report_notifies);
}

} // namespace troupe::keepalived

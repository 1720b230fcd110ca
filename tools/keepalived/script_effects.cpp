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

// It errs towards yes: the name of the daemon and the command that ends it may be on different lines.
bool may_stop_keepalived(const std::string& text) {
  constexpr std::array verbs{"stop", "kill", "restart", "reload", "disable"};
  bool names_it = false, ends_something = false;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (trimmed(line, blanks).starts_with('#')) continue;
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

void examine(const script& s, const node_file& main, const file_access& files, notes& found) {
  const auto report = [&](note_kind kind, const char* text) { found.add(kind, s.at, "vrrp_script", text); };
  bool stops = may_stop_keepalived(s.command), is_unread = false, is_program = true;
  for (const auto& word : split(s.command, braces::are_text).tokens) {
    const bool names_file = word.text.starts_with('/') && !is_system_program(word.text);
    const auto text = names_file && is_program ? copy_of(word.text, main, files) : std::nullopt;
    stops = stops || (text && may_stop_keepalived(*text));
    is_unread = is_unread || (names_file && is_program && !text);
    // An interpreter's argument is the script.
    is_program = is_program && !names_file &&
                 (word.text.ends_with("sh") || word.text.starts_with('-') || word.text.ends_with("env") ||
                  word.text.ends_with("sudo") || word.text.find("python") != std::string::npos);
  }
  if (stops)
    report(note_kind::differs,
           "it seems to stop Keepalived, which moves no address in Troupe. Make it exit with 1 instead");
  else if (is_unread)
    report(note_kind::remark,
           "the script is not in the node's directory, and was not examined. It must report a failure "
           "by its exit code, and not by stopping Keepalived");
}

} // namespace script_effects

void report_script_effects(const node_file& main, const settings& node, const file_access& files, notes& found) {
  for (const auto& s : node.scripts)
    if (is_tracked(node, s)) script_effects::examine(s, main, files, found);
}

} // namespace troupe::keepalived

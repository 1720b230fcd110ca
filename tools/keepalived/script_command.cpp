#include "tools/keepalived/script_command.hpp"

#include "messages/types/utf8.hpp"
#include "tools/keepalived/words.hpp"

#include <algorithm>

namespace troupe::keepalived {

namespace script_commands {

void prepend(command_words& command, const command_words& wrapper) {
  command.insert(command.begin(), wrapper.begin(), wrapper.end());
}

bool looks_like_shell(const std::string& word) {
  return word.find_first_of("|&;<>`$") != std::string::npos;
}

bool is_user_name(const std::string& name) {
  const auto is_allowed = [](unsigned char c) { return c > ' ' && c < 0x7f && c != ':' && c != '/'; };
  return !name.empty() && name.size() <= config::max_user_name && !name.starts_with('-') &&
         std::ranges::all_of(name, is_allowed) && name.find_first_not_of("0123456789") != std::string::npos;
}

} // namespace script_commands

result<command_words> command_of(const std::string& text, const place& at, const std::string& keyword, notes& found) {
  auto parts = split(text, braces::are_text);
  if (parts.unmatched_quote) return failure("a quote in its command is not closed");
  command_words out;
  for (auto& part : parts.tokens) out.push_back(std::move(part.text));
  if (out.empty() || out.front().empty()) return failure("it has no command");
  if (!out.front().starts_with('/') && out.front().find('/') != std::string::npos)
    return failure("the path of its program is relative");
  const auto program = out.front().substr(out.front().rfind('/') + 1);
  if (program != "sh" && program != "bash" && std::ranges::any_of(out, script_commands::looks_like_shell))
    found.add(note_kind::remark, at, keyword,
              "as in Keepalived, no shell runs the command, so operators and variables are plain arguments");
  if (!out.front().starts_with('/')) script_commands::prepend(out, {"/usr/bin/env"});
  return out;
}

result<std::string> apply_user(command_words& command, const std::vector<std::string>& own, const settings& node,
                               const place& at, const std::string& keyword, notes& found) {
  const auto& user = own.empty() ? node.script_user : own;
  if (user.empty())
    found.add(note_kind::remark, at, keyword,
              "it runs as root. Keepalived runs it as the user keepalived_script if that user exists");
  if (std::ranges::all_of(user, [](const std::string& name) { return name == "root"; })) return std::string{};
  if (!std::ranges::all_of(user, script_commands::is_user_name))
    return failure("its user or group is not a valid name. If that word is an argument, quote it with the script");
  if (user.size() == 1) return user.front();
  // Not runuser, which stays as the parent: `pgrep -f` would find the pattern in its arguments.
  script_commands::prepend(command,
                           {"/usr/bin/setpriv", "--reuid=" + user[0], "--regid=" + user[1], "--init-groups", "--"});
  return std::string{};
}

void negate(command_words& command) {
  script_commands::prepend(command, {"/bin/sh", "-c", R"(! "$@")", "sh"});
}

bool is_utf8_text(const std::string& word) {
  return valid_utf8(word) && word.find('\0') == std::string::npos;
}

std::string command_fault(const command_words& command) {
  if (command.size() > config::max_check_arguments) return "its command has too many arguments";
  if (!std::ranges::all_of(command, is_utf8_text)) return "its command is not UTF-8 text";
  return {};
}

} // namespace troupe::keepalived

#include "tools/keepalived/script_track.hpp"

#include "messages/types/text.hpp"
#include "messages/types/utf8.hpp"
#include "tools/keepalived/words.hpp"

#include <algorithm>

namespace troupe::keepalived {

namespace script_commands {

using words = std::vector<std::string>;

void prepend(words& command, const words& wrapper) {
  command.insert(command.begin(), wrapper.begin(), wrapper.end());
}

// HOST:PORT of the idiom </dev/tcp/HOST/PORT. Empty for any other command.
std::string tcp_target(std::string_view command) {
  constexpr std::string_view device = "/dev/tcp/";
  if (!command.starts_with('<') || !(command = trimmed(command.substr(1), blanks)).starts_with(device)) return {};
  command.remove_prefix(device.size());
  const auto slash = command.find('/');
  if (slash == std::string_view::npos || command.find_first_of(blanks) != std::string_view::npos) return {};
  const std::string host(command.substr(0, slash)), port(command.substr(slash + 1));
  return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + port;
}

bool looks_like_shell(const std::string& word) {
  return word.find_first_of("|&;<>`$") != std::string::npos;
}

// Keepalived runs the words without a shell, and searches PATH. Only a command that begins with < gets a shell.
result<words> command_of(const script& s, notes& found) {
  if (s.command.starts_with('<')) return words{"/bin/sh", "-c", s.command};
  auto parts = split(s.command, braces::are_text);
  if (parts.unmatched_quote) return failure("a quote in its command is not closed");
  words out;
  for (auto& part : parts.tokens) out.push_back(std::move(part.text));
  if (out.empty() || out.front().empty()) return failure("it has no command");
  if (!out.front().starts_with('/') && out.front().find('/') != std::string::npos)
    return failure("the path of its program is relative");
  const auto program = out.front().substr(out.front().rfind('/') + 1);
  if (program != "sh" && program != "bash" && std::ranges::any_of(out, looks_like_shell))
    found.add(note_kind::remark, s.at, "vrrp_script",
              "as in Keepalived, no shell runs the command, so operators and variables are plain arguments");
  if (!out.front().starts_with('/')) prepend(out, {"/usr/bin/env"});
  return out;
}

// Tracks run as root. A script that ran as another user must not gain that privilege.
void keep_user(words& command, const script& s, const settings& node, notes& found) {
  const auto& user = s.user.empty() ? node.script_user : s.user;
  if (user.empty())
    return found.add(note_kind::remark, s.at, "vrrp_script",
                     "it runs as root. Keepalived runs it as the user keepalived_script if that user exists");
  if (std::ranges::all_of(user, [](const std::string& name) { return name == "root"; })) return;
  prepend(command, {"--"});
  if (user.size() > 1) prepend(command, {"-g", user[1]});
  prepend(command, {"/sbin/runuser", "-u", user[0]});
}

bool is_text(const std::string& word) {
  return valid_utf8(word) && word.find('\0') == std::string::npos;
}

} // namespace script_commands

std::optional<config::track> script_track(const script& s, const settings& node, bool reversed, notes& found) {
  using namespace script_commands;
  const auto skip = [&](const std::string& why) {
    found.add(note_kind::differs, s.at, "vrrp_script", "not converted: " + why);
    return std::nullopt;
  };
  config::track out;
  out.interval = s.interval;
  out.timeout = s.timeout.value_or(s.interval);
  out.fall = static_cast<std::uint32_t>(reversed ? s.rise : s.fall);
  out.rise = static_cast<std::uint32_t>(reversed ? s.fall : s.rise);
  if (!reversed && is_text(s.command)) out.tcp = tcp_target(s.command);
  if (!out.tcp.empty()) return out;

  auto command = command_of(s, found);
  if (!command) return skip(command.error().text);
  keep_user(*command, s, node, found);
  if (reversed) {
    prepend(*command, {"/bin/sh", "-c", R"(! "$@")", "sh"});
    found.add(note_kind::differs, s.at, "reverse", "a shell negates the script, but a timeout still fails the track");
  }
  if (command->size() > config::max_check_arguments) return skip("its command has too many arguments");
  if (!std::ranges::all_of(*command, is_text)) return skip("its command is not UTF-8 text");
  out.command = std::move(*command);
  return out;
}

} // namespace troupe::keepalived

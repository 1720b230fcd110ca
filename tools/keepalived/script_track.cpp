#include "tools/keepalived/script_track.hpp"

#include "messages/types/text.hpp"
#include "tools/keepalived/script_command.hpp"
#include "tools/keepalived/words.hpp"

namespace troupe::keepalived {

// HOST:PORT of the idiom </dev/tcp/HOST/PORT. Empty for any other command.
static std::string tcp_target(std::string_view command) {
  constexpr std::string_view device = "/dev/tcp/";
  if (!command.starts_with('<') || !(command = trimmed(command.substr(1), blanks)).starts_with(device)) return {};
  command.remove_prefix(device.size());
  const auto slash = command.find('/');
  if (slash == std::string_view::npos || command.find_first_of(blanks) != std::string_view::npos) return {};
  const std::string host(command.substr(0, slash)), port(command.substr(slash + 1));
  return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + port;
}

std::optional<config::track> script_track(const script& s, const settings& node, bool reversed, notes& found) {
  const std::string keyword = "vrrp_script";
  const auto skip = [&](const std::string& why) {
    found.add(note_kind::differs, s.at, keyword, "not converted: " + why);
    return std::nullopt;
  };
  config::track out;
  out.interval = s.interval;
  out.timeout = s.timeout.value_or(s.interval);
  out.fall = static_cast<std::uint32_t>(reversed ? s.rise : s.fall);
  out.rise = static_cast<std::uint32_t>(reversed ? s.fall : s.rise);
  if (!reversed && is_utf8_text(s.command)) out.tcp = tcp_target(s.command);
  if (!out.tcp.empty()) return out;

  // Only a command that begins with < gets a shell.
  auto command = s.command.starts_with('<') ? result<command_words>{command_words{"/bin/sh", "-c", s.command}}
                                            : command_of(s.command, s.at, keyword, found);
  if (!command) return skip(command.error().text);
  const auto user = apply_user(*command, s.user, node, s.at, keyword, found);
  if (!user) return skip(user.error().text);
  out.user = *user;
  if (reversed) {
    negate(*command);
    found.add(note_kind::differs, s.at, "reverse", "a shell negates the script, but a timeout still fails the track");
  }
  if (const auto why = command_fault(*command); !why.empty()) return skip(why);
  out.command = std::move(*command);
  return out;
}

} // namespace troupe::keepalived

#include "tools/keepalived/process_track.hpp"

#include "tools/keepalived/script_command.hpp"

namespace troupe::keepalived {

// Keepalived compares names exactly, and pgrep takes an extended regular expression.
static std::string literal_pattern(const std::string& name) {
  constexpr std::string_view special = R"(.[\()*+?{|^$)";
  std::string out;
  for (const char c : name) {
    if (special.find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

std::optional<config::track> process_track(const process& p, bool reversed, notes& found) {
  constexpr std::size_t longest_name = 15; // bytes in /proc/PID/comm
  const auto report = [&](note_kind kind, const char* text) { found.add(kind, p.at, "vrrp_track_process", text); };
  if (!p.by_name_only || p.program.empty() || !is_utf8_text(p.program)) {
    report(note_kind::differs, "not converted: it tests more than a process name. Add a `track` with a command that "
                               "tests the same");
    return std::nullopt;
  }
  if (p.program.size() > longest_name || p.program.starts_with('/')) {
    report(note_kind::differs, "not converted: a process name has no directory and at most 15 characters. Write the "
                               "name that `ps -e` shows");
    return std::nullopt;
  }
  report(note_kind::remark, "pgrep looks for the process every second, whereas Keepalived notices its end at once. "
                            "Install pgrep on every node");
  config::track out;
  out.command = {"/usr/bin/pgrep", "-x", "--", literal_pattern(p.program)};
  if (reversed) negate(out.command);
  out.interval = std::chrono::seconds{1};
  out.fall = out.rise = 1;
  return out;
}

} // namespace troupe::keepalived

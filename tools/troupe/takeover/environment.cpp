#include "tools/troupe/takeover/environment.hpp"

#include "conf/agent_environment.hpp"
#include "conf/toml/toml_text.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "messages/types/utf8.hpp"
#include "tools/client/shell_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace troupe::cli::takeover {

namespace environment_detail {

using agents::variable_map;

// What systemd sets for one run of one unit. See "Environment variables in spawned processes" in systemd.exec(5).
constexpr std::array unit_names{"CACHE_DIRECTORY",
                                "CONFIGURATION_DIRECTORY",
                                "CREDENTIALS_DIRECTORY",
                                "INVOCATION_ID",
                                "JOURNAL_STREAM",
                                "LISTEN_FDNAMES",
                                "LISTEN_FDS",
                                "LISTEN_PID",
                                "LOGS_DIRECTORY",
                                "MEMORY_PRESSURE_WATCH",
                                "MEMORY_PRESSURE_WRITE",
                                "NOTIFY_SOCKET",
                                "RUNTIME_DIRECTORY",
                                "STATE_DIRECTORY",
                                "SYSTEMD_EXEC_PID",
                                "WATCHDOG_PID",
                                "WATCHDOG_USEC"};

bool is_for_agents(std::string_view name, std::string_view text) {
  if (std::ranges::any_of(unit_names, [&](const char* each) { return name == each; })) return false;
  if (name == "PATH") return !(std::string(agents::default_path) + ":").starts_with(std::string(text) + ":");
  // Pacemaker overwrites LC_ALL and OCF_ROOT too.
  return !name.starts_with("PCMK_") && name != "VALGRIND_OPTS" && name != "LC_ALL" && name != "OCF_ROOT";
}

std::optional<std::string> from_hex(std::string_view digits) {
  if (digits.size() % 2 != 0) return std::nullopt;
  std::string out;
  for (std::size_t i = 0; i < digits.size(); i += 2) {
    const auto byte = parse_integer<unsigned char>(digits.substr(i, 2), 16);
    if (!byte) return std::nullopt;
    out += static_cast<char>(*byte);
  }
  return out;
}

variable_map assignments(const std::string& text, char separator) {
  variable_map out;
  std::istringstream entries(text);
  for (std::string each; std::getline(entries, each, separator);)
    if (const auto equals = each.find('='); equals != std::string::npos)
      out[each.substr(0, equals)] = each.substr(equals + 1);
  return out;
}

// systemd does not expand $PATH. That entry, like any other relative one, has found nothing under Pacemaker either.
std::string absolute_entries(const std::string& path) {
  std::string out;
  std::istringstream entries(path);
  for (std::string each; std::getline(entries, each, ':');)
    if (each.starts_with('/')) out += (out.empty() ? "" : ":") + each;
  return out;
}

void add_variables(node_environment& out, variable_map given) {
  if (const auto path = given.find("PATH"); path != given.end()) path->second = absolute_entries(path->second);
  for (const auto& [name, text] : given) {
    if (!is_for_agents(name, text)) continue;
    if (const auto fault = conf::check_variable(name, text))
      out.left_out[printable(name)] = fault->what;
    else if (!valid_utf8(text))
      out.left_out[name] = "the value is not UTF-8";
    else if (out.variables.size() == conf::max_variables)
      out.left_out[name] = fmt::format("at most {} variables are allowed", conf::max_variables);
    else
      out.variables[name] = text;
  }
}

// systemd shows LimitX (the hard limit) and LimitXSoft for a unit, and DefaultLimitX and DefaultLimitXSoft for itself.
void add_limits(node_environment& out, variable_map shown) {
  for (const auto& [name, hard] : variable_map(shown)) {
    if (!name.starts_with("Limit") || !shown.contains(name + "Soft")) continue;
    const auto soft = shown[name + "Soft"];
    if (hard != shown["Default" + name] || soft != shown["Default" + name + "Soft"])
      out.limits[name] = soft == hard ? hard : soft + ":" + hard;
  }
}

// As it is written. Nothing if the file does not have the key.
std::optional<std::string> umask_in(const std::string& node_file) {
  conf::diagnostics faults;
  const auto root = conf::parse(node_file, faults);
  const auto* key = root ? conf::find(std::get<conf::table>(root->content), "agent-umask") : nullptr;
  const auto* text = key == nullptr ? nullptr : std::get_if<std::string>(&key->held.content);
  return text == nullptr ? std::nullopt : std::optional(*text);
}

std::string name_list(const variable_map& variables) {
  std::string out;
  for (const auto& each : variables) out += (out.empty() ? "" : ", ") + each.first;
  return out;
}

} // namespace environment_detail

// The running process has the result of all environment files, drop-ins and systemd's own defaults, so nothing here
// needs to know their syntax or order.
std::string environment_script() {
  return R"sh(
pacemaker_pid=$(systemctl show --value --property=MainPID pacemaker)
pacemaker_variables=$(od -An -v -tx1 "/proc/$pacemaker_pid/environ") ||
  { echo "cannot read the environment of pacemaker.service. Check that it is running" >&2; exit 1; }
echo
echo "pacemaker-variables=$(echo "$pacemaker_variables" | tr -d ' \n')"
sed -n 's/^Umask:[[:space:]]*0/pacemaker-umask=/p' "/proc/$pacemaker_pid/status"
systemctl show pacemaker | grep '^Limit'
systemctl show | grep '^DefaultLimit'
)sh";
}

result<node_environment> parse_environment(const std::string& output) {
  using namespace environment_detail;
  node_environment out;
  if (output.empty()) return out;
  const auto lines = assignments(output, '\n');
  const auto digits = lines.find("pacemaker-variables");
  const auto given = digits == lines.end() ? std::nullopt : from_hex(digits->second);
  if (!given || !lines.contains("LimitNOFILE") || !lines.contains("DefaultLimitNOFILE"))
    return failure("the environment of pacemaker.service was not read completely. Run the command again");
  add_variables(out, assignments(*given, '\0'));
  add_limits(out, lines);
  if (const auto mode = lines.find("pacemaker-umask"); mode != lines.end()) out.umask = mode->second;
  if (!out.umask.empty() && (out.umask.size() != 3 || out.umask.find_first_not_of("01234567") != std::string::npos))
    return failure("the umask of pacemaker.service was not read correctly. Run the command again");
  return out;
}

result<std::string> with_environment(const std::string& node_file, const node_environment& found) {
  using namespace environment_detail;
  auto wanted = conf::environment_in(node_file);
  if (!wanted) return failure("node.toml is not valid. Run `troupe check /etc/troupe/node.toml`");
  variable_map added;
  std::string lines;
  for (const auto& [name, text] : found.variables) {
    if (!wanted->emplace(name, text).second) continue;
    added.emplace(name, text);
    lines += name + " = " + conf::toml_text(conf::value{{}, text}) + "\n";
  }
  auto out = node_file;
  if (!found.umask.empty() && !umask_in(node_file)) // a top-level key must precede all tables
    out = fmt::format("agent-umask = \"{}\"\n{}", found.umask, node_file);
  if (lines.empty()) return out;
  out += "\n";
  const auto header = ("\n" + out).find("\n[environment]");
  if (header == std::string::npos)
    out += "[environment]\n" + lines;
  else
    out.insert(out.find('\n', header) + 1, lines);
  // TOML has other ways to write the table, and these cannot be extended.
  if (conf::environment_in(out) != wanted)
    return failure("cannot add variables to `environment` in node.toml. Add them yourself: " + name_list(added));
  return out;
}

std::string install_limits_script(const node_environment& found) {
  if (found.limits.empty()) return remove_limits_script();
  std::string text = "# The limits of pacemaker.service, for the agents. `troupe takeover --undo` removes this file.\n"
                     "[Service]\n";
  for (const auto& [name, limit] : found.limits) text += name + "=" + limit + "\n";
  return fmt::format("drop_in={} drop_in_text={}", limits_drop_in, shell_quoted(text)) + R"sh(
mkdir -p -m 755 "${drop_in%/*}"
printf %s "$drop_in_text" >"$drop_in.new"
chmod 644 "$drop_in.new"
sync "$drop_in.new"
mv "$drop_in.new" "$drop_in"
sync "${drop_in%/*}"
systemctl daemon-reload
)sh";
}

std::string remove_limits_script() {
  return fmt::format("drop_in={}", limits_drop_in) + R"sh(
if [ -e "$drop_in" ] || [ -e "$drop_in.new" ]; then
  rm -f "$drop_in" "$drop_in.new"
  rmdir --ignore-fail-on-non-empty "${drop_in%/*}"
fi
if [ "$(systemctl show --value --property=NeedDaemonReload trouped)" = yes ]; then systemctl daemon-reload; fi
)sh";
}

environment_lines environment_report(const std::string& node, const std::string& node_file,
                                     const node_environment& found) {
  using namespace environment_detail;
  environment_lines out;
  const auto present = conf::environment_in(node_file).value_or(variable_map{});
  variable_map carried;
  for (const auto& [name, text] : found.variables) {
    if (const auto own = present.find(name); own == present.end() || own->second == text)
      carried.emplace(name, text);
    else
      out.lost.push_back(fmt::format("{} has another value in node.toml on {} than under Pacemaker. Agents will get "
                                     "the value from node.toml",
                                     name, node));
  }
  for (const auto& [name, why] : found.left_out)
    out.lost.push_back(fmt::format("Agents on {} will not get Pacemaker's variable {}: {}", node, name, why));
  if (!carried.empty())
    out.carried.push_back(fmt::format("Variables for [environment] in node.toml on {}: {}", node, name_list(carried)));
  const auto own_umask = umask_in(node_file).value_or(found.umask);
  if (!found.umask.empty() && own_umask != found.umask)
    out.lost.push_back(fmt::format("Agents on {} will get the umask {} from node.toml. Under Pacemaker it is {}", node,
                                   own_umask, found.umask));
  else if (!found.umask.empty())
    out.carried.push_back(fmt::format("agent-umask in node.toml on {}: {}", node, found.umask));
  std::string limits;
  for (const auto& [name, limit] : found.limits) limits += (limits.empty() ? "" : ", ") + name + "=" + limit;
  if (!limits.empty()) out.carried.push_back(fmt::format("Limits for trouped.service on {}: {}", node, limits));
  return out;
}

} // namespace troupe::cli::takeover

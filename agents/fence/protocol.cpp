#include "agents/fence/protocol.hpp"

#include "agents/fence/own_key.hpp"
#include "agents/fence/parameters.hpp"
#include "agents/fence/status_line.hpp"
#include "agents/text.hpp"
#include "messages/config/plugs.hpp"
#include "messages/config/secret_reference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <unistd.h>

namespace troupe::agents::fence {

namespace protocol_detail {

constexpr int status_on = 0, status_off = 2;

bool with_target(action a) {
  return a == action::on || a == action::off || a == action::reboot || a == action::status;
}

// The operator's, under any name of it, else the agent's default.
duration seconds_of(const config::parameters& params, const metadata* described, std::string_view name) {
  std::optional<duration> found;
  const auto* known = described == nullptr ? nullptr : described->find(name);
  if (known != nullptr && known->usual) found = parse_time(*known->usual);
  if (const auto* given = value_of(params, name))
    if (auto time = seconds_in(*given)) found = time;
  return std::min(found.value_or(duration{}), longest_asked);
}

// As the agent knows them: one that it does not know any more goes under its present name, unless that is given too.
config::parameters as_known(const config::parameters& given, const metadata* described) {
  if (described == nullptr) return given;
  config::parameters out;
  for (const auto& [name, value] : given) {
    const auto* known = described->called(name);
    if (known == nullptr || known->name == name)
      out[name] = value;
    else if (!given.contains(known->name))
      out.emplace(known->name, value);
  }
  return out;
}

// The fence-agents library starts each message with the time, which would make every repeat look like a new error.
std::string without_log_prefixes(std::string_view text) {
  constexpr std::string_view time = "0000-00-00 00:00:00,000 ", level = "ERROR: ";
  auto fits = [](char pattern, char c) { return pattern == '0' ? c >= '0' && c <= '9' : pattern == c; };
  std::string out;
  while (!text.empty()) {
    auto line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    text.remove_prefix(line.size());
    if (std::ranges::equal(time, line.substr(0, time.size()), fits)) {
      line.remove_prefix(time.size());
      if (line.starts_with(level)) line.remove_prefix(level.size());
    }
    out += line;
  }
  return out;
}

// Python prints "FILE:LINE: DeprecationWarning: TEXT", and then the source line with an indent.
std::string without_python_warnings(std::string_view text) {
  auto is_warning = [](std::string_view line) {
    auto location = line.substr(0, line.find(": "));
    auto category = line.substr(std::min(line.size(), location.size() + 2));
    category = category.substr(0, category.find(": "));
    auto last = location.find_last_not_of("0123456789");
    return last != std::string_view::npos && last + 1 < location.size() && location[last] == ':' &&
           category.ends_with("Warning") && category.find(' ') == std::string_view::npos;
  };
  std::string out;
  for (bool after_warning = false; !text.empty();) {
    auto line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    text.remove_prefix(line.size());
    bool is_source = after_warning && line.starts_with("  ");
    after_warning = is_warning(line);
    if (!after_warning && !is_source) out += line;
  }
  return out;
}

std::string said_by(const exited& e) {
  auto text = sentence(without_log_prefixes(without_python_warnings(e.error_output)));
  if (text.empty()) text = sentence(e.output);
  return text.empty() ? "" : ": " + text;
}

} // namespace protocol_detail

using namespace protocol_detail;

std::string_view name_of(action a) {
  constexpr std::array<std::string_view, 7> names{"on", "off", "reboot", "status", "monitor", "list", "metadata"};
  return names.at(static_cast<std::size_t>(a));
}

result<std::vector<std::string>> candidates(const installation& where, const std::string& agent) {
  if (agent == own_agent) {
    std::error_code wrong;
    auto us = std::filesystem::read_symlink("/proc/self/exe", wrong);
    auto folder = us.parent_path();
    return std::vector<std::string>{folder / "troupe-fence-sbd",
                                    folder.parent_path() / "libexec/troupe/troupe-fence-sbd"};
  }
  if (!agent.starts_with("fence_") || agent.find('/') != std::string::npos)
    return failure("'" + agent + "' is not a fence agent name; names start with fence_");
  std::vector<std::string> paths;
  for (const auto& folder : where.folders) paths.push_back(folder + "/" + agent);
  return paths;
}

result<std::string> find(const installation& where, const std::string& agent) {
  auto paths = candidates(where, agent);
  if (!paths) return failure(paths.error().text);
  std::string tried;
  for (const auto& path : *paths) {
    if (::access(path.c_str(), X_OK) == 0) return path;
    bool there = ::access(path.c_str(), F_OK) == 0;
    tried += (tried.empty() ? "" : ", ") + path + (there ? ", which is not executable" : "");
  }
  return failure(fmt::format("{} is not installed (looked for {})", agent, tried));
}

result<command> call(const installation& where, const call_of& c) {
  auto lines = as_known(c.params, c.described);
  omit_false_flags(lines, c.described);
  drop_output_options(lines, c.what, c.described);
  lines["action"] = name_of(c.what);
  if (lacks_a_key(lines, c.described))
    if (auto key = own_key(); !key.empty()) lines["identity_file"] = std::move(key);
  if (with_target(c.what)) {
    auto target = target_names_of(c.described);
    for (const auto& other : target.others) lines.erase(other); // an agent believes the last that it reads
    lines.emplace("nodename", c.node); // some know another thing under this name, which the operator has given
    lines[target.name] = c.plug;
  }
  std::string input;
  for (const auto& [name, value] : lines) {
    if (value.find_first_of(std::string_view("\n\0", 2)) != std::string::npos)
      return failure(fmt::format("the value of '{}' has more than one line, which fence agents do not accept", name));
    input += name + "=" + value + "\n";
  }
  return command{{c.program}, base_environment(where.variables), std::move(input), c.timeout, c.grace};
}

target_names target_names_of(const agents::metadata* described) {
  if (described == nullptr) return {"plug", {"port"}};
  target_names out{"nodename", {}};
  for (const char* name : {"plug", "port", "uuid"})
    if (described->find(name) != nullptr) {
      out.name = name;
      break;
    }
  if (const auto* known = described->find(out.name)) out.others.insert(known->replaces.begin(), known->replaces.end());
  if (const auto* port = described->find("port"); port != nullptr && port->deprecated) out.others.insert("port");
  if (described->find("uuid") != nullptr) out.others.insert("uuid");
  out.others.erase(out.name);
  out.nodename_is_other = std::ranges::any_of(described->parameters, [&](const parameter& p) {
    return p.name != out.name && std::ranges::count(p.replaces, "nodename") > 0;
  });
  return out;
}

std::vector<std::string> target_names::given_in(const config::parameters& params) const {
  std::vector<std::string> all{name};
  all.insert(all.end(), others.begin(), others.end());
  std::erase_if(all, [&](const std::string& each) { return !params.contains(each); });
  if (all.empty() && !nodename_is_other && params.contains("nodename")) all.emplace_back("nodename");
  return all;
}

std::vector<std::string> plugs_of(const config::fence_device& d, const node_name& target,
                                  const agents::metadata* described) {
  if (auto named = d.plugs.find(target); named != d.plugs.end()) return config::plugs_in(named->second, d);
  if (auto own = target_names_of(described).given_in(d.params); d.targets.size() == 1 && !own.empty())
    return config::plugs_in(d.params.at(own.front()), d);
  return {target.text};
}

std::string with_address(const config::parameters& params, const std::string& error) {
  for (const char* name : {"ip", "ipaddr"})
    if (auto given = params.find(name); given != params.end() && config::secret_in(given->second).empty())
      return given->second + ": " + error;
  return error;
}

std::set<std::string> supplied_parameters() {
  return {"action", "plug", "port", "nodename"};
}

call_times times_of(const config::parameters& params, const agents::metadata* described) {
  call_times out;
  for (const char* name : {"login_timeout", "shell_timeout", "power_wait", "power_timeout"})
    out.call += seconds_of(params, described, name);
  return {std::min(out.call, longest_asked), seconds_of(params, described, "delay")};
}

power_read read_status(const outcome& how) {
  const auto* e = std::get_if<exited>(&how);
  if (e == nullptr || e->timed_out) return {power::unknown, failure_of(how)};
  if (e->status == status_on) return {power::on, {}};
  if (e->status != status_off) return {power::unknown, failure_of(how)};
  if (has_status_line(e->output, "off")) return {power::off, {}};
  return {power::unknown, "exit code 2, but the output does not contain OFF" + said_by(*e)};
}

std::string failure_of(const outcome& how) {
  if (const auto* no = std::get_if<not_started>(&how)) return sentence(no->reason);
  if (const auto* s = std::get_if<stuck>(&how)) return "stuck: " + sentence(s->what);
  const auto& e = std::get<exited>(how);
  if (e.timed_out) return "timed out" + said_by(e);
  if (e.status == 0) return {};
  return fmt::format("exit code {}{}", e.status, said_by(e));
}

} // namespace troupe::agents::fence

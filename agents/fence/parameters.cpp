#include "agents/fence/parameters.hpp"

#include "agents/fence/protocol.hpp"
#include "conf/password_patterns.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::agents::fence {

namespace parameter_detail {

// The flags of the agents in fence-agents 4.12, and one of later versions. `lanplus` is missing on purpose: its agents
// read the value.
// clang-format off
constexpr std::array known_flags{
    "aptpl", "baremetalsolution", "disable_http_filter", "disable_ssl", "earlyexit", "force", "graceful", "help",
    "inet4_only", "inet6_only", "insecure", "load_on_activate", "missing_as_off", "msi", "network_fencing", "notls",
    "port_as_ip", "pve_node_auto", "quiet", "readonly", "secure", "skip_race_check", "ssh", "ssl", "ssl_insecure",
    "ssl_secure", "stackdriver_logging", "sudo", "suppress_errors", "tls1.0", "use_cookies", "use_sudo", "verbose",
    "version"};
// clang-format on

// Without metadata, any other parameter with the value "false", "no" or "off" counts as a flag.
constexpr std::array known_values{"community", "lanplus", "login", "nodename", "passwd", "password", "username"};

bool must_be_omitted(const std::string& name, const std::string& value, const metadata* described) {
  if (flag_value(value) != false) return false;
  if (const auto* p = described_as(described, name)) return p->type == value_type::boolean && !is_on_by_default(*p);
  const auto canonical = canonical_name(name);
  if (std::ranges::count(known_flags, canonical) > 0) return true;
  const bool has_metadata = described != nullptr && !described->parameters.empty();
  return !has_metadata && canonical_value(value) != "0" && std::ranges::count(known_values, canonical) == 0;
}

// Without any of these flags, agents use plain HTTP. Only `ssl = false` may select that for a password.
// `ssl_insecure = false` asks for a verified certificate.
bool must_turn_tls_on(const config::parameters& params, const metadata* described) {
  if (const auto* ssl = value_of(params, "ssl"); ssl != nullptr && flag_value(*ssl).has_value()) return false;
  const auto* flag = described_as(described, "ssl");
  if (described != nullptr && flag == nullptr) return false;
  bool any_false = false;
  for (const char* name : {"ssl_insecure", "ssl_secure"}) {
    const auto* value = value_of(params, name);
    if (value != nullptr && flag_value(*value) == true) return false;
    any_false = any_false || (value != nullptr && flag_value(*value) == false);
  }
  const auto is_password = [](const auto& each) { return conf::is_secret_name(each.first); };
  return any_false || (flag != nullptr && !is_on_by_default(*flag) && std::ranges::any_of(params, is_password));
}

} // namespace parameter_detail

std::string canonical_name(std::string_view name) {
  std::string out(name);
  std::ranges::replace(out, '-', '_');
  return out;
}

std::string canonical_value(std::string_view value) {
  value = trimmed(value, ascii_whitespace);
  if (value.size() >= 2 && value.front() == '"' && value.back() == '"') value = value.substr(1, value.size() - 2);
  return lower_case(value);
}

std::optional<bool> flag_value(std::string_view value) {
  const auto word = canonical_value(value);
  if (word == "1" || word == "yes" || word == "on" || word == "true") return true;
  if (word == "0" || word == "no" || word == "off" || word == "false") return false;
  return std::nullopt;
}

const std::string* value_of(const config::parameters& params, std::string_view name) {
  const std::string* last = nullptr; // the agent keeps the last line that it reads
  for (const auto& [given, value] : params)
    if (canonical_name(given) == canonical_name(name)) last = &value;
  return last;
}

const parameter* described_as(const metadata* described, std::string_view name) {
  if (described == nullptr) return nullptr;
  if (const auto* exact = described->called(name)) return exact;
  for (const auto& p : described->parameters)
    if (canonical_name(p.name) == canonical_name(name)) return &p;
  return nullptr;
}

bool is_on_by_default(const parameter& p) {
  return p.usual && flag_value(*p.usual) == true;
}

void omit_false_flags(config::parameters& params, const metadata* described) {
  const bool adds_tls = parameter_detail::must_turn_tls_on(params, described);
  std::erase_if(
      params, [&](const auto& each) { return parameter_detail::must_be_omitted(each.first, each.second, described); });
  if (adds_tls) params["ssl"] = "1";
}

std::string unfit_flag(std::string_view agent, const config::parameters& params) {
  for (const auto& [name, value] : params) {
    if (value.empty() || flag_value(value) == false) continue;
    if (canonical_name(name) == "network_fencing") // fence_azure_arm then only blocks the network
      return fmt::format("{} with the parameter {} reports \"off\" while the machine may still run", agent, name);
    if (name == "baremetalsolution") // fence_gce can then only reset the machine
      return fmt::format("{} with the parameter {} never reports \"off\"", agent, name);
  }
  return {};
}

duration configured_waits(const config::parameters& params) {
  duration sum{};
  for (const char* name : {"delay", "power_wait", "stonith_status_sleep"})
    if (const auto* value = value_of(params, name)) sum += seconds_in(*value).value_or(duration{});
  return sum;
}

std::optional<duration> seconds_in(std::string_view value) {
  auto text = canonical_value(value);
  std::erase_if(text, [](char c) { return c == '+' || c == '_' || c == ' '; }); // as int() of Python
  auto time = parse_time(text);
  return time ? std::optional(std::min(*time, longest_asked)) : std::nullopt;
}

} // namespace troupe::agents::fence

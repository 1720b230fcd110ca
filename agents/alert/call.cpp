#include "agents/alert/call.hpp"

#include "agents/alert/run_as.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/text.hpp"
#include "messages/types/printable.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <ctime>
#include <strings.h>

namespace troupe::agents::alert {

namespace {

constexpr duration grace = std::chrono::seconds{5}; // between TERM and KILL
constexpr const char* speaks_as = "2.1.5";          // the release of Pacemaker whose contract this is
constexpr const char* usual_time = "%H:%M:%S.%6N";

std::int64_t microseconds_of(stamp when) {
  return std::chrono::duration_cast<std::chrono::microseconds>(when.time_since_epoch()).count();
}

std::string full_text(const event& e) {
  if (e.repeats == 0) return e.text;
  return fmt::format("{} ({} {} time{})", e.text, e.ends_fault ? "the fault returned and ended" : "repeated", e.repeats,
                     e.repeats == 1 ? "" : "s");
}

std::map<std::string, std::string> told(const config::alert& a, const std::string& recipient, const event& e) {
  auto out = e.facts;
  for (auto& [name, value] : out) value = printable(value); // programs write them to logs and mail
  auto micro = microseconds_of(e.when);
  out["kind"] = config::name_of(e.kind);
  out["event"] = traits_of(e.type).name;
  out["severity"] = config::name_of(traits_of(e.type).severity);
  out["text"] = printable(full_text(e));
  out["repeats"] = std::to_string(e.repeats);
  out["version"] = speaks_as;
  out["recipient"] = recipient;
  out["node"] = e.node;
  out["node_sequence"] = std::to_string(e.at.value);
  out["timestamp"] = time_text(e.when, a.timestamp_format);
  out["timestamp_epoch"] = std::to_string(micro / 1'000'000);
  out["timestamp_usec"] = std::to_string(micro % 1'000'000);
  return out;
}

command program_call(const config::alert& a, const std::string& recipient, const event& e,
                     const cluster_commands& commands) {
  command out;
  out.arguments = {a.program};
  out.output_is_prose = true;
  out.environment = base_environment(commands.variables, commands.folder);
  for (const auto& each : a.params)
    if (each.first == "LANG" || each.first.starts_with("LC_")) out.environment.erase("LC_ALL"); // it overrides them
  for (const auto& [name, value] : a.params) out.environment[name] = value;
  if (!commands.folder.empty()) out.environment["TROUPE_CONTROL"] = commands.control;
  for (const auto& [name, value] : told(a, recipient, e)) {
    out.environment["CRM_alert_" + name] = value;
    out.environment["CRM_notify_" + name] = value;
  }
  return out;
}

nlohmann::ordered_json json_body(const config::alert& a, const std::string& recipient, const event& e,
                                 const std::string& cluster) {
  nlohmann::ordered_json body{{"alert", a.name.text},  {"cluster", cluster},   {"kind", config::name_of(e.kind)},
                              {"node", e.node},        {"text", full_text(e)}, {"time", microseconds_of(e.when) / 1000},
                              {"command", e.at.value}, {"part", e.part}};
  if (!recipient.empty()) body["recipient"] = recipient;
  body["event"] = traits_of(e.type).name;
  body["severity"] = config::name_of(traits_of(e.type).severity);
  body["repeats"] = e.repeats;
  body["facts"] = e.facts;
  return body;
}

// Only `text`: some receivers reject unknown fields. Slack reads <...> as links and mentions.
nlohmann::ordered_json slack_body(const event& e, const std::string& cluster) {
  std::string text;
  for (char c : fmt::format("[{}] {}: {}", cluster, config::name_of(traits_of(e.type).severity), full_text(e)))
    text += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
  return {{"text", text}};
}

command hook_call(const config::alert& a, const std::string& recipient, event e, const std::string& cluster) {
  e.text = printable(e.text, "\n\t"); // the receiver decodes the JSON, and may print it
  for (auto& [name, value] : e.facts) value = printable(value, "\n\t");
  auto body = a.format == config::alert_format::slack ? slack_body(e, cluster) : json_body(a, recipient, e, cluster);
  command out;
  out.arguments = {web_client, "--disable", "--config", "-"}; // nobody's .curlrc
  out.environment = {{"PATH", "/usr/bin:/bin"}};
  // Who sends us elsewhere was not told: curl fails at the first redirection, and a password goes to no other host.
  out.input = fmt::format("url = {}\ngloboff\nsilent\nshow-error\nfail\nlocation\nmax-redirs = 0\n"
                          "proto = \"=http,https\"\nmax-time = {}\n",
                          curl_word(a.url), std::chrono::ceil<std::chrono::seconds>(a.timeout).count());
  // curl replaces its own headers, but would send both of two that it is given.
  if (std::ranges::none_of(a.params, [](const auto& p) { return ::strcasecmp(p.first.c_str(), "Content-Type") == 0; }))
    out.input += "header = \"Content-Type: application/json\"\n";
  // Without capath, Debian's curl would also trust the system's directory of certificates.
  if (!a.ca_file.empty()) out.input += "cacert = " + curl_word(a.ca_file) + "\ncapath = \"/dev/null\"\n";
  out.input += "proto-default = https\n"; // for a URL from a secret, which no validation has seen
  if (!a.proxy.empty()) out.input += "proxy = " + curl_word(a.proxy) + "\n";
  out.input += "write-out = \"%{http_code}\"\n";
  for (const auto& [name, value] : a.params)
    out.input += "header = " + curl_word(value.empty() ? name + ";" : name + ": " + value) + "\n";
  out.input += "data-binary = " + curl_word(body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)) + "\n";
  out.input += "output = \"/dev/null\"\n";
  return out;
}

// The status decides. curl has one exit code for all HTTP errors, and also fails if the connection breaks after a
// successful status, where a retry would send the event twice.
std::optional<call_result> result_of_status(const std::string& output) {
  int status = 0;
  std::from_chars(output.data(), output.data() + output.size(), status);
  if (status < 200) return std::nullopt;
  if (status < 300) return call_result{};
  const char* advice = status < 400                     ? ": a redirect is not followed. Use the final URL"
                       : status == 401 || status == 403 ? ": access was denied. Check the token or password"
                       : status == 404                  ? ": not found. Check the URL"
                                                        : "";
  return call_result{fmt::format("HTTP status {}{}", status, advice),
                     status / 100 == 4 && status != 408 && status != 429};
}

} // namespace

std::string time_text(stamp when, const std::string& format) {
  auto micro = microseconds_of(when);
  auto fraction = fmt::format("{:06}000", micro % 1'000'000); // nine digits
  std::string plain;
  const auto& wanted = format.empty() ? std::string(usual_time) : format;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    auto after = i + 1; // of the digits: "%N", "%3N", "%06N"
    while (wanted[i] == '%' && after < wanted.size() && std::isdigit(static_cast<unsigned char>(wanted[after])) != 0)
      ++after;
    if (wanted[i] != '%' || after == wanted.size() || wanted[after] != 'N') {
      plain += wanted[i];
      if (wanted[i] == '%' && i + 1 < wanted.size()) plain += wanted[++i]; // "%%N" has no fraction
      continue;
    }
    plain += after == i + 1 ? fraction : fraction.substr(0, static_cast<std::size_t>(wanted[after - 1] - '0'));
    i = after;
  }
  std::time_t seconds = micro / 1'000'000;
  std::tm parts{};
  ::localtime_r(&seconds, &parts);
  std::array<char, 256> room{};
  return {room.data(), std::strftime(room.data(), room.size(), plain.c_str(), &parts)};
}

command call_of(const config::alert& a, const std::string& recipient, const event& e, const std::string& cluster,
                const cluster_commands& commands) {
  auto out = a.program.empty() ? hook_call(a, recipient, e, cluster) : program_call(a, recipient, e, commands);
  out.timeout = a.timeout;
  out.grace = grace;
  return a.user.empty() ? out : as_user(a.user, std::move(out));
}

call_result result_of(const config::alert& a, const outcome& how) {
  constexpr int temporary_failure = 75; // EX_TEMPFAIL
  constexpr int cannot_execute = 126;   // from here on: the shell could not run a command, or a signal
  call_result out{fence::failure_of(how)};
  const auto* ended = std::get_if<exited>(&how);
  if (ended == nullptr || ended->timed_out) return out;
  if (a.program.empty()) return result_of_status(ended->output).value_or(out);
  out.refused = !out.failure.empty() && ended->status != temporary_failure && ended->status < cannot_execute;
  return out;
}

event trial(const config::alert& a, stamp now) {
  event e;
  e.kind = a.events.empty() ? config::alert_event::node : *a.events.begin();
  e.type = event_type::test;
  e.when = now;
  e.node = "no-node";
  e.text = "Test of alert " + a.name.text + ". No action is needed.";
  e.facts = {{"desc", e.text}};
  using enum config::alert_event;
  if (e.kind == node) e.facts["nodeid"] = "0";
  if (e.kind == fencing) e.facts.insert({{"task", "trial"}, {"rc", "0"}});
  if (e.kind == attribute) e.facts.insert({{"attribute_name", "trial"}, {"attribute_value", "0"}});
  if (e.kind == resource)
    e.facts.insert({{"rsc", "trial"},
                    {"task", "trial"},
                    {"interval", "0"},
                    {"target_rc", "0"},
                    {"rc", "0"},
                    {"status", "0"},
                    {"exec_time", "0"}});
  return e;
}

} // namespace troupe::agents::alert

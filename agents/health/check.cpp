#include "agents/health/check.hpp"

#include "agents/alert/run_as.hpp"
#include "agents/text.hpp"
#include "messages/config/virtual_ip.hpp"

#include <cerrno>
#include <sstream>

namespace troupe::agents::health {

static constexpr duration kill_grace = std::chrono::seconds{1};
static constexpr const char *curl = "/usr/bin/curl", *bash = "/bin/bash";

static std::string expanded(std::string text, const local_node& node) {
  auto replace = [&](std::string_view mark, const std::string& with) {
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + with.size()))
      text.replace(at, mark.size(), with);
  };
  replace("{node}", node.name);
  replace("{address}", node.address);
  return text;
}

// libcurl knows `localhost` without a lookup.
static bool is_plain_http(std::string_view url) {
  constexpr std::string_view scheme = "http://";
  if (!url.starts_with(scheme)) return false;
  url.remove_prefix(scheme.size());
  const auto host = url.starts_with('[') ? url.substr(1, url.find(']') - 1) : url.substr(0, url.find_first_of(":/?#"));
  return host == "localhost" || config::parse_virtual_ip(host);
}

// The URL may contain a token, so curl reads it from standard input.
static void set_http_call(command& out, const std::string& url, local_node node) {
  if (node.address.find(':') != std::string::npos) node.address = "[" + node.address + "]";
  // --disable ignores .curlrc. The environment is empty, so no proxy applies.
  // Unlike --write-out, --dump-header prints the status even if curl is killed later.
  out.arguments = {curl,          "--disable", "--silent",  "--show-error",  "--fail", "--globoff", "--proto",
                   "=http,https", "--output",  "/dev/null", "--dump-header", "-",      "--config",  "-"};
  out.input = "url " + curl_word(expanded(url, node)) + "\n";
  if (is_plain_http(expanded(url, node))) out.url = expanded(url, node);
}

// The status after any interim responses (1xx); 0: there is none.
static int final_status(const std::string& headers) {
  std::istringstream lines(headers);
  for (std::string line; std::getline(lines, line);) {
    std::string protocol;
    int status = 0;
    if (std::istringstream words(line); line.starts_with("HTTP/") && words >> protocol >> status && status >= 200)
      return status;
  }
  return 0;
}

static void set_tcp_call(command& out, const std::string& endpoint, const local_node& node) {
  auto colon = endpoint.rfind(':');
  auto host = expanded(endpoint.substr(0, colon), node);
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  out.arguments = {bash, "--norc", "-c", R"(: <>"/dev/tcp/$1/$2")", "tcp", host, endpoint.substr(colon + 1)};
  if (config::parse_virtual_ip(host))
    out.url = std::string(tcp_scheme) + (host.contains(':') ? "[" + host + "]" : host) + endpoint.substr(colon);
}

command program_for(const config::health_check& check, const local_node& node,
                    const std::map<std::string, std::string>& agent_environment) {
  command out{{}, {}, {}, check.timeout, kill_grace};
  if (check.command.empty()) {
    if (check.http.empty())
      set_tcp_call(out, check.tcp, node);
    else
      set_http_call(out, check.http, node);
    return out;
  }
  for (const auto& argument : check.command) out.arguments.push_back(expanded(argument, node));
  out.environment = agent_environment;
  out.output_is_prose = true;
  return out;
}

config::health_check check_of(const config::track& track) {
  return {track.http, track.tcp, track.command, track.timeout, std::nullopt};
}

command program_for(const config::track& track, const local_node& node,
                    const std::map<std::string, std::string>& environment) {
  auto out = program_for(check_of(track), node, environment);
  out.may_be_plain_script = true;
  return track.user.empty() ? out : alert::as_user(track.user, std::move(out));
}

std::optional<check_failure> failure_in(const config::health_check& check, const outcome& how) {
  auto target = check.command.empty() ? check.http.substr(0, check.http.find('?')) + check.tcp : check.command.front();
  auto cause = [&](const std::string& detail) { return sentence("health check " + target + " failed: " + detail); };
  if (const auto* left = std::get_if<stuck>(&how)) return check_failure{true, false, cause(left->what)};
  if (const auto* refused = std::get_if<not_started>(&how)) {
    bool transient = refused->error_number == EAGAIN || refused->error_number == ENOMEM;
    std::string program = !check.command.empty() ? "the command" : check.http.empty() ? bash : curl;
    return check_failure{false, transient, cause("cannot run " + program + ": " + refused->reason)};
  }
  const auto& end = std::get<exited>(how);
  // The status decides. With many scripts behind inetd, curl fails because the connection breaks after the status, or
  // succeeds because it ends before the headers do.
  const int status = check.http.empty() ? 0 : final_status(end.output);
  if (!end.timed_out && (status == 0 ? end.status == 0 : status < 400)) return std::nullopt;
  auto output = check.http.empty() ? end.error_output + end.output : end.error_output; // headers may have cookies
  auto detail = end.timed_out ? "no response" : output.substr(0, output.find('\n'));
  if (end.timed_out && status != 0) detail = "status " + std::to_string(status) + ", but the response did not end";
  if (detail.empty())
    detail = status != 0 ? "status " + std::to_string(status) : "exit code " + std::to_string(end.status);
  return check_failure{end.timed_out, true, cause(detail), output};
}

} // namespace troupe::agents::health

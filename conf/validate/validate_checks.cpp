// Health checks. A check that can never pass would keep its resource down, so its target is validated strictly.
#include "conf/password_patterns.hpp"
#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"

#include <algorithm>

namespace troupe::conf::validation {

static std::string without_placeholders(std::string text) {
  for (std::string_view mark : {"{node}", "{address}"})
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark))
      text.replace(at, mark.size(), "host");
  return text;
}

static bool is_host_and_port(const std::string& text) {
  if (text.starts_with('[')) return parse_address(text).has_value();
  auto end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_");
  return end > 0 && end != std::string::npos && parse_address("127.0.0.1" + text.substr(end)).has_value();
}

static void check_url(subject& s, const key_path& at, const std::string& url) {
  constexpr auto example = R"(write a URL such as "http://{address}:8080/health")";
  if (!url.starts_with("http://") && !url.starts_with("https://")) return s.error(at, "invalid URL", example);
  auto start = url.find("//") + 2;
  auto server = url.substr(start, url.find_first_of("/?#", start) - start);
  auto forbidden = [](char c) { return static_cast<unsigned char>(c) <= ' ' || c == '{' || c == '}'; };
  if (server.find('@') != std::string::npos)
    s.error(at, "a password in the URL would be visible to other users", "use a `command` that reads it from a file");
  else if (std::ranges::any_of(url, forbidden))
    s.error(at, "contains white space or an unknown placeholder", "use {node}, {address} and percent-encoding");
  else if (!is_host_and_port(server) && !is_host_and_port(server + ":80"))
    s.error(at, "invalid host or port", example);
}

void check_test_target(subject& s, const key_path& at, const config::health_check& check) {
  if (!check.http.empty()) check_url(s, at / "http", without_placeholders(check.http));
  if (!check.tcp.empty() && !is_host_and_port(without_placeholders(check.tcp)))
    s.error(at / "tcp", "invalid host or port", R"(write HOST:PORT, such as "{address}:80" or "[::1]:80")");
  if (!check.command.empty() && !check.command.front().starts_with('/'))
    s.error(at / "command", "the program is not an absolute path",
            R"(write a list such as ["/usr/bin/pg_isready", "-q"])");
  const auto is_masked = [](const std::string& text) { return text.find(mask) != std::string::npos; };
  if (is_masked(check.http) || std::ranges::any_of(check.command, is_masked))
    s.error(at, "contains the placeholder for a masked password", "write the password, or run `troupe config` as root");
}

void check_health_check(subject& s, const key_path& at, const config::resource& r) {
  const auto& check = r.check.value();
  if (!check.http.empty() + !check.tcp.empty() + !check.command.empty() != 1)
    s.error(at, "needs exactly one of http, tcp and command", R"(for example, write check = { tcp = "127.0.0.1:80" })");
  check_test_target(s, at, check);
  if (check.only_in == config::role::promoted && !r.promotable)
    s.error(at / "role", "only a promotable resource can be promoted", "remove it");
}

} // namespace troupe::conf::validation

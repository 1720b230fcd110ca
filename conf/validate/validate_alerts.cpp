#include "conf/validate/validation.hpp"
#include "messages/config/secret_reference.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace troupe::conf::validation {

static bool is_one_word(const std::string& text) {
  return std::ranges::none_of(text, [](unsigned char c) { return c <= ' '; });
}

void check_user_name(subject& s, const key_path& at, const std::string& user) {
  if (!is_one_word(user) || user.find_first_of(":/") != std::string::npos || user.starts_with('-'))
    s.error(at, "not a user name", "use a name from `getent passwd`; the user's own groups apply");
}

static void check_webhook(subject& s, const key_path& at, const config::alert& a) {
  const auto is_plain = [](const std::string& url) { return !url.empty() && config::secret_in(url).empty(); };
  if (is_plain(a.url) && !a.url.starts_with("https://") && !a.url.starts_with("http://"))
    s.error(at / "url", "not an HTTP URL", "start it with https:// or http://");
  if (!a.timestamp_format.empty())
    s.error(at / "timestamp-format", "applies only to programs; a webhook gets milliseconds since 1970", "remove it");
  if (!a.ca_file.empty() && a.url.starts_with("http://"))
    s.error(at / "ca-file", "has no effect on an http:// URL", "use https://, or remove ca-file");
  constexpr std::array<std::string_view, 4> schemes{"http://", "https://", "socks5://", "socks5h://"};
  auto has_scheme = [&](std::string_view scheme) { return a.proxy.starts_with(scheme) && a.proxy != scheme; };
  if (is_plain(a.proxy) && !(std::ranges::any_of(schemes, has_scheme) && is_one_word(a.proxy)))
    s.error(at / "proxy", "not a proxy URL", "use http://HOST:PORT, or https://, socks5:// or socks5h://");
}

static void check_program(subject& s, const key_path& at, const config::alert& a) {
  for (auto [key, is_set] : {std::pair{"ca-file", !a.ca_file.empty()}, std::pair{"proxy", !a.proxy.empty()},
                             std::pair{"format", a.format != config::alert_format::json}})
    if (is_set) s.error(at / key, "applies only to webhooks", "remove it, or use url instead of program");
}

static void check_alert(subject& s, const config::alert& a) {
  key_path at{"alert", a.name.text};
  if (a.program.empty() == a.url.empty())
    s.error(at, a.url.empty() ? "has neither program nor url" : "has both program and url",
            "set one of them: program = \"/usr/local/bin/alert\", or url = \"https://...\"");
  a.url.empty() ? check_program(s, at, a) : check_webhook(s, at, a);
  check_user_name(s, at / "user", a.user);
  std::set<std::string> recipients;
  for (std::size_t i = 0; i < a.recipients.size(); ++i)
    if (a.recipients[i].empty() || !recipients.insert(a.recipients[i]).second)
      s.error((at / "recipients")[i], a.recipients[i].empty() ? "is empty" : "duplicate recipient", "remove it");
  for (const auto& [name, value] : a.params) {
    if (!a.url.empty() && (name + value).find_first_of("\r\n") != std::string::npos)
      s.error(at / "params" / name, "an HTTP header cannot contain a line break", "use one line");
    if (!a.program.empty() && name.find('=') != std::string::npos)
      s.error(at / "params" / name, "not a valid environment variable name", "remove the '='");
  }
}

void check_alerts(subject& s) {
  for (const auto& a : s.c.alerts) check_alert(s, a);
}

} // namespace troupe::conf::validation

#include "conf/validate/validation.hpp"
#include "messages/config/secret_reference.hpp"

#include <set>

namespace troupe::conf::validation {

static void check_alert(subject& s, const config::alert& a) {
  key_path at{"alert", a.name.text};
  if (a.program.empty() == a.url.empty())
    s.error(at, a.url.empty() ? "says not how to tell it" : "names a program and a web address",
            "name one of them: program = \"/usr/local/bin/alert\", or url = \"https://...\"");
  if (!a.url.empty() && !a.url.starts_with("https://") && !a.url.starts_with("http://"))
    s.error(at / "url", "no address of a web server", "it begins with https:// or http://");
  if (!a.url.empty() && !a.timestamp_format.empty())
    s.error(at / "timestamp-format", "is for programs: a web server is told milliseconds since 1970", "remove it");
  std::set<std::string> recipients;
  for (std::size_t i = 0; i < a.recipients.size(); ++i)
    if (a.recipients[i].empty() || !recipients.insert(a.recipients[i]).second)
      s.error((at / "recipients")[i], a.recipients[i].empty() ? "is empty" : "the same recipient again", "remove it");
  for (const auto& [name, value] : a.params) {
    if (!config::secret_in(value).empty())
      s.error(at / "params" / name, "secrets are for resources and fence devices",
              "have the program read a file that is root's alone");
    if (!a.url.empty() && (name + value).find_first_of("\r\n") != std::string::npos)
      s.error(at / "params" / name, "more than one line, which no header has", "write one line");
    if (!a.program.empty() && name.find('=') != std::string::npos)
      s.error(at / "params" / name, "no name of an environment variable", "leave out the '='");
  }
}

void check_alerts(subject& s) {
  for (const auto& a : s.c.alerts) check_alert(s, a);
}

} // namespace troupe::conf::validation

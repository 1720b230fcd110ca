#include "conf/toml/units.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>

namespace troupe::conf {

namespace units_detail {

struct unit {
  std::string_view name;
  duration size;
};
constexpr std::array<unit, 6> all{{{"h", std::chrono::hours{1}},
                                   {"m", std::chrono::minutes{1}},
                                   {"s", std::chrono::seconds{1}},
                                   {"ms", std::chrono::milliseconds{1}},
                                   {"us", std::chrono::microseconds{1}},
                                   {"ns", std::chrono::nanoseconds{1}}}};
constexpr std::size_t writable = 4; // those that a file may use
constexpr unit day{"d", std::chrono::hours{24}}; // never written, because released versions cannot read it

const unit* readable_unit(std::string_view name) {
  if (name == day.name) return &day;
  for (std::size_t i = 0; i < writable; ++i)
    if (all.at(i).name == name) return &all.at(i);
  return nullptr;
}

bool is_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

// Letters, digits and the punctuation that file names of agents have.
bool is_agent_part(std::string_view part) {
  return !part.empty() && part.size() <= config::max_name && is_word(part.front()) &&
         std::all_of(part.begin(), part.end(),
                     [](char c) { return is_word(c) || c == '-' || c == '_' || c == '.' || c == '@'; });
}

// systemd writes other characters as \xNN, such as a dash in the path of a mount.
bool is_unit_name(std::string name) {
  for (std::size_t at = 0; (at = name.find("\\x", at)) != std::string::npos;) {
    const auto digits = name.substr(at + 2, 2);
    if (digits.size() != 2 || digits.find_first_not_of("0123456789abcdef") != std::string::npos) return false;
    name[at] = 'x';
  }
  return is_agent_part(name);
}

// An init script outside of /etc/init.d.
result<config::agent_ref> script_at(std::string_view path) {
  if (path.size() > config::max_name)
    return failure("the path is longer than " + std::to_string(config::max_name) + " bytes; link it into /etc/init.d");
  for (auto rest = path; !rest.empty();) {
    auto part = rest.substr(1, rest.find('/', 1) - 1);
    if (!is_agent_part(part)) return failure("write a plain path, such as \"lsb:/opt/shop/init\"");
    rest.remove_prefix(1 + part.size());
  }
  return config::agent_ref{"lsb", "", std::string(path)};
}

} // namespace units_detail

result<duration> parse_duration(std::string_view text) {
  return parse_duration_up_to(text, longest);
}

result<duration> parse_duration_up_to(std::string_view text, duration most) {
  using namespace units_detail;
  std::uint64_t count = 0;
  auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), count);
  auto name = text.substr(static_cast<std::size_t>(end - text.data()));
  const auto* found = readable_unit(name);
  if (fault == std::errc::invalid_argument || found == nullptr)
    return failure("write a whole number and ms, s, m, h or d, such as \"500ms\", \"10s\" or \"2m\"");
  if (fault != std::errc{} || count > static_cast<std::uint64_t>(most / found->size))
    return failure("use at most " + text_of(most));
  return found->size * static_cast<duration::rep>(count);
}

std::string text_of(duration d) {
  for (const auto& u : units_detail::all)
    if (d != duration::zero() && d % u.size == duration::zero())
      return std::to_string(d / u.size) + std::string(u.name);
  return "0s";
}

result<config::address> parse_address(std::string_view text) {
  static constexpr auto how = "write a literal address and a port: \"10.0.0.1:5410\" or \"[fd00::1]:5410\"";
  auto colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0) return failure(how);
  auto host = text.substr(0, colon), port = text.substr(colon + 1);
  bool six = host.size() > 2 && host.front() == '[' && host.back() == ']';
  std::string literal(six ? host.substr(1, host.size() - 2) : host);
  config::address a;
  auto [end, fault] = std::from_chars(port.data(), port.data() + port.size(), a.port);
  if (fault != std::errc{} || end != port.data() + port.size() || a.port == 0)
    return failure("use a port from 1 to 65535");
  std::array<unsigned char, 16> raw{};
  std::array<char, INET6_ADDRSTRLEN> canonical{};
  int family = six ? AF_INET6 : AF_INET;
  bool nul_inside = literal.find('\0') != std::string::npos;
  if (nul_inside || inet_pton(family, literal.c_str(), raw.data()) != 1) return failure(how);
  inet_ntop(family, raw.data(), canonical.data(), canonical.size());
  a.host = canonical.data();
  return a;
}

std::string text_of(const config::address& a) {
  bool six = a.host.find(':') != std::string::npos;
  return (six ? "[" + a.host + "]" : a.host) + ":" + std::to_string(a.port);
}

bool is_wildcard(const config::address& a) {
  return a.host == "0.0.0.0" || a.host == "::";
}

result<config::agent_ref> parse_agent(std::string_view text) {
  static constexpr auto how = "write STANDARD:PROVIDER:TYPE, such as \"ocf:heartbeat:IPaddr2\"";
  if (text.starts_with("lsb:/")) return units_detail::script_at(text.substr(text.find('/')));
  if (constexpr std::string_view prefix = "systemd:"; text.starts_with(prefix))
    if (std::string unit(text.substr(prefix.size())); units_detail::is_unit_name(unit))
      return config::agent_ref{"systemd", "", std::move(unit)};
  std::vector<std::string> parts;
  for (std::size_t from = 0;;) {
    auto colon = text.find(':', from);
    parts.emplace_back(text.substr(from, colon - from));
    if (!units_detail::is_agent_part(parts.back())) return failure(how);
    if (colon == std::string_view::npos) break;
    from = colon + 1;
  }
  bool has_provider = parts.front() == "ocf";
  if (parts.size() != (has_provider ? 3u : 2u)) return failure(how);
  return config::agent_ref{parts.front(), has_provider ? parts[1] : "", parts.back()};
}

std::string text_of(const config::agent_ref& a) {
  return a.standard + ":" + (a.provider.empty() ? "" : a.provider + ":") + a.type;
}

std::string name_fault(std::string_view name) {
  if (name.empty()) return "the name is empty";
  if (name.size() > config::max_name)
    return "the name has " + std::to_string(name.size()) + " bytes, and the limit is " +
           std::to_string(config::max_name);
  bool good = units_detail::is_word(name.front()) && std::all_of(name.begin(), name.end(), [](char c) {
                return units_detail::is_word(c) || c == '.' || c == '_' || c == '-';
              });
  return good ? "" : "a name must start with a letter or digit and contain only letters, digits, '.', '_' and '-'";
}

} // namespace troupe::conf

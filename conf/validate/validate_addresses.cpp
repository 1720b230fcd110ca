// Resources of the agent troupe:address. Their gate drops all traffic of the IP address, so a wrong one cuts a node
// off.
#include "conf/validate/validation.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <set>

namespace troupe::conf::validation {

namespace of_addresses {

// An address as 16 bytes in network order. An IPv4 address fills the first four.
class address_bits {
public:
  explicit address_bits(const config::virtual_ip& address) {
    ::inet_pton(address.is_v6() ? AF_INET6 : AF_INET, address.ip.c_str(), bytes_.data());
  }
  [[nodiscard]] unsigned byte(std::size_t index) const { return bytes_.at(index); }
  [[nodiscard]] bool all(std::uint32_t from, std::uint32_t to, bool set) const {
    for (auto bit = from; bit < to; ++bit)
      if (((byte(bit / 8) & (0x80U >> (bit % 8))) != 0) != set) return false;
    return true;
  }

private:
  std::array<std::uint8_t, 16> bytes_{};
};

bool is_link_local_v6(const config::virtual_ip& address) {
  const address_bits bits(address);
  return address.is_v6() && bits.byte(0) == 0xfe && (bits.byte(1) & 0xc0U) == 0x80;
}

// What the address is, if it is not one for a host. Otherwise empty.
std::string_view special_use(const config::virtual_ip& address) {
  const address_bits bits(address);
  const bool v6 = address.is_v6();
  const std::uint32_t length = v6 ? 128 : 32;
  if (v6 ? bits.all(0, length, false) : bits.byte(0) == 0) return "an unspecified address";
  if (v6 ? address.ip == "::1" : bits.byte(0) == 127) return "a loopback address";
  if (v6 ? bits.byte(0) == 0xff : (bits.byte(0) & 0xf0U) == 0xe0) return "a multicast address";
  if (v6 && bits.all(0, 80, false) && bits.all(80, 96, true)) return "an IPv4 address in IPv6 notation";
  // Both addresses of a /31 or /127 are for hosts (RFC 3021, RFC 6164).
  const bool has_reserved = address.prefix + 2 <= length;
  if (has_reserved && bits.all(address.prefix, length, false)) return "the address of the network";
  if (!v6 && bits.all(has_reserved ? address.prefix : 0, length, true)) return "a broadcast address";
  return {};
}

void check_interface(subject& s, const key_path& at, const std::string& name) {
  const auto is_forbidden = [](char c) { return static_cast<unsigned char>(c) <= ' ' || c == '/' || c == ':'; };
  if (name.empty() || name.size() > config::max_interface_name || name == "." || name == ".." ||
      std::ranges::any_of(name, is_forbidden))
    s.error(at, "invalid interface name", "write a name that `ip link` shows, such as \"eth0\"");
}

using ip_owners = std::map<std::string, std::string>; // by IP address: "node 'n1'"

// conf/conflicts finds these too, but `shared` exempts from that. A gate cannot be shared.
void check_ip(subject& s, const key_path& at, const config::resource& r, ip_owners& owners) {
  const auto address = config::parse_virtual_ip(r.params.at("ip"));
  if (!address)
    return s.error(at / "ip", "invalid IP address or prefix length", R"(write "10.0.0.200/24" or "fd00::200/64")");
  if (const auto use = special_use(*address); !use.empty())
    return s.error(at / "ip", address->ip + " is " + std::string(use), "choose a free address for a host");
  if (is_link_local_v6(*address) && !r.params.contains("interface"))
    s.error(at / "ip", "a link-local address needs an interface", "add interface = \"eth0\" to params");
  if (const auto [other, fresh] = owners.emplace(address->ip, "resource '" + r.name.text + "'"); !fresh)
    s.error(at / "ip", address->ip + " is already an address of " + other->second, "choose a free address");
}

void check_label(subject& s, const key_path& at, const config::resource& r) {
  const auto& label = r.params.at("label");
  if (label.empty() || label.size() > config::max_interface_name ||
      std::ranges::any_of(label, [](unsigned char c) { return c <= ' '; }))
    s.error(at, "invalid label", "write 1 to 15 characters without spaces, such as \"eth0:1\"");
  else if (const auto address = config::virtual_ip_of(r); address && address->is_v6())
    s.error(at, "Linux has no labels for IPv6 addresses", "remove it");
}

void check_parameters(subject& s, const key_path& at, const config::resource& r, ip_owners& owners) {
  const std::vector<std::string> known{"ip", "interface", "label"};
  for (const auto& [name, text] : r.params) {
    if (std::ranges::count(known, name) == 0)
      s.error(at / name, "troupe:address has no such parameter", suggestion(name, known, "its parameters"));
    else if (!config::secret_in(text).empty())
      s.error(at / name, "cannot be a secret", "write the value itself");
    else if (name == "ip")
      check_ip(s, at, r, owners);
    else if (name == "label")
      check_label(s, at / name, r);
    else
      check_interface(s, at / name, text);
  }
  if (!r.params.contains("ip"))
    s.error(at, "the parameter `ip` is missing", R"(add params = { ip = "10.0.0.200/24" })");
}

// Without the target: a command may contain a password.
std::string track_for(const config::health_check& check) {
  if (!check.command.empty()) return "track = { command = [...] }";
  return check.tcp.empty() ? R"(track = { http = "URL" })" : R"(track = { tcp = "HOST:PORT" })";
}

void check_options(subject& s, const key_path& at, const config::resource& r) {
  constexpr auto once = "an address runs on one node at a time";
  if (r.clone || r.numbered) s.error(at / "clone", once, "remove it");
  if (r.promotable) s.error(at / "promotable", "an address cannot be promoted", "remove it");
  if (!r.clone && !r.promotable && !r.numbered && s.many(*s.find(r.name.text)))
    s.error(at / "agent", once, "remove it from the cloned group, and use a [[colocation]]");
  if (r.accepts.contains(config::proof_kind::storage))
    s.error(at / "accepts", "storage fencing does not stop an address", "remove \"storage\"");
  if (r.check)
    s.error(at / "check", "an address has no health check of its own",
            "write " + track_for(*r.check) + " instead, which every node tests");
}

void check_tracks(subject& s, const key_path& at, const std::vector<config::track>& tracks) {
  for (std::size_t i = 0; i < tracks.size(); ++i) {
    const auto& t = tracks[i];
    const auto key = tracks.size() == 1 ? at : at[i];
    if (!t.http.empty() + !t.tcp.empty() + !t.command.empty() + !t.interface.empty() != 1)
      s.error(key, "needs exactly one of http, tcp, command and interface",
              R"(write one table for each, as in track = [{ tcp = "127.0.0.1:80" }, { interface = "eth1" }])");
    check_test_target(s, key, {t.http, t.tcp, t.command, t.timeout, {}});
    if (!t.interface.empty()) check_interface(s, key / "interface", t.interface);
    check_user_name(s, key / "user", t.user);
    if (!t.user.empty() && t.command.empty()) s.error(key / "user", "applies only to `command`", "remove it");
    if (t.required && t.weight != 0)
      s.error(key / "required", "a track with a weight only changes the score", "remove `required` or `weight`");
    for (const auto& node : t.nodes)
      if (config::find_node(s.c, node) == nullptr)
        s.warning(key / "nodes", "there is no node '" + node.text + "'", "correct the name, or remove it");
  }
}

} // namespace of_addresses

void check_addresses(subject& s) {
  of_addresses::ip_owners owners;
  for (const auto& n : s.c.nodes)
    for (const auto& a : n.addresses) owners.emplace(a.host, "node '" + n.name.text + "'");
  std::size_t count = 0;
  for (const auto& r : s.c.resources) {
    if (r.numbered && r.numbered->number > 0) continue;
    const key_path at{"resource", config::written_name(r)};
    if (!config::is_address(r)) {
      if (!r.tracks.empty())
        s.error(at / "track", "only the agent troupe:address supports it", "use `check` to test this resource");
      if (r.failback_delay != duration{})
        s.error(at / "failback-delay", "only the agent troupe:address supports it", "remove it, or use `stickiness`");
      continue;
    }
    if (++count == config::max_virtual_ips + 1)
      s.error(at / "agent", "too many addresses",
              "at most " + std::to_string(config::max_virtual_ips) + " are allowed");
    of_addresses::check_parameters(s, at / "params", r, owners);
    of_addresses::check_options(s, at, r);
    of_addresses::check_tracks(s, at / "track", r.tracks);
  }
}

} // namespace troupe::conf::validation

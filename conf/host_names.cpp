#include "conf/host_names.hpp"

#include "conf/toml/units.hpp"
#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::conf {

namespace host_names_detail {

constexpr std::size_t max_host_name = 253;
constexpr std::size_t max_failed_lookups = 4; // in one file; each may wait for a DNS timeout

bool is_v6(std::string_view ip) {
  return ip.find(':') != std::string_view::npos;
}

// A mistyped address such as 10.0.1 is not a name. getaddrinfo() would read it as 10.0.0.1.
bool is_host_name(std::string_view text) {
  auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  auto allowed = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.'; };
  if (text.ends_with('.')) text.remove_suffix(1);
  auto last = text.substr(text.rfind('.') + 1);
  return text.size() <= max_host_name && std::ranges::all_of(text, allowed) && std::ranges::any_of(last, is_letter) &&
         !last.starts_with("0x");
}

result<config::address> with_port(const std::string& ip, std::string_view port) {
  return parse_address((is_v6(ip) ? "[" + ip + "]:" : ip + ":") + std::string(port));
}

value* member(value& of, std::string_view key) {
  auto* entries = std::get_if<table>(&of.content);
  if (entries == nullptr) return nullptr;
  auto found = std::ranges::find(*entries, key, &entry::key);
  return found == entries->end() ? nullptr : &found->held;
}

// The reader reports all other faults.
void resolve_list(value* addresses, const key_path& key, const host_resolver& resolve, diagnostics& out) {
  auto* items = addresses == nullptr ? nullptr : std::get_if<list>(&addresses->content);
  if (items == nullptr || items->size() > config::max_addresses) return;
  for (std::size_t i = 0; i < items->size(); ++i) {
    auto* text = std::get_if<std::string>(&(*items)[i].content);
    if (text == nullptr || !is_host_name(text->substr(0, text->find(':')))) continue;
    if (auto address = parse_node_address(*text, resolve))
      *text = text_of(*address);
    else
      out.error((*items)[i].at, key[i], "invalid address", address.error().text);
  }
}

} // namespace host_names_detail

result<config::address> parse_node_address(std::string_view text, const host_resolver& resolve) {
  using namespace host_names_detail;
  auto port = std::to_string(default_port);
  if (auto bare = with_port(std::string(text), port)) return bare;
  std::string host(text);
  if (auto colon = text.rfind(':'); colon != std::string_view::npos && !text.ends_with(']')) {
    host = text.substr(0, colon);
    port = text.substr(colon + 1);
  }
  if (auto any = with_port("0.0.0.0", port); !any) return any;
  if (auto literal = parse_address(host + ":" + port)) return literal;
  if (!is_host_name(host))
    return failure(
        R"(write a host name or an IP address, and optionally a port: "n1", "10.0.0.1" or "[fd00::1]:5410")");
  if (!resolve) return failure("write an IP address instead of the host name");
  return resolve(host).and_then([&](const std::string& ip) { return with_port(ip, port); });
}

void resolve_host_names(value& root, const host_resolver& resolve, diagnostics& out) {
  using namespace host_names_detail;
  std::size_t failed = 0;
  host_resolver limited = [&](const std::string& name) -> result<std::string> {
    if (failed == max_failed_lookups) return failure("'" + name + "' was not looked up. Fix the other names first");
    auto found = resolve(name);
    if (!found) ++failed;
    return found;
  };
  resolve_list(member(root, "listen"), {"listen"}, limited, out);
  for (const char* kind : {"seed", "node"}) {
    auto* section = member(root, kind);
    auto* nodes = section == nullptr ? nullptr : std::get_if<table>(&section->content);
    if (nodes == nullptr || nodes->size() > config::max_nodes) continue;
    for (auto& n : *nodes) resolve_list(member(n.held, "addresses"), {kind, n.key, "addresses"}, limited, out);
  }
}

bool is_loopback(const std::string& ip) {
  return ip.starts_with("127.") || ip == "::1";
}

result<std::string> choose_address(const std::string& name, std::vector<std::string> found,
                                   const std::vector<std::string>& own) {
  using host_names_detail::is_v6;
  if (name != "localhost") std::erase_if(found, is_loopback);
  if (found.empty()) found = own;
  std::erase_if(found, [](const std::string& ip) { return ip.starts_with("fe80:"); });
  if (!std::ranges::all_of(found, is_v6)) std::erase_if(found, is_v6);
  std::set<std::string> distinct(found.begin(), found.end());
  if (distinct.size() == 1) return *distinct.begin();
  if (distinct.empty())
    return failure("'" + name + "' has no address that other nodes can reach. Fix /etc/hosts, or write the IP address");
  auto all = join_names(distinct);
  return failure("'" + name + "' has several addresses (" + all + "). Write the one to use");
}

} // namespace troupe::conf

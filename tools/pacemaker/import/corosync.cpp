#include "tools/pacemaker/import/corosync.hpp"

#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>

namespace troupe::pacemaker::import_cib {

namespace {

constexpr std::uint16_t our_port = 5410;
constexpr std::size_t max_section_depth = 16;
constexpr std::size_t max_quoted = 80; // bytes of a line in an error

std::string_view trimmed(std::string_view s) {
  constexpr std::string_view blank = " \t\r";
  auto from = s.find_first_not_of(blank);
  return from == std::string_view::npos ? std::string_view{} : s.substr(from, s.find_last_not_of(blank) - from + 1);
}

std::optional<std::int64_t> number(std::string_view s) {
  std::int64_t n = 0;
  auto [end, wrong] = std::from_chars(s.data(), s.data() + s.size(), n);
  if (wrong != std::errc{} || end != s.data() + s.size()) return std::nullopt;
  return n;
}

// One value; `path` is that of its section: "quorum.device.net". Others are Corosync's own affair.
bool take(corosync& c, const std::string& path, std::string_view key, std::string_view value) {
  if (path == "totem" && key == "cluster_name") c.cluster_name = value;
  if (path == "totem" && key == "token") {
    auto ms = number(value);
    if (!ms || *ms <= 0) return false;
    c.token = std::chrono::milliseconds{*ms};
  }
  if (path == "nodelist.node") {
    auto& n = c.nodes.back();
    if (key == "name") n.name = value;
    if (key == "quorum_votes" && value != "1") c.weighted = true;
    if (key == "nodeid") n.id = value;
    if (key.starts_with("ring") && key.ends_with("_addr")) n.addresses[std::string(key)] = value;
  }
  if (path == "quorum" && key == "two_node") c.two_node = value == "1";
  if (path == "quorum" && key == "wait_for_all") c.wait_for_all = value == "1";
  if (path == "quorum.device.heuristics" && key == "mode") c.heuristics = value != "off";
  if (path == "quorum" && key == "last_man_standing") c.last_man_standing = value == "1";
  if (path == "quorum" && key == "auto_tie_breaker") c.auto_tie_breaker = value == "1";
  if (path == "quorum.device" && key == "model") c.device_model = value;
  if (path == "quorum.device.net" && key == "host") c.device_host = value;
  return true;
}

// By its name, by its id in the CIB, or because its address is its name.
const corosync::node* entry_of(const node_name& ours, const corosync& c, const std::vector<cib::node>& from) {
  auto named = std::ranges::find(from, ours.text, [](auto& n) { return usable_name(n.uname); });
  for (auto& n : c.nodes) {
    if (!n.name.empty() ? cib::same_text(usable_name(n.name), ours.text)
                        : named != from.end() && !n.id.empty() && n.id == std::string_view{named->id})
      return &n;
    if (std::ranges::any_of(n.addresses, [&](auto& a) { return usable_name(a.second) == ours.text; })) return &n;
  }
  return nullptr;
}

std::optional<config::address> literal(const std::string& host) {
  auto text = host.find(':') == std::string::npos ? host : "[" + host + "]";
  auto a = conf::parse_address(fmt::format("{}:{}", text, our_port));
  return a ? std::optional{*a} : std::nullopt;
}

void add_witness(const corosync& c, draft& to) {
  if (c.device_model.empty()) return;
  if (c.device_model != "net" || c.device_host.empty()) {
    to.notes.push_back(
        {true, "quorum device", fmt::format("quorum.device: model \"{}\" is not supported", c.device_model)});
    return;
  }
  config::node w;
  w.name = node_name{"witness"};
  while (std::ranges::any_of(to.cluster.nodes, [&](auto& n) { return n.name == w.name; })) w.name.text += "-1";
  w.witness = true;
  w.restricted = true;
  auto at = literal(c.device_host);
  w.addresses = {at.value_or(config::address{"192.0.2.254", our_port})};
  for (std::size_t i = 0; i < w.key.bytes.size(); ++i) w.key.bytes[i] = static_cast<std::byte>('w'); // a stand-in
  to.notes.push_back({false, "quorum device",
                      fmt::format("{}: the qdevice host becomes the witness node {}: it runs `trouped` instead of "
                                  "corosync-qnetd{}",
                                  c.device_host, w.name.text, at ? "" : "; enter its IP address")});
  to.sections.push_back({conf::named_kind::node, w.name.text});
  to.cluster.nodes.push_back(std::move(w));
}

} // namespace

result<corosync> read_corosync(std::string_view text) {
  corosync out;
  std::vector<std::string> open; // sections
  std::string path;
  auto enter = [&] {
    path.clear();
    for (auto& s : open) path += (path.empty() ? "" : ".") + s;
  };
  std::size_t line = 0;
  bool recognized = false;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (text.find('\0') != std::string_view::npos) return failure("the file is UTF-16 or binary. Save it as UTF-8");
  while (!text.empty()) {
    auto end = std::min(text.find_first_of("\r\n"), text.size());
    auto said = trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + (text.substr(end, 2) == "\r\n" ? 2 : 1), text.size()));
    ++line;
    auto wrong = [&](std::string_view why) {
      return failure(fmt::format("line {}: {}: \"{}\"", line, why, said.substr(0, max_quoted)));
    };
    if (said.empty() || said.front() == '#') continue;
    if (std::ranges::any_of(said.substr(0, said.find(':')), [](char c) { return static_cast<unsigned char>(c) > 127; }))
      return wrong("the key contains a non-ASCII character, such as a no-break space");
    if (said.back() == '{') {
      if (open.size() == max_section_depth) return wrong("sections are nested too deeply");
      open.emplace_back(trimmed(said.substr(0, said.size() - 1)));
      enter();
      recognized = recognized || path == "totem" || path == "nodelist" || path == "quorum";
      if (path == "nodelist.node") out.nodes.emplace_back();
      if (out.nodes.size() > config::max_nodes) return wrong("too many nodes");
    } else if (said == "}") {
      if (open.empty()) return wrong("unmatched closing brace");
      open.pop_back();
      enter();
    } else {
      auto colon = said.find(':');
      if (colon == std::string_view::npos) return wrong("expected \"key: value\" or \"section {\"");
      if (!take(out, path, trimmed(said.substr(0, colon)), trimmed(said.substr(colon + 1))))
        return wrong("expected a number of milliseconds");
    }
  }
  if (!open.empty()) return failure(fmt::format("line {}: the section \"{}\" is not closed", line, open.back()));
  if (!recognized) return failure("no totem, nodelist or quorum section. Use /etc/corosync/corosync.conf of a node");
  return out;
}

void add_corosync(const corosync& c, const std::vector<cib::node>& from, draft& to) {
  auto note = [&](bool differs, const char* what, std::string text) {
    to.notes.push_back({differs, what, std::move(text)});
  };
  auto& cluster = to.cluster;
  if (cluster.name == "imported" && !c.cluster_name.empty()) cluster.name = usable_name(c.cluster_name);
  if (c.token) {
    cluster.tolerate = std::clamp<duration>(*c.token, conf::min_tolerate, conf::max_tolerate);
    if (cluster.tolerate != *c.token)
      note(true, "token",
           fmt::format("totem.token: {} is out of range; using {}", conf::text_of(*c.token),
                       conf::text_of(cluster.tolerate)));
  }
  std::set<const corosync::node*> met;
  for (auto& n : cluster.nodes) {
    auto* entry = entry_of(n.name, c, from);
    std::vector<config::address> known;
    std::vector<std::string> left_out;
    if (entry != nullptr) {
      met.insert(entry);
      for (auto& [ring, host] : entry->addresses)
        if (auto a = literal(host); a && known.size() < config::max_addresses)
          known.push_back(*a);
        else
          left_out.push_back(host);
    }
    if (known.empty()) {
      note(false, "address", fmt::format("{}: no IP address in corosync.conf; replace the placeholder", n.name.text));
      continue;
    }
    n.addresses = std::move(known);
    to.addresses_known = true;
    for (auto& host : left_out)
      note(true, "address",
           fmt::format("{}: {} is left out; a node can have up to {} IP addresses, and no host names", n.name.text,
                       host, config::max_addresses));
  }
  for (const auto& n : c.nodes)
    if (!met.contains(&n))
      note(true, "node",
           fmt::format("{}: in corosync.conf but not in the CIB; the node and its vote are left out",
                       !n.name.empty() ? n.name : "nodeid " + n.id));
  if (c.weighted)
    note(true, "quorum_votes",
         "nodelist.node.quorum_votes: left out; a node has one vote, or none with `voter = false`");
  if (c.last_man_standing)
    note(true, "last_man_standing",
         "quorum.last_man_standing: votes are adjusted when nodes leave gracefully, not "
         "when they fail");
  if (c.auto_tie_breaker)
    note(cluster.devices.empty(), "auto_tie_breaker",
         "quorum.auto_tie_breaker: in an even split, the half that fences the other half continues");
  auto provable = [&](auto& n) { return n.light || config::can_be_proved_dead(cluster, n.name); };
  if (c.two_node && c.device_model.empty() && !std::ranges::all_of(cluster.nodes, provable))
    note(true, "two_node",
         "quorum.two_node: only one node votes, so the other loses quorum if it fails; add power fencing or SBD for "
         "both nodes, or add a witness");
  if (c.two_node && c.wait_for_all == false)
    note(true, "wait_for_all",
         "quorum.wait_for_all: after both nodes were off, only the last survivor can start alone");
  if (!c.two_node && c.wait_for_all == true)
    note(false, "wait_for_all",
         "quorum.wait_for_all: the cluster starts with a majority, and waits up to boot-grace "
         "for the other nodes");
  if (c.heuristics)
    note(true, "quorum device",
         "quorum.device.heuristics: a witness runs no heuristics; use a location constraint "
         "on a node attribute");
  add_witness(c, to);
}

} // namespace troupe::pacemaker::import_cib

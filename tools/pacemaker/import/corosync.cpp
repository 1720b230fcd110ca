#include "tools/pacemaker/import/corosync.hpp"

#include "conf/saved_text.hpp"
#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/text.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace troupe::pacemaker::import_cib {

namespace {

constexpr std::uint16_t our_port = 5410;
constexpr std::size_t max_section_depth = 16;
constexpr std::size_t max_quoted = 80;                 // bytes of a line in an error
constexpr std::int64_t max_milliseconds = 0xFFFF'FFFF; // Corosync has 32 bits

constexpr std::string_view line_blanks = " \t\r";

// One value; `path` is that of its section: "quorum.device.net". Others are Corosync's own affair.
bool take(corosync& c, const std::string& path, std::string_view key, std::string_view value) {
  if (path == "totem" && key == "cluster_name") c.cluster_name = value;
  if (path == "totem" && (key == "token" || key == "token_coefficient" || key == "consensus")) {
    auto ms = parse_integer<std::int64_t>(value);
    if (!ms || *ms < 0 || *ms > max_milliseconds) return false;
    const duration time = std::chrono::milliseconds{*ms};
    if (key == "token_coefficient") c.token_coefficient = time;
    if (key == "token" && *ms > 0) c.token = time; // Corosync takes 0 as the default
    if (key == "consensus" && *ms > 0) c.consensus = time;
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
  if (path == "quorum" && key == "votes" && value != "1") c.weighted = true;
  if (path == "quorum" && key == "expected_votes") c.expected_votes = parse_integer<std::int64_t>(value);
  if (path == "quorum" && (key == "allow_downscale" || key == "expected_votes_tracking") && value == "1")
    c.tracks_votes = true;
  if (path == "quorum.device" && key == "votes") c.device_votes = parse_integer<std::int64_t>(value);
  if (path == "quorum.device.net" && key == "algorithm") c.device_has_lms = value == "lms";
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

void add_tolerance(const corosync& c, draft& to) {
  const auto silence = tolerated_silence(c, c.nodes.size());
  to.cluster.tolerate = std::clamp(silence, conf::min_tolerate, conf::max_tolerate);
  const bool fits = to.cluster.tolerate == silence;
  to.notes.push_back(
      {!fits, "token",
       fmt::format("totem.token and totem.consensus: Corosync tolerates a silence of {}{}", conf::text_of(silence),
                   fits ? ", and so does `tolerate`; lower it for a faster failover"
                        : ", which is out of range; using " + conf::text_of(to.cluster.tolerate))});
}

// `voters`: how many of Corosync's nodes there are.
void report_votes(const corosync& c, std::int64_t voters, bool all_can_be_fenced, draft& to) {
  auto differs = [&](const char* what, const char* text) { to.notes.push_back({true, what, text}); };
  const bool has_device = !c.device_model.empty();
  const auto device_votes = has_device ? c.device_votes.value_or(c.device_has_lms ? voters - 1 : 1) : 0;
  if (c.expected_votes.value_or(voters) != voters && c.expected_votes != voters + device_votes)
    differs("expected_votes", "quorum.expected_votes: left out; quorum is a majority of the configured voters");
  if (c.tracks_votes)
    differs("allow_downscale", "quorum.allow_downscale, quorum.expected_votes_tracking: left out; votes are adjusted "
                               "when nodes leave gracefully or are removed");
  if (device_votes > 1)
    differs("quorum device", "quorum.device: a witness has only one vote, so the last node cannot continue with it");
  if (has_device || !all_can_be_fenced || voters % 2 != 0) return;
  if (c.two_node && voters == 2) {
    if (c.wait_for_all.value_or(true))
      differs("wait_for_all", "quorum.two_node: after both nodes were off, the last survivor can start without its "
                              "peer; Corosync waits for both");
  } else if (!c.auto_tie_breaker) {
    differs("even split", "quorum: half of the nodes can fence the other half and continue; under Corosync they have "
                          "no quorum");
  }
}

} // namespace

duration tolerated_silence(const corosync& c, std::size_t listed_nodes) {
  const auto above_two = static_cast<std::int64_t>(std::max<std::size_t>(listed_nodes, 2) - 2);
  const duration token = c.token + c.token_coefficient * above_two;
  return token + c.consensus.value_or(std::chrono::floor<std::chrono::milliseconds>(token + token / 5));
}

result<corosync> read_corosync(std::string_view saved) {
  const auto normalized = conf::normalized_text(std::string(saved));
  if (!normalized) return std::unexpected(normalized.error());
  std::string_view text = *normalized;
  corosync out;
  std::vector<std::string> open; // sections
  std::string path;
  auto enter = [&] {
    path.clear();
    for (auto& s : open) path += (path.empty() ? "" : ".") + s;
  };
  std::size_t line = 0;
  bool recognized = false;
  while (!text.empty()) {
    auto end = std::min(text.find_first_of("\r\n"), text.size());
    auto said = trimmed(text.substr(0, end), line_blanks);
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
      open.emplace_back(trimmed(said.substr(0, said.size() - 1), line_blanks));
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
      if (!take(out, path, trimmed(said.substr(0, colon), line_blanks), trimmed(said.substr(colon + 1), line_blanks)))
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
  add_tolerance(c, to);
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
      note(left_out.size() > 1, "address",
           fmt::format("{}: no IP address in corosync.conf; replace the placeholder{}{}", n.name.text,
                       left_out.empty() ? "" : " with ", fmt::join(left_out, " and ")));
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
  const bool all_can_be_fenced = std::ranges::all_of(cluster.nodes, provable);
  const auto voters = std::ranges::count(cluster.nodes, false, &config::node::light);
  report_votes(c, voters, all_can_be_fenced, to);
  if (c.two_node && voters <= 2 && c.device_model.empty() && !all_can_be_fenced)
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

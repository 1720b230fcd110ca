#include "tools/agent_commands/cluster_text.hpp"

#include "agents/ocf/node_number.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

namespace troupe::agent_commands {

namespace {

using console::presence;

const std::vector<console::member_line>& members_of(const console::node_status& s) {
  static const std::vector<console::member_line> none;
  return s.cluster ? s.cluster->members : none;
}

} // namespace

const console::member_line* find_member(const console::cluster_status& c, const node_name& node) {
  auto found = std::ranges::find(c.members, node, &console::member_line::node);
  return found == c.members.end() ? nullptr : &*found;
}

bool is_unclean(const console::member_line& m) {
  return m.here == presence::lost || m.here == presence::suspected;
}

bool is_promoted(const console::holder_line& h) {
  return h.role == config::role::promoted && h.open != config::action::promote;
}

bool is_unconfirmed(const console::cluster_status& c, const console::holder_line& h) {
  const auto* m = find_member(c, h.node);
  bool offline = m != nullptr && m->here != presence::joined && m->here != presence::detached;
  return offline || h.now == console::phase::unknown;
}

std::string_view last_operation(const console::holder_line& h) {
  return name_of(h.open.value_or(is_promoted(h) ? config::action::promote : config::action::start));
}

void doubt_without_quorum(console::node_status& s) {
  if (!s.cluster || has_quorum(s) || !s.unled || *s.unled < 2 * s.cluster->limits.tolerate) return;
  for (auto& m : s.cluster->members) {
    bool reachable = m.node == s.node || std::ranges::any_of(s.links, [&](auto& l) { return l.peer == m.node && l.datagrams; });
    if (!reachable && (m.here == presence::joined || m.here == presence::detached)) m.here = presence::suspected;
  }
  if (s.cluster->no_quorum == config::no_quorum_policy::freeze) return;
  for (auto& h : s.cluster->holders) h.now = console::phase::unknown;
}

bool is_reported_online(const console::node_status& s, const console::member_line& m) {
  if (!m.always_fence) return m.here == presence::joined;
  // A daemon without a session may still be replaying its log, and show a fencing that is long past.
  return !m.boot_is_dead || !s.session || s.cluster->fencing == config::fencing_policy::off;
}

std::optional<std::string> controller_state(const console::node_status& s, const node_name& node) {
  auto& members = members_of(s);
  auto m = std::ranges::find(members, node, &console::member_line::node);
  if (m == members.end() || m->here != presence::joined) return std::nullopt;
  if (!has_quorum(s)) return "S_ELECTION";
  if (!s.session) return "S_PENDING";
  return s.replica.leader == node ? "S_IDLE" : "S_NOT_DC";
}

std::vector<std::string> partition_of(const console::node_status& s) {
  std::vector<std::string> out;
  for (auto& m : members_of(s))
    if (m.here == presence::joined) out.push_back(m.node.text);
  return out;
}

bool has_quorum(const console::node_status& s) {
  return !s.replica.leader.empty();
}

std::string page_of(const std::string& text, duration every) {
  std::string plain;
  for (char c : text) plain += c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '&' ? "&amp;" : std::string(1, c);
  return fmt::format("<!DOCTYPE html>\n<html><head><meta charset=\"utf-8\"><meta http-equiv=\"refresh\" content=\"{}\">"
                     "<title>Cluster status</title></head><body><pre>\n{}</pre></body></html>\n",
                     std::chrono::ceil<std::chrono::seconds>(every).count(), plain);
}

result<std::vector<numbered>> numbers_of(const console::node_status& s) {
  std::vector<numbered> out;
  for (auto& m : members_of(s)) {
    if (!m.configured) continue;
    numbered one{agents::ocf::node_number(m.node.text), m.node.text, m.here == presence::joined};
    auto same = std::ranges::find(out, one.number, &numbered::number);
    if (same != out.end())
      return failure(fmt::format("{} and {} have the same node ID, which is derived from the name: rename one of them",
                                 same->name, one.name));
    out.push_back(std::move(one));
  }
  return out;
}

} // namespace troupe::agent_commands

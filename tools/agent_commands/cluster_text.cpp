#include "tools/agent_commands/cluster_text.hpp"

#include "agents/ocf/node_number.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

namespace troupe::agent_commands {

namespace {

using console::presence;

const std::vector<console::member_line>& members_of(const console::node_status& s) {
  static const std::vector<console::member_line> none;
  return s.cluster ? s.cluster->members : none;
}
const std::vector<console::holder_line>& holders_of(const console::node_status& s) {
  static const std::vector<console::holder_line> none;
  return s.cluster ? s.cluster->holders : none;
}

std::string flag(bool b) {
  return b ? "true" : "false";
}

const console::service_line* service_of(const console::node_status& s, const resource_name& r) {
  if (!s.cluster) return nullptr;
  for (auto& one : s.cluster->services)
    if (one.resource == r) return &one;
  return nullptr;
}

bool is_promoted(const console::holder_line& h) {
  return h.role == config::role::promoted && h.open != config::action::promote;
}

// Nobody can confirm that the instance runs. Agents must not rely on it, for example as a primary to join.
bool is_unconfirmed(const console::node_status& s, const console::holder_line& h) {
  auto& members = members_of(s);
  auto m = std::ranges::find(members, h.node, &console::member_line::node);
  bool offline = m != members.end() && m->here != presence::joined && m->here != presence::detached;
  return offline || h.now == console::phase::unknown;
}

std::string role_of(const console::node_status& s, const console::holder_line& h) {
  // A lost primary keeps its role until it is fenced: the pgsql agent elects a successor as soon as it sees none.
  if (h.now == console::phase::unknown) return "Unknown";
  if (is_promoted(h)) return "Promoted";
  auto* service = service_of(s, h.resource);
  return service && service->wanted == config::role::promoted ? "Unpromoted" : "Started";
}

bool directed(const console::node_status& s, command::directive_kind kind, const std::string& subject) {
  return std::any_of(s.cluster->directives.begin(), s.cluster->directives.end(),
                     [&](auto& d) { return d.kind == kind && d.subject == subject; });
}

std::string node_xml(const console::node_status& s, const console::member_line& m) {
  bool online = is_reported_online(s, m);
  bool unclean = m.here == presence::lost || m.here == presence::suspected;
  return fmt::format(
      R"(    <node name="{0}" id="{6}" online="{1}" standby="{2}" maintenance="{3}" pending="false" unclean="{4}" expected_up="{1}" is_dc="{5}" type="{7}"/>)"
      "\n",
      m.node.text, flag(online), flag(directed(s, command::directive_kind::standby, m.node.text)),
      flag(directed(s, command::directive_kind::maintenance, m.node.text)), flag(unclean),
      flag(s.replica.leader == m.node), agents::ocf::node_number(m.node.text),
      m.light && m.always_fence ? "remote" : "member"); // Masakari must watch only hosts that are always fenced
}

// Agents grep for the attributes in this order, and that of PostgreSQL wants one between id and role.
std::string resource_xml(const console::node_status& s, const console::holder_line& h) {
  auto* service = service_of(s, h.resource);
  bool failed = h.now == console::phase::failed || h.now == console::phase::stop_failed;
  bool active = h.now != console::phase::starting && !is_unconfirmed(s, h);
  return fmt::format(
      R"(    <resource id="{}" nodes_running_on="1" role="{}" active="{}" orphaned="{}" blocked="{}" managed="{}" failed="{}"><node name="{}" id="{}"/></resource>)"
      "\n",
      h.resource.text, role_of(s, h), flag(active), flag(!service || service->now == console::service_state::removed),
      flag(h.now == console::phase::stop_failed), flag(!service || service->managed), flag(failed), h.node.text,
      agents::ocf::node_number(h.node.text));
}

} // namespace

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

std::string monitor_xml(const console::node_status& s) {
  std::string out =
      "<?xml version=\"1.0\"?>\n<pacemaker-result api-version=\"2.25\" request=\"crm_mon\">\n  <summary>\n";
  out += fmt::format("    <current_dc present=\"{}\" name=\"{}\" with_quorum=\"{}\"/>\n  </summary>\n  <nodes>\n",
                     flag(!s.replica.leader.empty()), s.replica.leader.text, flag(has_quorum(s)));
  for (auto& m : members_of(s))
    if (m.configured) out += node_xml(s, m);
  out += "  </nodes>\n  <resources>\n";
  for (auto& h : holders_of(s)) out += resource_xml(s, h);
  return out + "  </resources>\n  <status code=\"0\" message=\"OK\"/>\n</pacemaker-result>\n";
}

std::string monitor_text(const console::node_status& s) {
  std::string out = fmt::format("Current DC: {}\n", s.replica.leader.empty() ? "NONE" : s.replica.leader.text);
  for (auto& m : members_of(s))
    if (m.configured)
      out += fmt::format("Node {}: {}\n", m.node.text, is_reported_online(s, m) ? "online" : "OFFLINE");
  for (auto& h : holders_of(s)) out += fmt::format("{}\t{} {}\n", h.resource.text, role_of(s, h), h.node.text);
  return out;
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

std::optional<std::vector<std::string>> where_is(const console::node_status& s, const std::string& resource, bool quiet) {
  std::vector<std::string> out;
  if (!s.cluster) return out;
  std::set<resource_name> meant;
  for (auto& service : s.cluster->services)
    if (service.resource.text == resource || service.group == resource) meant.insert(service.resource);
  if (meant.empty() && s.cluster->left_out == 0) return std::nullopt;
  std::map<node_name, bool> promoted;
  for (auto& h : holders_of(s))
    if ((h.resource.text == resource || meant.contains(h.resource)) && !is_unconfirmed(s, h))
      promoted[h.node] |= is_promoted(h);
  for (auto& [node, is] : promoted)
    out.push_back(quiet ? node.text
                        : fmt::format("resource {} is running on: {}{}", resource, node.text, is ? " Master Promoted" : ""));
  return out;
}

std::vector<std::string> operations_of(const console::node_status& s, const std::string& resource,
                                       const std::string& node) {
  std::vector<std::string> out;
  for (auto& h : holders_of(s)) {
    if ((!resource.empty() && h.resource.text != resource) || (!node.empty() && h.node.text != node)) continue;
    auto what = h.open ? config::name_of(*h.open) : config::name_of(config::action::start);
    out.push_back(fmt::format("{0}: {1}: {0}_{2}_0 (node={3}, rc={4}): {5}", h.resource.text, role_of(s, h), what,
                              h.node.text, h.exit_code, h.open ? "pending" : "complete"));
  }
  return out;
}

bool is_settled(const console::node_status& s) {
  if (!has_quorum(s) || !s.cluster) return false;
  auto busy = [](auto& one) {
    return one.now == console::service_state::under_way || one.now == console::service_state::due ||
           one.now == console::service_state::not_placed;
  };
  return std::ranges::none_of(s.cluster->services, busy) &&
         std::ranges::none_of(s.cluster->holders, [](auto& h) { return h.open.has_value(); });
}

} // namespace troupe::agent_commands

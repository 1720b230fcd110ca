#include "tools/client/views/view.hpp"

#include "messages/console/status_rows.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/outages.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/status/survival.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fnmatch.h>
#include <map>
#include <set>

namespace troupe::cli {

namespace view_detail {

using console::cluster_status;
using console::presence;
using console::service_state;

// Of the daemon's state alone. view_of() adds the findings.
health health_of(const console::service_line& s) {
  if (s.too_many) return health::danger;
  switch (s.now) {
  case service_state::good: return health::good;
  case service_state::stopped: return health::off;
  case service_state::under_way:
  case service_state::not_placed:
  case service_state::removed: return health::busy;
  case service_state::due: return s.again ? health::bad : health::busy;
  case service_state::waits:
  case service_state::left_alone:
  case service_state::nowhere:
  case service_state::not_promoted: return health::bad;
  }
  return health::bad;
}

std::vector<std::string> nodes_of(const cluster_status& c, const console::service_line& s) {
  std::set<std::string> out;
  for (const auto& p : s.places) out.insert(p.node.text);
  for_each_holder(c, s.resource, [&](const console::holder_line& h) { out.insert(h.node.text); });
  return {out.begin(), out.end()};
}

bool on_standby(const cluster_status& c, const node_name& node) {
  return std::ranges::any_of(c.directives, [&](const console::directive_line& d) {
    return d.kind == command::directive_kind::standby && d.subject == node.text;
  });
}

health health_of(const cluster_status& c, const console::member_line& m) {
  switch (m.here) {
  case presence::joined: return on_standby(c, m.node) ? health::off : m.not_probed > 0 ? health::busy : health::good;
  case presence::detached: return health::busy;
  case presence::left: return on_standby(c, m.node) ? health::off : health::bad;
  case presence::never_seen:
  case presence::suspected:
  case presence::lost:
  case presence::down: return health::bad;
  }
  return health::bad;
}

held_row held_on(const console::holder_line& h) {
  held_row row{h.resource.text, h.ordinal, std::string(name_of(h.now)), health::bad};
  if (h.open && h.now != console::phase::unknown) {
    row.how = progress_word(*h.open);
    row.is = health::busy;
  } else if (h.now == console::phase::running) {
    row.how = h.role == config::role::promoted ? "promoted" : h.stands_in ? "stand-in" : "running";
    row.is = h.unready ? health::busy : health::good;
  } else if (h.now == console::phase::starting) {
    row.is = health::busy;
  }
  return row;
}

// A ban has no effect that a row shows, until a failover has nowhere to go.
std::vector<std::string> ban_lines(const cluster_status& c) {
  constexpr std::size_t max_lines = 4;
  std::vector<std::string> out;
  for (const auto& d : c.directives)
    if (d.kind == command::directive_kind::ban)
      out.push_back(fmt::format("{} is banned from {}{}{}", d.subject,
                                d.role == config::role::promoted ? "promotion on " : "", d.node.text,
                                d.expires ? " until " + date_text(*d.expires) : ""));
  if (const auto all = out.size(); all > max_lines) {
    out.resize(max_lines - 1);
    out.push_back(fmt::format("{} more bans. Run `troupe status` to list them", all - out.size()));
  }
  return out;
}

std::string part_of(const console::node_status& s, const console::member_line& m) {
  std::string part = m.witness ? "witness without a vote" : "non-voter";
  if (m.light) part = m.runs_in.empty() ? "light" : "guest in " + m.runs_in.text;
  for (const auto& v : s.cluster->voters)
    if (v.node == m.node)
      part =
          std::string(m.witness ? "witness" : "voter") + (v.as == console::standing::learner ? " (journal lost)" : "");
  return part + (m.node == s.replica.leader ? ", leader" : "");
}

std::string since_text(const console::member_line& m) {
  auto word = m.here == presence::detached ? "until " : "since ";
  auto more = m.since ? word + date_text(*m.since) : "";
  if (!m.evidence.empty()) more += ": " + m.evidence;
  if (!m.configured) more += " (no longer configured)";
  return more;
}

std::string number_or_none(std::uint64_t n) {
  return n == 0 ? "-" : std::to_string(n);
}

bool is_well(const service_row& row) {
  return row.is == health::good || row.is == health::off;
}

bool has_stalled(const console::node_status& s, const console::member_line& m) {
  return std::ranges::any_of(s.findings, [&](const auto& f) { return is_stall(f.kind) && f.node == m.node; });
}

std::string presence_text(const console::node_status& s, const console::member_line& m) {
  switch (m.here) {
  case presence::never_seen: return is_joining(s, m) ? "joining" : "never joined";
  case presence::joined: return has_stalled(s, m) ? "STALLED" : "online";
  case presence::detached: return "restarting";
  case presence::suspected: return "UNREACHABLE";
  case presence::lost:
    if (is_waited_for(*s.cluster, m.node)) return "UNCLEAN";
    return std::ranges::any_of(s.cluster->holders, [&](const auto& h) { return h.node == m.node && h.observed; })
               ? "UNREACHABLE"
               : "offline";
  case presence::down: return s.cluster->fencing == config::fencing_policy::off ? "offline" : "offline, fenced";
  case presence::left: break;
  }
  return "offline";
}

std::string mode_text(const cluster_status& c, const console::member_line& m) {
  const bool maintenance = find_directive(c, command::directive_kind::maintenance, m.node.text) != nullptr;
  return std::string(on_standby(c, m.node) ? ", standby" : "") + (maintenance ? ", maintenance" : "");
}

// Empty while the cluster is still forming.
std::string failover_line(const console::node_status& s) {
  if (std::ranges::any_of(s.cluster->members, [&](const auto& m) { return is_joining(s, m); })) return {};
  const auto verdict = survival_text(s);
  return verdict.empty() ? "" : "Failover: " + verdict;
}

} // namespace view_detail

using namespace view_detail;

std::vector<service_row> service_rows(const console::cluster_status& c) {
  std::vector<service_row> rows;
  std::set<std::string> groups_done;
  auto add = [&](const console::service_line& s) {
    rows.push_back({s.resource.text, s.group, runs_on(c, s), state_text(c, s), view_detail::health_of(s),
                    std::string(word_of(s.now)), nodes_of(c, s), 0});
  };
  for (const auto& s : c.services) {
    if (s.group.empty()) {
      add(s);
      continue;
    }
    if (!groups_done.insert(s.group).second) continue;
    for (const auto& member : c.services)
      if (member.group == s.group) add(member);
  }
  return rows;
}

std::vector<node_row> node_rows(const console::node_status& s) {
  std::vector<node_row> rows;
  const auto& c = *s.cluster;
  std::map<node_name, std::set<resource_name>> running;
  for (const auto& h : c.holders)
    if (h.now == console::phase::running) running[h.node].insert(h.resource);
  const bool quorate = quorum_of(s).state == console::quorum_state::yes;
  for (const auto& m : c.members) {
    const bool unreachable = !quorate && m.here == presence::joined && !is_reachable(s, m.node);
    rows.push_back({m.node.text,
                    (unreachable ? "UNREACHABLE" : presence_text(s, m)) + mode_text(c, m),
                    part_of(s, m),
                    number_or_none(m.session.value),
                    number_or_none(m.boot.value),
                    since_text(m),
                    m.evidence,
                    unreachable || has_stalled(s, m) ? health::bad
                    : is_joining(s, m)               ? health::busy
                                                     : view_detail::health_of(c, m),
                    running[m.node].size(),
                    {}});
    rows.back().site = m.site;
    for (const auto& h : c.holders)
      if (h.node == m.node) rows.back().holds.push_back(held_on(h));
  }
  return rows;
}

cluster_view view_of(const console::node_status& s) {
  cluster_view v;
  v.seen_by = s.node.text;
  v.leader = s.replica.leader.text;
  v.led = !v.leader.empty();
  auto judged = health_report_of(s);
  v.problems = std::move(judged.problems);
  if (!s.cluster) return v;
  const auto current = without_stale_reports(s);
  v.name = s.cluster->name;
  v.no_quorum = quorum_of(s).state == console::quorum_state::no;
  v.summary = summary_text(s, judged.fencing);
  v.last_failover = last_failover_text(s);
  v.survives = v.no_quorum ? "NO QUORUM: the data shown may be out of date" : failover_line(s);
  v.bans = ban_lines(*s.cluster);
  v.services = service_rows(*current.cluster);
  v.nodes = node_rows(current);
  const labels label(v.problems);
  for (auto& row : v.services) row.is = label.of(resource_name{row.name}, row.is);
  for (auto& row : v.nodes) row.is = label.of(node_name{row.name}, row.is);
  return v;
}

health health_of(console::urgency u) {
  switch (u) {
  case console::urgency::danger:
  case console::urgency::critical: return health::danger;
  case console::urgency::warning: return health::bad;
  case console::urgency::progress: return health::busy;
  case console::urgency::notice: break;
  }
  return health::off;
}

headline headline_of(const cluster_view& v) {
  if (v.no_quorum) return {"CRITICAL: no quorum", health::danger};
  const auto worst = worst_urgency(v.problems);
  std::size_t count = 0;
  for (const auto& p : v.problems) count += p.label <= console::urgency::warning;
  return {std::string(health_text(v.problems)) + (count > 0 ? ": " + counted(count, "problem") : ""),
          worst == console::urgency::notice ? health::good : health_of(worst)};
}

std::vector<service_row> folded(const std::vector<service_row>& rows, std::size_t room) {
  if (rows.size() <= room) return rows;
  std::vector<service_row> out;
  std::map<std::pair<std::string, std::string>, service_row> well; // by where they run, and how
  std::set<std::string> everywhere;
  std::size_t all = 0;
  for (const auto& row : rows) {
    if (!is_well(row)) {
      out.push_back(row);
      continue;
    }
    auto& sum = well.try_emplace({row.runs_on, row.state}, row).first->second;
    sum.name = counted(++sum.folded, "resource");
    sum.group.clear();
    everywhere.insert(row.nodes.begin(), row.nodes.end());
    ++all;
  }
  std::ranges::stable_sort(out, {}, &service_row::is);
  if (out.size() + well.size() <= std::max(room, out.size() + 1)) {
    for (auto& [where, sum] : well) out.push_back(std::move(sum));
  } else if (all > 0) {
    out.push_back({counted(all, "resource"),
                   "",
                   "on " + counted(everywhere.size(), "node"),
                   "OK",
                   health::good,
                   "good",
                   {everywhere.begin(), everywhere.end()},
                   all});
  }
  return out;
}

std::vector<std::string> state_words() {
  std::vector<std::string> out{wrong_state, running_state};
  for (auto s = service_state::good;; s = static_cast<service_state>(static_cast<int>(s) + 1)) {
    out.emplace_back(word_of(s));
    if (s == service_state::not_promoted) return out;
  }
}

bool wanted(const selection& of, const service_row& row) {
  auto matches = [&](const std::string& name) { return ::fnmatch(of.name.c_str(), name.c_str(), 0) == 0; };
  if (!of.name.empty() && !matches(row.name) && !(!row.group.empty() && matches(row.group))) return false;
  if (!of.node.empty() && std::ranges::find(row.nodes, of.node) == row.nodes.end()) return false;
  if (of.state == running_state) return row.word == word_of(service_state::good);
  return of.state.empty() || (of.state == wrong_state ? !is_well(row) : of.state == row.word);
}

bool wanted(const selection& of, const node_row& row) {
  return of.node.empty() || of.node == row.name;
}

console::cluster_status only(const selection& of, console::cluster_status c) {
  if (of.all()) return c;
  std::set<resource_name> kept;
  for (const auto& row : service_rows(c))
    if (wanted(of, row)) kept.emplace(row.name);
  auto other = [&](const auto& line) { return !kept.contains(line.resource); };
  std::erase_if(c.services, other);
  std::erase_if(c.holders, other);
  std::erase_if(c.failures, other);
  std::erase_if(c.waits, other);
  std::erase_if(c.overdue, other);
  if (!of.node.empty()) std::erase_if(c.members, [&](const auto& m) { return m.node.text != of.node; });
  return c;
}

labels::labels(const std::vector<problem>& problems) {
  for (const auto& p : problems) {
    add(p.cause);
    for (const auto& f : p.consequences) add(f);
  }
}

health labels::worse(const by_name& found, const std::string& name, health state) {
  const auto at = found.find(name);
  return at == found.end() ? state : std::min(at->second, state);
}

void labels::add(const console::finding& f) {
  const auto urgency = urgency_of(f);
  if (urgency == console::urgency::notice) return;
  const auto mark = [&](by_name& found, const std::string& name) {
    if (!name.empty()) found[name] = worse(found, name, health_of(urgency));
  };
  mark(resources_, f.resource.text);
  for (const auto& each : f.resources) mark(resources_, each.text);
  mark(devices_, f.device.text);
  // In a finding about a resource or a device, the node only says where it happened.
  const bool has_other_subject = !f.resource.empty() || !f.resources.empty() || !f.device.empty();
  if (entry_of(f.kind).scope == console::finding_scope::node || !has_other_subject) mark(nodes_, f.node.text);
}

} // namespace troupe::cli

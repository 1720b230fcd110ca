// What is wrong first, then services with their nodes, then nodes, then what the cluster survives.
#include "tools/client/screens/page.hpp"
#include "tools/client/views/status/status_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

namespace troupe::screens {

namespace overview_detail {

using cli::health;

std::size_t lines_in(const std::vector<row>& rows) {
  std::size_t out = 0;
  for (const auto& r : rows) out += r.lines.size();
  return out;
}

// Whole, if that leaves half of the page to the services; else as much of each as does.
std::vector<row> wrong_rows(const cli::cluster_view& v, extent room) {
  std::vector<row> out;
  for (std::size_t most : {10U, 6U, 4U, 3U, 2U, 1U}) {
    out.clear();
    for (const auto& each : v.problems)
      if (each.label != console::urgency::notice) out.push_back(problem_row(each, room.columns, most));
    if (lines_in(out) <= room.lines / 2) break;
  }
  return out;
}

void add_findings(std::vector<row>& out, const cli::cluster_view& v, extent room) {
  auto wrong = wrong_rows(v, room);
  if (wrong.empty())
    return out.push_back({{{{" ", look::plain}, mark_of(health::good), {" No problems", look::good}}}, {}});
  out.push_back(
      {{heading(cli::worst_urgency(v.problems) == console::urgency::progress ? "IN PROGRESS" : "PROBLEMS")}, {}});
  std::ranges::move(wrong, std::back_inserter(out));
}

constexpr std::size_t state_width = 15; // of a node's, and least of where a service runs

void add_services(std::vector<row>& out, const std::vector<cli::service_row>& rows, std::size_t names,
                  std::size_t columns) {
  std::size_t places = state_width;
  for (const auto& r : rows) places = std::max(places, columns_of(r.runs_on));
  places = std::min(places, columns * 3 / 10);
  std::string group;
  for (const auto& s : rows) {
    if (!s.group.empty() && s.group != group)
      out.push_back({{fit(line{{"   " + s.heading(), look::strong}}, columns)}, "service/" + s.group});
    group = s.group;
    auto name = (group.empty() ? "" : "  ") + s.name;
    auto id = s.folded > 0 ? "folded/" + s.runs_on : "service/" + s.name;
    bool calm = s.is == health::good || s.is == health::off;
    line l{{" ", look::plain},
           mark_of(s.is),
           {" " + fit(name, names) + "  ", s.folded > 0 ? look::faint : look::plain},
           {fit(s.runs_on, places) + "  ", look::plain},
           {clean(s.state), calm ? look::faint : look_of(s.is)}};
    out.push_back({{fit(l, columns)}, std::move(id)});
  }
}

line node_line(const cli::node_row& n, std::size_t names, std::size_t columns) {
  std::set<std::string> held; // also those that are starting, have failed, or may still run on an unclean node
  for (const auto& h : n.holds) held.insert(h.service);
  auto count = fmt::format("{} resource{}", held.size(), held.size() == 1 ? "" : "s");
  line l{{" ", look::plain},
         mark_of(n.is),
         {" " + fit(n.name, names) + "  ", look::plain},
         {fit(n.state, state_width) + "  ", n.is == health::good ? look::plain : look_of(n.is)},
         {fit(n.part, 13) + "  ", look::faint},
         {fit(count, 13) + " ", look::plain},
         {clean((n.site.empty() ? "" : "site " + n.site + "  ") + n.why), look::faint}};
  return fit(l, columns);
}

void add_nodes(std::vector<row>& out, const cli::cluster_view& v, std::size_t names, std::size_t columns,
               std::size_t most) {
  std::size_t well = 0;
  bool folds = v.nodes.size() > most;
  for (const auto& n : v.nodes) {
    if (folds && n.is == health::good && n.name != v.leader) {
      ++well;
      continue;
    }
    out.push_back({{node_line(n, names, columns)}, "node/" + n.name});
  }
  if (well > 0)
    out.push_back(
        {{fit(line{{" ", look::plain}, mark_of(health::good), {fmt::format(" {} nodes online", well), look::faint}},
              columns)},
         "folded/nodes"});
}

bool filtered_out(const place& p, const cli::service_row& s) {
  return !p.filter.empty() &&
         (s.name + " " + s.group + " " + s.runs_on + " " + s.state).find(p.filter) == std::string::npos;
}

// Of services and nodes alike, so that their columns stand below each other.
std::size_t width_of_names(const cli::cluster_view& v, std::size_t columns) {
  std::size_t out = 14; // "1234 resources"
  for (const auto& s : v.services) out = std::max(out, columns_of(s.name) + (s.group.empty() ? 0 : 2));
  for (const auto& n : v.nodes) out = std::max(out, columns_of(n.name));
  return std::min(out, columns * 2 / 5);
}

// An empty line between the parts, where there is room for all of them.
void set_apart(std::vector<row>& rows, std::size_t room) {
  std::vector<row> out;
  auto is_heading = [](const row& r) {
    return !r.lines.empty() && !r.lines[0].empty() && r.lines[0][0].how == look::title;
  };
  auto parts = static_cast<std::size_t>(std::ranges::count_if(rows, is_heading));
  if (lines_in(rows) + parts > room) return;
  for (auto& r : rows) {
    if (is_heading(r) && !out.empty()) out.push_back({{line{}}, {}});
    out.push_back(std::move(r));
  }
  rows = std::move(out);
}

} // namespace overview_detail

using namespace overview_detail;

row problem_row(const cli::problem& p, std::size_t columns, std::size_t max_lines) {
  row r{{}, "finding/" + key_of(p)};
  auto texts = cli::detail_lines(p);
  texts.insert(texts.begin(), p.cause.what);
  for (const auto& text : texts) {
    if (r.lines.size() >= max_lines) break;
    for (const auto& part : wrap(clean(text), columns - 4, max_lines - r.lines.size()))
      r.lines.push_back({{" ", look::plain},
                         r.lines.empty() ? mark_of(cli::health_of(p.label)) : piece{" ", look::plain},
                         {" " + part, p.label == console::urgency::notice ? look::faint : look::plain}});
  }
  return r;
}

std::vector<row> overview_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  if (!k.status) return out;
  auto v = cli::view_of(*k.status);
  std::erase_if(v.services, [&](const auto& s) { return filtered_out(p, s); });
  add_findings(out, v, room);
  auto names = width_of_names(v, room.columns);
  std::vector<row> rest;
  if (!v.nodes.empty()) {
    rest.push_back({{heading("NODES")}, {}});
    add_nodes(rest, v, names, room.columns, p.unfolded ? SIZE_MAX : std::max<std::size_t>(room.lines / 3, 3));
  }
  rest.push_back({{{{"   " + v.summary, look::plain}}}, {}});
  add_text(rest, v.survives, room.columns, v.led ? look::plain : look::bad, 3);
  if (!v.last_failover.empty()) add_text(rest, v.last_failover, room.columns, look::faint, 2);
  for (const auto& ban : v.bans) add_text(rest, ban, room.columns, look::plain, 1);
  for (const auto& each : v.problems)
    if (each.label == console::urgency::notice) rest.push_back(problem_row(each, room.columns, 1));
  if (!v.services.empty()) {
    constexpr std::size_t least = 3;
    auto taken = lines_in(out) + lines_in(rest) + 1;
    auto left = room.lines > taken ? room.lines - taken : 0;
    std::size_t groups = 0; // have a line each
    for (std::size_t i = 0; i < v.services.size(); ++i)
      groups += !v.services[i].group.empty() && (i == 0 || v.services[i - 1].group != v.services[i].group);
    bool fits = v.services.size() + groups <= left;
    out.push_back({{heading("RESOURCES")}, {}});
    add_services(out,
                 p.unfolded || fits ? v.services
                                    : cli::folded(v.services, std::min(std::max(left, least), v.services.size() - 1)),
                 names, room.columns);
  }
  std::ranges::move(rest, std::back_inserter(out));
  constexpr std::size_t some = 3;
  auto used = lines_in(out) + 4; // with headings and what sets them apart
  if (!room.has_aside && used + some <= room.lines && !k.events.empty()) {
    out.push_back({{heading("RECENT EVENTS")}, {}});
    auto most = std::min(room.lines - used, k.events.size());
    for (std::size_t i = 0; i < most; ++i) out.push_back(event_row(k.events[k.events.size() - 1 - i], room.columns));
  }
  set_apart(out, room.lines);
  return out;
}

std::vector<line> aside_of(const place& p, const known& k, extent room) {
  std::vector<line> out;
  auto put = [&](const std::string& text, look how) {
    for (auto& part : wrap(clean(text), room.columns - 2)) out.push_back({{" " + part, how}});
  };
  if (p.at != page::overview || !k.status) return out;
  auto v = cli::view_of(*k.status);
  auto kind = kind_of(p.chosen), subject = subject_of(p.chosen);
  for (const auto& each : v.problems) {
    if (kind == "finding" ? key_of(each) != subject : !involves(each, subject)) continue;
    if (out.empty()) out.push_back(heading("SELECTED"));
    put(each.cause.what, look::plain);
    for (const auto& text : cli::detail_lines(each)) put(text, look::plain);
  }
  if (!out.empty()) out.emplace_back();
  out.push_back(heading("RECENT EVENTS"));
  for (auto e = k.events.rbegin(); e != k.events.rend() && out.size() < room.lines; ++e)
    out.push_back(event_row(*e, room.columns).lines.front());
  return out;
}

} // namespace troupe::screens

// A service: why here, what it waits for, its history, what its agent said. A node: its services, links and fence
// devices.
#include "agents/ocf/exit_codes.hpp"
#include "tools/client/screens/page.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::screens {

namespace subject_detail {

using cli::health;

void add_part(std::vector<row>& out, const char* title) {
  if (!out.empty()) out.push_back({{line{}}, {}});
  out.push_back({{heading(title)}, {}});
}

void add_texts(std::vector<row>& out, const char* title, const std::vector<std::string>& texts, std::size_t columns,
               look how = look::plain) {
  if (texts.empty()) return;
  add_part(out, title);
  for (const auto& t : texts) add_text(out, t, columns, how, 3);
}

void add_why(std::vector<row>& out, const known& k, std::size_t columns) {
  if (!k.why)
    return add_text(out, k.why_not.empty() ? "..." : k.why_not, columns, k.why_not.empty() ? look::faint : look::bad,
                    3);
  for (const auto& t : k.why->now) add_text(out, t, columns, look::plain, 3);
  std::vector<std::string> waits;
  for (const auto& w : k.why->waits) waits.push_back(w.what);
  waits.insert(waits.end(), k.why->others.begin(), k.why->others.end());
  add_texts(out, "WAITING", waits, columns, look::bad);
}

void add_history(std::vector<row>& out, const known& k, std::size_t columns) {
  if (!k.why) return;
  add_texts(out, "PLACEMENT", k.why->placement, columns);
  if (k.why->chain.empty()) return;
  add_part(out, "HISTORY");
  for (const auto& e : k.why->chain) out.push_back(event_row(e, columns));
}

void add_outputs(std::vector<row>& out, const known& k, std::size_t columns) {
  auto told = k.facts.find(console::about::outputs);
  if (told == k.facts.end() || told->second.outputs.empty()) return;
  add_part(out, "AGENT OUTPUT");
  for (const auto& o : told->second.outputs) {
    line l{{fmt::format("   {} on {}, {} ago: ", o.call, o.node.text, age_text(o.age)), look::faint},
           {clean(agents::ocf::exit_text(o.exit_code)), look::plain}};
    out.push_back({{fit(l, columns)}, {}});
    if (!o.text.empty()) add_text(out, o.text, columns, look::plain, 5);
  }
}

const cli::node_row* find_node(const cli::cluster_view& v, const std::string& name) {
  auto found = std::ranges::find(v.nodes, name, &cli::node_row::name);
  return found == v.nodes.end() ? nullptr : &*found;
}

void add_devices(std::vector<row>& out, const known& k, const std::string& node, const cli::labels& label,
                 std::size_t columns) {
  auto told = k.facts.find(console::about::devices);
  if (told == k.facts.end()) return;
  add_part(out, "FENCE DEVICES");
  bool any = false;
  for (const auto& d : told->second.devices) {
    if (std::ranges::find(d.targets, node_name{node}) == d.targets.end() || d.node.text == node) continue;
    any = true;
    auto when = d.rehearsed ? "checked " + age_text(*d.rehearsed) + " ago" : std::string("not checked yet");
    line l{{"   ", look::plain},
           mark_of(health_of(d, label)),
           {fmt::format(" {} from {}  ", d.device.text, d.node.text), look::plain},
           {when, look::faint},
           {d.trouble.empty() ? "" : "  " + clean(d.trouble), look::bad}};
    out.push_back({{fit(l, columns)}, {}});
  }
  if (!any) add_text(out, no_device_text, columns, look::bad, 3);
}

void add_links(std::vector<row>& out, const known& k, std::size_t columns) {
  auto told = k.facts.find(console::about::links);
  if (told == k.facts.end() || told->second.paths.empty()) return;
  add_part(out, "LINKS");
  for (const auto& p : told->second.paths) {
    auto is = p.datagrams && p.stream ? health::good : p.datagrams || p.stream ? health::busy : health::bad;
    auto trip = p.round_trip ? age_text(*p.round_trip) : "-";
    line l{{"   ", look::plain},
           mark_of(is),
           {fmt::format(" {}  ", p.to.text), look::plain},
           {fmt::format("{}  {} of {} lost", trip, p.lost, p.sent), p.lost == 0 ? look::faint : look::bad}};
    out.push_back({{fit(l, columns)}, "node/" + p.to.text});
  }
}

} // namespace subject_detail

using namespace subject_detail;

std::vector<row> service_page_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  if (!k.status) return out;
  auto v = cli::view_of(*k.status);
  for (const auto& s : v.services) {
    if (s.name != p.subject && s.group != p.subject) continue;
    line l{{" ", look::plain},
           mark_of(s.is),
           {" " + s.name + "  ", look::strong},
           {s.runs_on + "  ", look::plain},
           {clean(s.state), look_of(s.is)}};
    out.push_back({{fit(l, room.columns)}, s.name == p.subject ? std::string() : "service/" + s.name});
  }
  if (out.empty()) add_text(out, "There is no resource or group " + p.subject, room.columns, look::bad);
  add_why(out, k, room.columns);
  add_outputs(out, k, room.columns);
  add_history(out, k, room.columns);
  return out;
}

std::vector<row> node_page_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  if (!k.status) return out;
  auto v = cli::view_of(*k.status);
  if (const auto* n = find_node(v, p.subject)) {
    line l{{" ", look::plain},
           mark_of(n->is),
           {" " + n->name + "  ", look::strong},
           {n->state + "  ", look_of(n->is)},
           {n->part + "  ", look::plain},
           {clean(n->more), look::faint}};
    out.push_back({{fit(l, room.columns)}, {}});
  } else {
    add_text(out, "There is no node " + p.subject, room.columns, look::bad);
  }
  add_why(out, k, room.columns);
  std::vector<const cli::service_row*> here;
  for (const auto& s : v.services)
    if (std::ranges::find(s.nodes, p.subject) != s.nodes.end()) here.push_back(&s);
  if (!here.empty()) add_part(out, "RESOURCES");
  for (const auto* s : here) {
    line l{{"   ", look::plain}, mark_of(s->is), {" " + s->name + "  ", look::plain}, {clean(s->state), look::faint}};
    out.push_back({{fit(l, room.columns)}, "service/" + s->name});
  }
  add_links(out, k, room.columns);
  add_devices(out, k, p.subject, cli::labels(v.problems), room.columns);
  add_history(out, k, room.columns);
  return out;
}

} // namespace troupe::screens

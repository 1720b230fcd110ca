// What the nodes say of themselves: fence devices, actors, links.
#include "messages/types/text.hpp"
#include "tools/client/screens/page.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::screens {

namespace machinery_detail {

using cli::health;
using console::about;

const console::node_facts* told_of(const known& k, about what) {
  auto found = k.facts.find(what);
  return found == k.facts.end() ? nullptr : &found->second;
}

void add_silent(std::vector<row>& out, const console::node_facts& f, std::size_t columns) {
  auto names = join_names(f.silent);
  if (!names.empty()) add_text(out, "No answer from " + names, columns, look::bad);
  if (f.left_out > 0) add_text(out, fmt::format("{} entries omitted", f.left_out), columns, look::faint);
}

std::vector<row> waiting(const known& k, std::size_t columns) {
  std::vector<row> out;
  add_text(out, k.why_not.empty() ? "..." : k.why_not, columns, k.why_not.empty() ? look::faint : look::bad);
  return out;
}

// One line a device, and one for each node that cannot use it.
void add_device(std::vector<row>& out, const device_row& d, std::size_t columns) {
  line head{{" ", look::plain},
            mark_of(d.is),
            {" " + d.name, look::strong},
            {" for " + d.targets + "  ", look::plain},
            {"checked from " + d.rehearsed, look::faint}};
  out.push_back({{fit(head, columns)}, {}});
  for (const auto& n : d.notes) add_text(out, n.text, columns, look_of(n.is), 5);
}

} // namespace machinery_detail

using namespace machinery_detail;

std::vector<row> fencing_rows(const place&, const known& k, extent room) {
  std::vector<row> out;
  const auto problems = k.status && k.status->cluster ? cli::view_of(*k.status).problems : std::vector<cli::problem>{};
  for (const auto& each : problems) {
    if (!is_about_fencing(each)) continue;
    if (out.empty()) out.push_back({{heading("PROBLEMS")}, {}});
    out.push_back(problem_row(each, room.columns, room.lines));
  }
  out.push_back({{heading("DEVICES")}, {}});
  const auto* told = told_of(k, about::devices);
  if (told == nullptr) {
    auto rows = waiting(k, room.columns);
    out.insert(out.end(), rows.begin(), rows.end());
    return out;
  }
  for (const auto& d : device_rows(told->devices, problems)) add_device(out, d, room.columns);
  if (told->devices.empty()) add_text(out, "No fence device is configured", room.columns, look::faint, 3);
  add_silent(out, *told, room.columns);
  out.push_back({{line{}}, {}});
  out.push_back({{heading("FENCING HISTORY")}, {}});
  for (auto e = k.events.rbegin(); e != k.events.rend(); ++e)
    if (is_about_fencing(*e)) out.push_back(event_row(*e, room.columns));
  return out;
}

std::vector<row> actors_rows(const place& p, const known& k, extent room) {
  const auto* told = told_of(k, about::actors);
  if (told == nullptr) return waiting(k, room.columns);
  auto paths = room.columns > 60 ? room.columns - 40 : 20;
  auto node = p.subject.empty() && k.status ? k.status->node.text : p.subject;
  std::vector<row> out;
  auto columns = [&](const std::string& path, const std::string& waits, const std::string& handled,
                     const std::string& busy) {
    return " " + fit(path, paths) + right(waits, 9) + right(handled, 13) + right(busy, 12);
  };
  out.push_back({{{{columns("ACTORS OF " + node, "WAITING", "HANDLED", "BUSY FOR"), look::title}}}, {}});
  for (const auto& a : told->actors) {
    if (!p.filter.empty() && a.path.find(p.filter) == std::string::npos) continue;
    auto is = health_of(a);
    auto text =
        columns(clean(a.path), std::to_string(a.waiting), std::to_string(a.handled), a.busy ? age_text(*a.busy) : "-");
    out.push_back({{{{text, is == health::good ? look::plain : look_of(is)}}}, "actor/" + a.path});
  }
  add_silent(out, *told, room.columns);
  return out;
}

std::vector<row> actor_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  const auto* told = told_of(k, about::actors);
  if (told == nullptr) return waiting(k, room.columns);
  auto self = std::ranges::find(told->actors, p.detail, &console::actor_line::path);
  out.push_back({{heading(clean(p.detail))}, {}});
  if (self == told->actors.end())
    add_text(out, "This actor has exited", room.columns, look::bad);
  else
    add_text(out,
             fmt::format("{}: {} waiting, {} handled{}", self->kind, self->waiting, self->handled,
                         self->busy ? ", busy for " + age_text(*self->busy) : ""),
             room.columns);
  out.push_back({{line{}}, {}});
  out.push_back({{heading("MESSAGES, NEWEST FIRST")}, {}});
  if (k.passed.empty()) add_text(out, "No messages since this page was opened", room.columns, look::faint);
  for (auto m = k.passed.rbegin(); m != k.passed.rend(); ++m) {
    line l{{fmt::format(" {:>8} ", m->number), look::faint},
           {clean(m->what), look::plain},
           {m->from.empty() ? "" : "  from " + clean(m->from), look::faint}};
    out.push_back({{fit(l, room.columns)}, {}});
  }
  return out;
}

// Who stands in front hears whom stands above. Where that does not fit, what is not well.
std::vector<row> links_rows(const place&, const known& k, extent room) {
  const auto* told = told_of(k, about::links);
  if (told == nullptr) return waiting(k, room.columns);
  std::vector<row> out;
  std::set<node_name> nodes;
  std::map<std::pair<node_name, node_name>, const console::path_line*> paths;
  for (const auto& p : told->paths) {
    nodes.insert({p.from, p.to});
    paths[{p.from, p.to}] = &p;
  }
  constexpr std::size_t each = 11, names = 14;
  if (names + each * nodes.size() <= room.columns) {
    line head{{" " + fit("FROM / TO", names - 1), look::title}};
    for (const auto& n : nodes)
      head.push_back({right(fit(n.text, std::min(columns_of(n.text), each - 1)), each), look::title});
    out.push_back({{head}, {}});
    for (const auto& from : nodes) {
      line l{{" " + fit(from.text, names - 1), look::plain}};
      for (const auto& to : nodes) {
        auto found = paths.find({from, to});
        if (from == to || found == paths.end())
          l.push_back({right(from == to ? "·" : "?", each), look::faint});
        else
          l.push_back({right(cell_of(*found->second), each), look_of(health_of(*found->second))});
      }
      out.push_back({{l}, "node/" + from.text});
    }
  } else {
    std::size_t well = 0;
    for (const auto& p : told->paths) {
      if (health_of(p) == health::good) {
        ++well;
        continue;
      }
      line l{{" ", look::plain},
             mark_of(health_of(p)),
             {fmt::format(" {} to {}: ", p.from.text, p.to.text), look::plain},
             {cell_of(p), look_of(health_of(p))}};
      out.push_back({{fit(l, room.columns)}, "node/" + p.from.text});
    }
    add_text(out, fmt::format("{} of {} links are OK", well, told->paths.size()), room.columns);
  }
  out.push_back({{line{}}, {}});
  add_text(out, "Round-trip times are measured once a second while this page is open.", room.columns, look::faint);
  add_silent(out, *told, room.columns);
  return out;
}

} // namespace troupe::screens

// What is on the screen: a line that says how the cluster is, the pages, the body, a message, the keys.
#include "tools/client/screens/frame.hpp"
#include "tools/client/screens/screen.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::screens {

namespace draw_detail {

constexpr std::size_t above = 2, below = 2; // lines around the body
constexpr std::size_t wide = 120;           // columns, from which on something stands aside

bool has_aside(extent size, const place& p) {
  return p.at == page::overview && size.columns >= wide;
}

// The left one is cut before the right one.
line both_ends(line left, line right, std::size_t columns) {
  auto end = columns_of(right);
  if (end >= columns) return fit(right, columns);
  auto out = fit(left, columns - end);
  out.insert(out.end(), right.begin(), right.end());
  return out;
}

piece summary(const known& k) {
  if (!k.trouble.empty()) return {k.trouble, look::danger};
  if (!k.status) return {"Connecting to the daemon ...", look::faint};
  auto of = cli::headline_of(cli::view_of(*k.status));
  return {of.text, look_of(of.is)};
}

line top_line(const screen& s, const known& k, std::size_t columns) {
  line left{{" ", look::plain},
            {k.status && k.status->cluster ? clean(k.status->cluster->name) : "troupe", look::strong},
            {"  ", look::plain}};
  auto how = summary(k);
  left.push_back({clean(how.text), how.how});
  line right;
  if (k.status) {
    auto leader = k.status->replica.leader.empty() ? "no leader" : "leader " + k.status->replica.leader.text;
    right.push_back(
        {fmt::format("  {}, connected to {}{} ", leader, k.status->node.text, s.readonly ? ", read-only" : ""),
         look::faint});
  }
  return both_ends(std::move(left), std::move(right), columns);
}

line page_line(const screen& s, std::size_t columns) {
  static constexpr std::array<const char*, main_pages> names{"Overview", "Timeline", "Fencing", "Actors", "Links"};
  auto shown =
      s.trail.size() > 1 && static_cast<std::size_t>(s.trail[1].at) < main_pages ? s.trail[1].at : page::overview;
  line out{{" ", look::plain}};
  for (std::size_t i = 0; i < names.size(); ++i) {
    bool here = static_cast<std::size_t>(shown) == i;
    out.push_back({fmt::format(" {} {} ", i + 1, names[i]), here ? look::chosen : look::faint});
  }
  if (s.trail.size() > 1 && static_cast<std::size_t>(s.here().at) >= main_pages) {
    auto what = s.here().at == page::help    ? "Help"
                : s.here().at == page::said  ? "Output"
                : s.here().at == page::actor ? s.here().detail
                                             : s.here().subject;
    if (s.here().at == page::event) what = "event " + what;
    out.push_back({"  › " + clean(what), look::strong});
  }
  if (!s.here().filter.empty()) out.push_back({"  filter: " + s.here().filter, look::busy});
  return fit(out, columns);
}

struct hint {
  const char* key;
  const char* what;
};

std::vector<hint> hints_for(const screen& s, const place& p) {
  auto kind = kind_of(p.chosen);
  std::vector<hint> out;
  if (kind != "folded" && !p.chosen.empty()) out.push_back({"Enter", "open"});
  if (kind == "folded") out.push_back({"Enter", "expand"});
  if (p.at == page::actors) out.push_back({"← →", "node"});
  bool service = kind == "service" || p.at == page::service, node = !service && (kind == "node" || p.at == page::node);
  if (!s.readonly && service) out.insert(out.end(), {{"m", "move"}, {"s", "stop"}, {"c", "cleanup"}, {"t", "maint."}});
  if (!s.readonly && node) out.insert(out.end(), {{"b", "standby"}, {"t", "maint."}, {"F", "fence"}});
  if (!s.readonly && kind == "finding") out.push_back({"w", "suggested command"});
  if (p.at == page::overview || p.at == page::timeline || p.at == page::actors) out.push_back({"/", "filter"});
  out.push_back({"?", "help"});
  out.push_back({"q", s.trail.size() > 1 ? "back" : "quit"});
  return out;
}

line key_line(const screen& s, const place& p, std::size_t columns) {
  line out{{" ", look::bar}};
  for (const auto& h : hints_for(s, p)) {
    out.push_back({h.key, look::strong});
    out.push_back({fmt::format(" {}  ", h.what), look::bar});
  }
  return fit(out, columns);
}

// The end of a long text, where it is typed.
line typed_line(const std::string& before, const std::string& text, std::size_t columns) {
  auto room = columns - std::min(columns, columns_of(before) + 2);
  auto shown = text;
  while (columns_of(shown) > room && !shown.empty()) shown.erase(0, 1);
  while (!shown.empty() && (static_cast<unsigned char>(shown.front()) & 0xc0) == 0x80) shown.erase(0, 1);
  return fit(line{{" " + before, look::strong}, {shown, look::plain}, {" ", look::chosen}}, columns);
}

std::array<line, below> last_lines(const screen& s, const place& p, std::size_t columns) {
  if (!s.asks) return {fit(line{{" " + s.message, s.message_how}}, columns), key_line(s, p, columns)};
  switch (s.asks->what) {
  case prompt::is::filter:
    return {fit(line{{" Show only lines that contain this text. Enter applies, Esc cancels.", look::busy}}, columns),
            typed_line("/", s.asks->text, columns)};
  case prompt::is::name:
    return {fit(line{{fmt::format(" {} will be powered off with all its resources. Type its name to confirm.",
                                  s.asks->next.arguments[1]),
                      look::danger}},
                columns),
            typed_line("name: ", s.asks->text, columns)};
  case prompt::is::command: break;
  }
  return {fit(line{{" Edit the command if needed. Enter runs it, Esc cancels.", look::busy}}, columns),
          typed_line("$ ", s.asks->text, columns)};
}

std::vector<line> body_lines(const std::vector<row>& rows, const place& p, extent room) {
  std::vector<line> all;
  auto chosen = chosen_row(rows, p);
  for (std::size_t i = 0; i < rows.size(); ++i)
    for (const auto& l : rows[i].lines) {
      auto shown = fit(l, room.columns);
      if (i == chosen) shown = line{{text_of(shown), look::chosen}};
      all.push_back(std::move(shown));
    }
  auto top = chosen == rows.size() ? std::min(p.top, all.size() > room.lines ? all.size() - room.lines : 0)
                                   : top_for(rows, chosen, p.top, room.lines);
  std::vector<line> out(all.begin() + static_cast<std::ptrdiff_t>(std::min(top, all.size())), all.end());
  out.resize(room.lines, fit(line{}, room.columns));
  return out;
}

} // namespace draw_detail

using namespace draw_detail;

extent body_of(extent size, const place& p) {
  auto lines = size.lines > above + below ? size.lines - above - below : 1;
  bool aside = has_aside(size, p);
  return {aside ? size.columns * 3 / 5 : size.columns, lines, aside};
}

std::size_t top_for(const std::vector<row>& rows, std::size_t chosen, std::size_t top, std::size_t room) {
  std::size_t from = 0, all = 0;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (i == chosen) from = all;
    all += rows[i].lines.size();
  }
  auto end = from + (chosen < rows.size() ? rows[chosen].lines.size() : 0);
  if (end > top + room) top = end - room;
  return std::min(std::min(top, from), all > room ? all - room : 0);
}

std::size_t chosen_row(const std::vector<row>& rows, const place& p) {
  auto found = std::ranges::find_if(rows, [&](const row& r) { return !r.id.empty() && r.id == p.chosen; });
  if (found == rows.end()) found = std::ranges::find_if(rows, [](const row& r) { return !r.id.empty(); });
  return static_cast<std::size_t>(found - rows.begin());
}

std::vector<line> draw(const screen& s, const known& k, extent size) {
  auto p = s.here();
  auto room = body_of(size, p);
  auto rows = rows_of(p, k, room, s.said);
  if (auto chosen = chosen_row(rows, p); chosen < rows.size()) p.chosen = rows[chosen].id;
  std::vector<line> out{top_line(s, k, size.columns), page_line(s, size.columns)};
  auto body = body_lines(rows, p, room);
  if (has_aside(size, p)) {
    extent beside{size.columns - room.columns - 1, room.lines};
    auto more = aside_of(p, k, beside);
    more.resize(beside.lines);
    for (std::size_t i = 0; i < body.size(); ++i) {
      body[i].push_back({"│", look::faint});
      auto part = fit(more[i], beside.columns);
      body[i].insert(body[i].end(), part.begin(), part.end());
    }
  }
  out.insert(out.end(), body.begin(), body.end());
  for (auto& l : last_lines(s, p, size.columns)) out.push_back(std::move(l));
  out.resize(size.lines); // of a terminal that is lower than what stands around the body
  return out;
}

std::vector<row> help_rows() {
  std::vector<row> out;
  auto part = [&](const char* title, std::initializer_list<hint> keys) {
    if (!out.empty()) out.push_back({{line{}}, {}});
    out.push_back({{heading(title)}, {}});
    for (const auto& h : keys) out.push_back({{{{"   " + fit(h.key, 12), look::strong}, {h.what, look::plain}}}, {}});
  };
  part("NAVIGATION", {{"1 to 5, Tab", "switch pages"},
                      {"arrows, j k", "select a line; Page Up, Page Down, Home, End"},
                      {"Enter", "open the selected resource, node, event or actor"},
                      {"Esc, q", "go back; q on the overview quits"},
                      {"/", "filter by text"},
                      {"f", "collapse or expand healthy resources"}});
  part("ACTIONS (each shows its command and asks for confirmation)",
       {{"s", "stop or start a resource"},
        {"m", "move a resource, or cancel the move"},
        {"c", "clear the fail count of a resource and retry now"},
        {"t", "toggle maintenance of a resource or node"},
        {"b", "toggle standby of a node"},
        {"F", "fence a node, or cancel the request"},
        {"w", "run the command that the selected problem suggests"},
        {":", "run any troupe command"}});
  part("SYMBOLS", {{"●", "OK"}, {"○", "stopped or in standby on request"}, {"~", "in progress"}, {"!", "problem"}});
  return out;
}

} // namespace troupe::screens

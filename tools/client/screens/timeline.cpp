// Who did what, and what followed from it.
#include "messages/types/for_people.hpp"
#include "tools/client/screens/page.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::screens {

namespace timeline_detail {

std::string day_of(stamp at) {
  return cli::text_of(at).substr(0, 10);
}

bool causes(const console::event& cause, const console::event& of) {
  return std::ranges::find(of.causes, cause.index) != of.causes.end();
}

void add_events(std::vector<row>& out, const char* title, const std::vector<const console::event*>& events,
                std::size_t columns) {
  if (events.empty()) return;
  out.push_back({{line{}}, {}});
  out.push_back({{heading(title)}, {}});
  for (const auto* e : events) out.push_back(event_row(*e, columns));
}

} // namespace timeline_detail

using namespace timeline_detail;

std::vector<row> timeline_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  std::string day;
  for (auto e = k.events.rbegin(); e != k.events.rend(); ++e) {
    if (!p.filter.empty() && (e->what + " " + e->user + " " + e->node).find(p.filter) == std::string::npos) continue;
    if (auto own = day_of(e->at); own != day) {
      out.push_back({{heading(own)}, {}});
      day = own;
    }
    out.push_back(event_row(*e, room.columns));
  }
  if (out.empty()) add_text(out, p.filter.empty() ? "No events yet" : "No matching events", room.columns, look::faint);
  return out;
}

std::vector<row> event_rows(const place& p, const known& k, extent room) {
  std::vector<row> out;
  auto found =
      std::ranges::find_if(k.events, [&](const auto& e) { return std::to_string(e.index.value) == p.subject; });
  if (found == k.events.end()) {
    add_text(out, "This event is no longer loaded. See `troupe history`.", room.columns, look::faint);
    return out;
  }
  const auto& e = *found;
  out.push_back({{heading(fmt::format("EVENT {}", e.index.value))}, {}});
  add_text(out, display_text(e), room.columns, e.refused == refusal::none ? look::strong : look::bad);
  auto who = e.user.empty() ? e.node : user_text(e.user) + " on " + e.node;
  auto why = e.why == reason::none ? std::string() : fmt::format(" ({})", plain_text(e.why));
  add_text(out, date_text(e.at) + "  " + who + why, room.columns, look::faint);
  std::vector<const console::event*> before, after;
  for (const auto& other : k.events) {
    if (causes(other, e)) before.push_back(&other);
    if (causes(e, other)) after.push_back(&other);
  }
  add_events(out, "CAUSES", before, room.columns);
  add_events(out, "EFFECTS", after, room.columns);
  return out;
}

} // namespace troupe::screens

#include "tools/client/screens/page.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>

namespace troupe::screens {

line heading(std::string text) {
  return {{" " + std::move(text), look::title}};
}

look look_of(cli::health h) {
  switch (h) {
  case cli::health::danger: return look::danger;
  case cli::health::bad: return look::bad;
  case cli::health::busy: return look::busy;
  case cli::health::off: return look::faint;
  case cli::health::good: return look::good;
  }
  return look::plain;
}

// Each state has a sign of its own: a terminal may have no colours.
piece mark_of(cli::health h) {
  const auto* sign = h == cli::health::good ? "●" : h == cli::health::off ? "○" : h == cli::health::busy ? "~" : "!";
  return {sign, look_of(h)};
}

std::string clock_of(stamp at) {
  auto seconds = std::chrono::floor<std::chrono::seconds>(at);
  return fmt::format("{:%H:%M:%S}", fmt::gmtime(seconds.time_since_epoch().count()));
}

row event_row(const console::event& e, std::size_t columns) {
  auto who = e.user.empty() ? std::string() : e.user.substr(0, e.user.find(' ')) + ": ";
  auto how = e.refused != refusal::none ? look::bad : e.user.empty() ? look::plain : look::strong;
  auto what = who + display_text(e);
  line l{{" " + clock_of(e.at) + "  ", look::faint}, {clean(what), how}};
  return {{fit(l, columns)}, "event/" + std::to_string(e.index.value)};
}

std::string kind_of(const std::string& id) {
  return id.substr(0, id.find('/'));
}
std::string subject_of(const std::string& id) {
  auto at = id.find('/');
  return at == std::string::npos ? std::string() : id.substr(at + 1);
}

void add_text(std::vector<row>& to, const std::string& text, std::size_t columns, look how, std::size_t indent) {
  for (std::size_t from = 0; from <= text.size();) {
    auto end = std::min(text.find('\n', from), text.size());
    for (auto& part :
         wrap(clean(std::string_view(text).substr(from, end - from)), columns - std::min(columns, indent + 1)))
      to.push_back({{{{std::string(indent, ' ') + part, how}}}, {}});
    from = end + 1;
  }
}

namespace page_detail {

std::optional<place> page_of(const console::finding& f) {
  if (!f.resource.empty()) return place{page::service, f.resource.text};
  if (!f.node.empty()) return place{page::node, f.node.text};
  if (!f.device.empty()) return place{page::fencing, {}};
  if (!f.resources.empty()) return place{page::service, f.resources.front().text};
  if (!f.nodes.empty()) return place{page::node, f.nodes.front().text};
  return std::nullopt;
}

std::vector<row> said_rows(const std::vector<std::string>& said, extent room) {
  std::vector<row> out;
  for (const auto& text : said) add_text(out, text, room.columns);
  return out;
}

} // namespace page_detail

std::optional<place> opens(const place& from, const std::string& id, const known& k) {
  auto kind = kind_of(id), subject = subject_of(id);
  if (kind == "service") return place{page::service, subject};
  if (kind == "node") return place{page::node, subject};
  if (kind == "event") return place{page::event, subject};
  if (kind == "actor") return place{page::actor, from.subject, subject};
  if (kind == "finding" && k.status)
    for (const auto& p : cli::view_of(*k.status).problems)
      if (key_of(p) == subject) return page_detail::page_of(p.cause);
  return std::nullopt;
}

std::vector<console::ask_node> questions_of(const place& p, const known& k) {
  using console::about;
  auto self = k.status ? k.status->node : node_name{};
  auto whose = p.subject.empty() ? self : node_name{p.subject};
  switch (p.at) {
  case page::fencing: return {{{}, about::devices, {}, 0}};
  case page::node: return {{{}, about::devices, {}, 0}, {node_name{p.subject}, about::links, {}, 0}};
  case page::links: return {{{}, about::links, {}, 0}};
  case page::service: return {{{}, about::outputs, p.subject, 0}};
  case page::actors:
    if (whose.empty()) return {};
    return {{whose, about::actors, {}, 0}};
  case page::actor:
    if (whose.empty()) return {};
    return {{whose, about::actors, p.detail, 0}};
  case page::overview:
  case page::timeline:
  case page::event:
  case page::said:
  case page::help: break;
  }
  return {};
}

std::string explained_subject(const place& p) {
  return p.at == page::service || p.at == page::node ? p.subject : std::string();
}

std::vector<row> rows_of(const place& p, const known& k, extent room, const std::vector<std::string>& said) {
  switch (p.at) {
  case page::overview: return overview_rows(p, k, room);
  case page::timeline: return timeline_rows(p, k, room);
  case page::fencing: return fencing_rows(p, k, room);
  case page::actors: return actors_rows(p, k, room);
  case page::links: return links_rows(p, k, room);
  case page::service: return service_page_rows(p, k, room);
  case page::node: return node_page_rows(p, k, room);
  case page::actor: return actor_rows(p, k, room);
  case page::event: return event_rows(p, k, room);
  case page::said: return page_detail::said_rows(said, room);
  case page::help: return help_rows();
  }
  return {};
}

} // namespace troupe::screens

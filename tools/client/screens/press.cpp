// What a key does.
#include "messages/types/text.hpp"
#include "tools/client/screens/frame.hpp"
#include "tools/client/screens/screen.hpp"

#include <algorithm>

namespace troupe::screens {

namespace press_detail {

void go(screen& s, place to) {
  if (s.trail.size() == max_trail) s.trail.erase(s.trail.begin() + 1);
  s.trail.push_back(std::move(to));
}

void go_to_main(screen& s, std::size_t number) {
  auto at = static_cast<page>(number);
  if (at == page::overview) return s.trail.resize(1);
  s.trail.resize(1);
  go(s, place{at});
}

void say(screen& s, std::string text, look how = look::bad) {
  s.message = std::move(text);
  s.message_how = how;
}

void scroll(place& p, std::ptrdiff_t by, std::size_t lines, std::size_t room) {
  auto last = static_cast<std::ptrdiff_t>(lines > room ? lines - room : 0);
  p.top = static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(p.top) + by, 0, last));
}

// To another row; where there is none, the page itself moves.
void step(place& p, const std::vector<row>& rows, std::ptrdiff_t by, std::size_t room) {
  std::size_t lines = 0;
  std::vector<std::size_t> can;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    lines += rows[i].lines.size();
    if (!rows[i].id.empty()) can.push_back(i);
  }
  if (can.empty()) return scroll(p, by, lines, room);
  auto now = std::ranges::find(can, chosen_row(rows, p)) - can.begin();
  auto to = std::clamp<std::ptrdiff_t>(now + by, 0, static_cast<std::ptrdiff_t>(can.size()) - 1);
  if (to == now) return scroll(p, by, lines, room);
  auto next = can[static_cast<std::size_t>(to)];
  p.chosen = rows[next].id;
  p.top = top_for(rows, next, to == 0 ? 0 : p.top, room); // above the first one stands its heading
}

void next_node(screen& s, const known& k, std::ptrdiff_t by) {
  auto& p = s.trail.back();
  if (p.at != page::actors || !k.status || !k.status->cluster) return;
  const auto& members = k.status->cluster->members;
  if (members.empty()) return;
  auto name = p.subject.empty() ? k.status->node : node_name{p.subject};
  auto at = std::ranges::find(members, name, &console::member_line::node) - members.begin();
  auto count = static_cast<std::ptrdiff_t>(members.size());
  p = place{page::actors, members[static_cast<std::size_t>((at + by + count) % count)].node.text};
}

// A node is switched off only by who types its name.
reaction confirm(screen& s, errand e) {
  bool fences = e.arguments.size() > 1 && e.arguments[0] == "fence" &&
                std::ranges::find(e.arguments, "--take-back") == e.arguments.end();
  if (!fences) return {false, std::move(e)};
  s.asks = prompt{prompt::is::name, {}, std::move(e)};
  return {};
}

reaction run_typed(screen& s, const std::string& text) {
  auto words = words_of(text);
  if (!words) return say(s, words.error().text), reaction{};
  if (!words->empty() && words->front() == "troupe") words->erase(words->begin());
  if (words->empty()) return {};
  return confirm(s, {std::move(*words), {}});
}

reaction answer(screen& s, prompt given) {
  switch (given.what) {
  case prompt::is::filter: s.trail.back().filter = given.text; return {};
  case prompt::is::command: return run_typed(s, given.text);
  case prompt::is::name: break;
  }
  if (given.text != given.next.arguments[1]) return say(s, "Not confirmed. Nothing was changed."), reaction{};
  given.next.input = given.text + "\n";
  return {false, std::move(given.next)};
}

reaction press_in_prompt(screen& s, const key& pressed) {
  auto& text = s.asks->text;
  switch (pressed.what) {
  case key::is::escape: s.asks.reset(); return {};
  case key::is::enter: {
    auto given = std::move(*s.asks);
    s.asks.reset();
    return answer(s, std::move(given));
  }
  case key::is::backspace:
    while (!text.empty() && (static_cast<unsigned char>(text.back()) & 0xc0) == 0x80) text.pop_back();
    if (!text.empty()) text.pop_back();
    return {};
  case key::is::text:
    if (text.size() + pressed.text.size() <= max_input) text += clean(pressed.text);
    return {};
  default: return {};
  }
}

void open_chosen(screen& s, const known& k, const std::vector<row>& rows) {
  auto at = chosen_row(rows, s.here());
  if (at == rows.size()) return;
  if (kind_of(rows[at].id) == "folded") {
    s.trail.back().unfolded = true;
    return;
  }
  s.trail.back().chosen = rows[at].id;
  if (auto to = opens(s.here(), rows[at].id, k)) go(s, std::move(*to));
}

reaction press_letter(screen& s, const known& k, const std::string& c) {
  if (c == "q" && s.trail.size() == 1) return {true, {}};
  if (c == "q") return s.trail.pop_back(), reaction{};
  if (c >= "1" && c <= std::to_string(main_pages) && c.size() == 1)
    return go_to_main(s, static_cast<std::size_t>(c[0] - '1')), reaction{};
  if (c == "?") return go(s, place{page::help}), reaction{};
  if (c == "f") return s.trail.back().unfolded = !s.here().unfolded, reaction{};
  if (c == "/") return s.asks = prompt{prompt::is::filter, s.here().filter, {}}, reaction{};
  constexpr std::string_view actions = ":bcmstwF";
  if (c.size() != 1 || actions.find(c) == std::string_view::npos) return {};
  if (s.readonly) return say(s, "Actions are disabled by --readonly"), reaction{};
  auto command = c == ":" ? "troupe " : command_for(c, s, k);
  if (command.empty()) return say(s, "This key has no action for the selected line", look::faint), reaction{};
  s.asks = prompt{prompt::is::command, std::move(command), {}};
  return {};
}

} // namespace press_detail

using namespace press_detail;

reaction press(screen& s, const known& k, const key& pressed, extent size) {
  if (s.asks) return press_in_prompt(s, pressed);
  if (pressed.what == key::is::text && pressed.text == "j") return press(s, k, {key::is::down, {}}, size);
  if (pressed.what == key::is::text && pressed.text == "k") return press(s, k, {key::is::up, {}}, size);
  s.message.clear();
  auto room = body_of(size, s.here());
  auto rows = rows_of(s.here(), k, room, s.said);
  auto& p = s.trail.back();
  if (auto at = chosen_row(rows, p); at < rows.size())
    p.chosen = rows[at].id; // what is seen as chosen is what is meant
  auto page_lines = static_cast<std::ptrdiff_t>(std::max<std::size_t>(room.lines, 2) - 1);
  auto all = static_cast<std::ptrdiff_t>(rows.size() + 1);
  switch (pressed.what) {
  case key::is::up: step(p, rows, -1, room.lines); return {};
  case key::is::down: step(p, rows, 1, room.lines); return {};
  case key::is::page_up: step(p, rows, -page_lines, room.lines); return {};
  case key::is::page_down: step(p, rows, page_lines, room.lines); return {};
  case key::is::home:
    step(p, rows, -all, room.lines);
    p.top = 0;
    return {};
  case key::is::end: step(p, rows, all, room.lines); return {};
  case key::is::left: next_node(s, k, -1); return {};
  case key::is::right: next_node(s, k, 1); return {};
  case key::is::enter: open_chosen(s, k, rows); return {};
  case key::is::escape:
  case key::is::backspace:
    if (!p.filter.empty())
      p.filter.clear();
    else if (s.trail.size() > 1)
      s.trail.pop_back();
    return {};
  case key::is::tab:
    go_to_main(s, (static_cast<std::size_t>(s.trail.size() > 1 ? s.trail[1].at : page::overview) + 1) % main_pages);
    return {};
  case key::is::back_tab:
    go_to_main(s, (static_cast<std::size_t>(s.trail.size() > 1 ? s.trail[1].at : page::overview) + main_pages - 1) %
                      main_pages);
    return {};
  case key::is::text: return press_letter(s, k, pressed.text);
  }
  return {};
}

void hear_errand(screen& s, const errand& e, int status, const std::string& output) {
  s.said.clear();
  for (const auto each : split_fields(output, "\n")) s.said.emplace_back(each);
  std::string command = "troupe";
  for (const auto& word : e.arguments) command += " " + word;
  if (s.said.size() <= 1)
    return say(s, s.said.empty() ? command + ": done" : clean(s.said[0]), status == 0 ? look::good : look::bad);
  s.said.insert(s.said.begin(), {command, std::string()});
  go(s, place{page::said});
}

} // namespace troupe::screens

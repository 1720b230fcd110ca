#include "tools/client/screens/curses.hpp"

#define NCURSES_NOMACROS
#define NCURSES_WIDECHAR 1
#include <array>
#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <curses.h>
#include <cwchar>
#include <langinfo.h>

namespace troupe::screens {

namespace {

struct paint_of {
  short colour;        // in front; -1: the terminal's own
  short behind;        // the same
  attr_t with_colours; // besides the colours
  attr_t without;      // where there are none
};

// In the order of `look`.
constexpr std::array<paint_of, 10> paints{{
    {-1, -1, A_NORMAL, A_NORMAL},                 // plain
    {-1, -1, A_DIM, A_NORMAL},                    // faint
    {-1, -1, A_BOLD, A_BOLD},                     // strong
    {COLOR_CYAN, -1, A_BOLD, A_BOLD},             // title
    {COLOR_GREEN, -1, A_NORMAL, A_NORMAL},        // good
    {COLOR_YELLOW, -1, A_NORMAL, A_NORMAL},       // busy
    {COLOR_RED, -1, A_BOLD, A_BOLD},              // bad
    {COLOR_WHITE, COLOR_RED, A_BOLD, A_STANDOUT}, // danger
    {-1, -1, A_DIM, A_NORMAL},                    // bar
    {-1, -1, A_REVERSE, A_REVERSE},               // chosen
}};

bool wants_colours() {
  const auto* unwanted = std::getenv("NO_COLOR");
  return unwanted == nullptr || *unwanted == 0;
}

attr_t attribute_of(look how, bool colours) {
  const auto& p = paints.at(static_cast<std::size_t>(how));
  return colours ? p.with_colours | static_cast<attr_t>(COLOR_PAIR(static_cast<int>(how) + 1)) : p.without;
}

std::optional<key> special(wint_t code) {
  switch (code) {
  case KEY_ENTER: return key{key::is::enter, {}};
  case KEY_BACKSPACE:
  case KEY_DC: return key{key::is::backspace, {}};
  case KEY_UP: return key{key::is::up, {}};
  case KEY_DOWN: return key{key::is::down, {}};
  case KEY_LEFT: return key{key::is::left, {}};
  case KEY_RIGHT: return key{key::is::right, {}};
  case KEY_PPAGE: return key{key::is::page_up, {}};
  case KEY_NPAGE: return key{key::is::page_down, {}};
  case KEY_HOME: return key{key::is::home, {}};
  case KEY_END: return key{key::is::end, {}};
  case KEY_BTAB: return key{key::is::back_tab, {}};
  default: return key{}; // of no use; a new size is looked at anyway
  }
}

key typed(wint_t code) {
  switch (code) {
  case L'\n':
  case L'\r': return {key::is::enter, {}};
  case L'\t': return {key::is::tab, {}};
  case 8:
  case 127: return {key::is::backspace, {}};
  case 27: return {key::is::escape, {}};
  default: break;
  }
  std::array<char, 16> bytes{};
  std::mbstate_t state{};
  auto size = std::wcrtomb(bytes.data(), static_cast<wchar_t>(code), &state);
  return {key::is::text, size == static_cast<std::size_t>(-1) ? std::string() : std::string(bytes.data(), size)};
}

} // namespace

terminal::terminal() {
  std::setlocale(LC_ALL, "");
  utf8_ = std::strcmp(::nl_langinfo(CODESET), "UTF-8") == 0;
  handle_ = ::newterm(nullptr, stdout, stdin);
  if (handle_ == nullptr) return;
  ::set_escdelay(25);
  ::cbreak();
  ::noecho();
  ::nonl();
  ::keypad(stdscr, true);
  ::nodelay(stdscr, true);
  ::curs_set(0);
  colours_ = wants_colours() && ::has_colors() && ::start_color() != ERR;
  if (!colours_) return;
  bool own = ::use_default_colors() != ERR;
  for (std::size_t i = 0; i < paints.size(); ++i) {
    auto front = paints.at(i).colour, behind = paints.at(i).behind;
    ::init_pair(static_cast<short>(i + 1), front < 0 && !own ? short{COLOR_WHITE} : front,
                behind < 0 && !own ? short{COLOR_BLACK} : behind);
  }
}

terminal::~terminal() {
  if (handle_ == nullptr) return;
  ::endwin();
  ::delscreen(static_cast<SCREEN*>(handle_));
}

extent terminal::size() const {
  auto lines = ::getmaxy(stdscr), columns = ::getmaxx(stdscr);
  return {static_cast<std::size_t>(columns > 0 ? columns : 1), static_cast<std::size_t>(lines > 0 ? lines : 1)};
}

void terminal::paint(const std::vector<line>& lines) {
  ::werase(stdscr);
  for (std::size_t y = 0; y < lines.size(); ++y) {
    ::wmove(stdscr, static_cast<int>(y), 0);
    for (const auto& p : lines[y]) {
      ::wattrset(stdscr, static_cast<int>(attribute_of(p.how, colours_)));
      ::waddstr(stdscr, utf8_ ? p.text.c_str() : ascii(p.text).c_str());
    }
  }
  ::wattrset(stdscr, A_NORMAL);
  ::wrefresh(stdscr);
}

std::optional<key> terminal::next_key() {
  wint_t code = 0;
  auto kind = ::wget_wch(stdscr, &code);
  if (kind == ERR) return std::nullopt;
  return kind == KEY_CODE_YES ? special(code) : typed(code);
}

} // namespace troupe::screens

// The console as a pure core: (what is known, where somebody is, a key, the size) -> what is on the screen, and what is
// to be done. Every order is a command of `troupe`, shown before it is run; the console itself changes nothing.
#pragma once

#include "messages/types/result.hpp"
#include "tools/client/screens/page.hpp"

#include <optional>

namespace troupe::screens {

struct key {
  enum class is : std::uint8_t {
    text, // a character
    enter,
    escape,
    backspace,
    up,
    down,
    left,
    right,
    page_up,
    page_down,
    home,
    end,
    tab,
    back_tab,
  } what = is::text;
  std::string text{};
};

inline constexpr std::size_t max_input = 1024; // bytes of a line that is typed
inline constexpr std::size_t max_trail = 32;   // pages that one can go back

struct errand {                       // a command of `troupe` to be run
  std::vector<std::string> arguments; // without the program
  std::string input;                  // for what it asks
};

struct prompt {
  enum class is : std::uint8_t { command, filter, name } what = is::command;
  std::string text{};
  errand next{}; // of a name: what is run when it was typed
};

struct screen {
  std::vector<place> trail{place{}}; // the last one is shown
  std::optional<prompt> asks{};
  std::string message{}; // what became of the last command
  look message_how = look::plain;
  std::vector<std::string> said{}; // all of its answer
  bool readonly = false;

  [[nodiscard]] const place& here() const { return trail.back(); }
};

struct reaction {
  bool quit = false;
  std::optional<errand> run{};
};

reaction press(screen& s, const known& k, const key& pressed, extent size);
// What a command said, and how it ended.
void hear_errand(screen& s, const errand& e, int status, const std::string& output);
// Exactly size.lines lines of size.columns columns.
std::vector<line> draw(const screen& s, const known& k, extent size);

// The words of a command line, with '...' and "..." as a shell has them, and nothing else of a shell.
result<std::vector<std::string>> words_of(const std::string& text);
// The command that an action key means for what is chosen; empty: none.
std::string command_for(const std::string& key, const screen& s, const known& k);

} // namespace troupe::screens

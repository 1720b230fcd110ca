#include "tools/troupe/terminal.hpp"

#include "conf/saved_text.hpp"

#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace troupe::cli {

bool on_terminal() {
  return ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1;
}

bool typed(const std::string& question, const std::string& expected) {
  std::fputs(question.c_str(), stderr);
  return conf::read_line(STDIN_FILENO).text == expected;
}

std::string hidden_line(const std::string& question) {
  termios before{};
  bool shows = ::tcgetattr(STDIN_FILENO, &before) == 0; // else it is no terminal
  if (shows) {
    auto hidden = before;
    hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden);
    std::fputs(question.c_str(), stderr);
  }
  auto line = conf::read_line(STDIN_FILENO);
  if (shows) {
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    std::fputs("\n", stderr);
  }
  if (line.has_more) std::fputs("troupe: warning: the input has several lines. Only the first is used.\n", stderr);
  if (line.text.find_last_of(" \t") + 1 == line.text.size() && !line.text.empty())
    std::fputs("troupe: warning: the input ends with a space or a tab, which is kept.\n", stderr);
  return std::move(line.text);
}

std::size_t lines_of_output() {
  constexpr std::size_t usual = 24; // of one that does not say
  winsize size{};
  if (::isatty(STDOUT_FILENO) != 1) return 0;
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 ? size.ws_row : usual;
}

bool output_has_colours() {
  const auto* unwanted = std::getenv("NO_COLOR");
  const auto* kind = std::getenv("TERM");
  bool knows = kind != nullptr && std::string_view(kind) != "dumb" && !std::string_view(kind).starts_with("vt");
  return ::isatty(STDOUT_FILENO) == 1 && knows && (unwanted == nullptr || *unwanted == 0);
}

} // namespace troupe::cli

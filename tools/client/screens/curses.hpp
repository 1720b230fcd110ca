// The terminal, by ncurses: paints lines, reads keys. Nobody else knows curses, whose names are everywhere.
#pragma once

#include "tools/client/screens/screen.hpp"

namespace troupe::screens {

class terminal {
public:
  terminal(); // is_open() says whether there is one that can be used
  ~terminal();
  terminal(const terminal&) = delete;
  terminal& operator=(const terminal&) = delete;

  [[nodiscard]] bool is_open() const { return handle_ != nullptr; }
  [[nodiscard]] extent size() const;
  void paint(const std::vector<line>& lines);
  std::optional<key> next_key(); // that was pressed; nullopt: none waits

private:
  void* handle_ = nullptr;
  bool colours_ = false;
  bool utf8_ = false;
};

} // namespace troupe::screens

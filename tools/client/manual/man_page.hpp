// A manual page in man(7)'s macros.
#pragma once

#include "tools/client/manual/command_line.hpp"

#include <string>

namespace troupe::manual {

struct page {
  int section;
  std::string version;
  std::string files;    // lines "PATH  what it is"
  std::string see_also; // "trouped (8), ..."
};

std::string man_page(const program& of, const page& about);

} // namespace troupe::manual

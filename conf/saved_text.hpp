// Text as editors, vaults and shells save it: with a byte order mark, as UTF-16, or with other line ends.
#pragma once

#include "conf/file.hpp"

namespace troupe::conf {

inline constexpr std::size_t max_input_line = std::size_t{64} << 10; // bytes

// UTF-8 without a byte order mark, with LF line ends. Lines and columns stay the same. An error names the cause.
result<std::string> normalized_text(std::string saved);

bool has_utf8_mark(std::string_view saved); // for a remark about a program that would not skip it

// read_file() for a file that a person may have written or copied.
result<file_content> read_text_file(const std::string& path, std::size_t max);

struct input_line {
  std::string text;      // normalized, without its line end. Input that is not text stays as it is.
  bool has_more = false; // further lines follow, as far as that is known without waiting
};

// The next line of a pipe, file or terminal. It consumes nothing after the line, and ends after max_input_line bytes.
input_line read_line(int descriptor);

} // namespace troupe::conf

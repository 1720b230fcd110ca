// The ways in which programs quote a value: for a shell, JSON, Python, SQL, XML, a URL or an HTTP header.
//
// They are too many to list, and they nest. So a text is searched once more with its quoting removed.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::conf {

struct unquoted_text {
  struct origin {
    std::size_t begin = 0, end = 0;
  };
  std::string text;
  std::vector<origin> origins; // of each byte of `text`, in the quoted text
};

// Decodes backslash escapes, `%XX` and XML entities, and drops all quotes and backslashes.
unquoted_text unquote(std::string_view quoted);
bool may_be_quoted(std::string_view text); // false: unquote() would change nothing

// What to search for in a text and in its unquoted form. Includes the value, and the long lines of one with several.
std::vector<std::string> searched_forms(const std::string& value);

} // namespace troupe::conf

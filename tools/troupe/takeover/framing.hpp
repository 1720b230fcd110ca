// Separates a remote script's output from what the login prints, such as a notice in .bashrc. Pure.
#pragma once

#include "tools/client/shell_words.hpp"

#include <optional>

namespace troupe::cli::takeover {

inline constexpr std::string_view output_begins = "\n--- troupe takeover: output begins ---\n";
inline constexpr std::string_view output_ends = "\n--- troupe takeover: output ends ---\n";

// The exit status is that of `script`.
inline std::string framed_script(const std::string& script) {
  return "printf %s " + shell_quoted(output_begins) + "\n(\n" + script + "\n)\nstatus=$?\nprintf %s " +
         shell_quoted(output_ends) + "\nexit $status";
}

// Nothing if the script did not run to its end.
inline std::optional<std::string> framed_output(const std::string& printed) {
  const auto begin = printed.find(output_begins), end = printed.rfind(output_ends);
  if (begin == std::string::npos || end == std::string::npos || end < begin + output_begins.size()) return std::nullopt;
  return printed.substr(begin + output_begins.size(), end - begin - output_begins.size());
}

} // namespace troupe::cli::takeover

// What an agent said, fit for a log, a terminal and JSON.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace troupe::agents {

inline constexpr std::size_t max_reason = 512; // bytes of the one sentence that goes into the log

// Valid UTF-8: a byte that is none, and each control character but tab and newline (they steer terminals), becomes
// U+FFFD.
std::string readable(std::string_view raw);

// One line of at most max_reason bytes: readable, trimmed, newlines as "; ". Of what is longer the end is kept, cut
// between characters: the reason stands last in a Python traceback, and in what a shell says with `set -x`.
std::string sentence(std::string_view raw);
// The same for a description, of which the beginning is kept.
std::string headline(std::string_view raw);

// A word of curl's configuration, which it reads from standard input. Any user can read a command line.
std::string curl_word(std::string_view text);

} // namespace troupe::agents

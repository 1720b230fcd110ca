// Small files read and made whole, with errors that say what to do. For the start of a program, not for the data folder
// (that is env.disk): these calls block.
#pragma once

#include "messages/types/result.hpp"

#include <string>
#include <string_view>
#include <sys/stat.h>

namespace troupe::conf {

struct file_content {
  std::string text;
  struct stat status; // of the open file, so that what is judged is what was read
};

inline constexpr std::size_t checked_start = std::size_t{64} << 10; // bytes

// Judges a long file by its first `checked_start` bytes, before the rest is read.
using start_check = result<void> (*)(std::string_view start);

// Regular files and pipes (`troupe check /dev/stdin`) of at most `max` bytes; a folder, a socket or a disk is refused.
result<file_content> read_file(const std::string& path, std::size_t max, start_check check = nullptr);

// The first `max` bytes of a regular file. For files that were found in a directory, where a pipe has no writer.
result<std::string> read_start(const std::string& path, std::size_t max);

// Makes `path` with mode 0600 and the content, synced; refuses to touch what exists. On failure nothing is left.
result<std::string> make_private_file(const std::string& path, std::string_view content); // the path

} // namespace troupe::conf

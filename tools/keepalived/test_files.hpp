// Files in memory, for the tests of this directory.
#pragma once

#include "tools/keepalived/report.hpp"

#include <fnmatch.h>
#include <map>

namespace troupe::keepalived::testing {

using texts = std::vector<std::string>;
using file_map = std::map<std::string, std::string>;

inline file_access in_memory(const file_map& files) {
  const auto read = [files](const std::string& path) -> result<std::string> {
    if (!files.contains(path)) return failure(path + ": cannot be opened");
    return files.at(path);
  };
  const auto match = [files](const std::string& pattern) {
    texts out;
    for (const auto& file : files)
      if (::fnmatch(pattern.c_str(), file.first.c_str(), FNM_PATHNAME) == 0) out.push_back(file.first);
    return out;
  };
  return {read, match};
}

// "FILE:LINE KEYWORD" for each note of the kind, without repeats in a row.
inline texts reported(const notes& found, note_kind kind) {
  texts out;
  for (const auto& n : found.all()) {
    auto text = to_text(n.at) + (n.keyword.empty() ? "" : " " + n.keyword);
    if (n.kind == kind && (out.empty() || out.back() != text)) out.push_back(std::move(text));
  }
  return out;
}

} // namespace troupe::keepalived::testing

// The lines that Keepalived's parser sees on one node: without comments, and with includes, @ID conditions and $NAME
// definitions resolved.
//
// The files are copies. The directory of a node's main file stands for /etc/keepalived on that node, because an
// absolute include would otherwise give every node the files of the machine that runs the import.
#pragma once

#include "tools/keepalived/input.hpp"
#include "tools/keepalived/notes.hpp"

#include <set>

namespace troupe::keepalived {

inline constexpr std::size_t max_line_bytes = 4'096;
inline constexpr std::size_t max_files = 1'000;       // of one node
inline constexpr std::size_t max_nesting = 16;        // of includes and multi-line definitions together
inline constexpr std::size_t max_expansions = 50'000; // lines and substitutions of one node

struct line {
  place at{};
  std::string text{};
};

// `config_ids` are those of all nodes. A condition on any other id is reported.
[[nodiscard]] std::vector<line> preprocess(const node_file& main, const std::set<std::string>& config_ids,
                                           const file_access& files, notes& found);

} // namespace troupe::keepalived

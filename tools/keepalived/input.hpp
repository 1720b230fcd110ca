// What the import reads: one configuration for each node, through an interface to the files.
#pragma once

#include "messages/types/result.hpp"

#include <functional>
#include <string>
#include <vector>

namespace troupe::keepalived {

inline constexpr std::size_t max_bytes = std::size_t{4} << 20; // of all files of one node

struct node_file {
  std::string node{};
  std::string path{};
  std::string config_id{}; // for @ID lines and ${_INSTANCE}
  bool operator==(const node_file&) const = default;
};

struct file_access {
  std::function<result<std::string>(const std::string& path)> read{};
  // The regular files that match a pattern of glob(3) with braces, in the order of glob(3).
  std::function<std::vector<std::string>(const std::string& pattern)> match{};
};

// `files` are NODE=FILE, NODE.conf or NODE/keepalived.conf, and `config_ids` are NODE=ID.
[[nodiscard]] result<std::vector<node_file>> node_files(const std::vector<std::string>& files,
                                                        const std::vector<std::string>& config_ids);

} // namespace troupe::keepalived

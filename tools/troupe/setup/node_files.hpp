// The files that `setup` and `join` write. Each step is atomic, so an interrupted command can be run again.
#pragma once

#include "agents/runner/descriptor.hpp"
#include "conf/keys.hpp"
#include "tools/troupe/setup/local_node.hpp"

namespace troupe::cli::setup {

// Creates the directory of node.toml, and excludes a second `setup` or `join` while the result lives.
result<agents::descriptor> lock_node(const local_node& node);

struct node_key {
  conf::identity identity;
  bool is_new = false;
};
result<node_key> ensure_key(const local_node& node);

result<void> check_seeds_replaceable(const local_node& node);
result<void> write_node_file(local_node& node, const std::vector<conf::seed>& seeds);

// Lets a removed node start again. Its daemon must not be running. Unless it returns to the same cluster, its data is
// moved to the subdirectory .previous.
result<void> clear_removal(const local_node& node, bool same_cluster);

} // namespace troupe::cli::setup

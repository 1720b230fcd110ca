// This machine as `setup` and `join` find it, and its settings as they will be.
#pragma once

#include "conf/node_file.hpp"
#include "tools/client/ask.hpp"
#include "transport/enrollment/token.hpp"

namespace troupe::cli::setup {

struct node_options : talk_options {
  std::string name, site;
  std::vector<std::string> addresses;
  std::string directory; // for all files; empty: the system's directories
  std::string instance;  // of troupe-witness@.service
};

struct local_node {
  std::string file;     // the path of node.toml
  std::string old_text; // empty if the file does not exist
  std::string text;     // with the keys that were missing
  conf::node_file settings;
  std::vector<config::address> addresses; // at which other nodes reach it
  talk_options daemon;
  std::string unit; // empty: systemd is not used
  std::string log;  // without systemd

  std::optional<lineage_id> lineage; // of the cluster whose data it has
  std::string cluster;               // the name of that cluster
  bool removed = false;              // by `troupe node remove`
  [[nodiscard]] bool is_member() const { return lineage && !removed; }
};

// Changes nothing. Fails if the options contradict an existing node.toml.
result<local_node> inspect_node(const node_options& o, const std::vector<transport::enrollment::contact>& contacts);

} // namespace troupe::cli::setup

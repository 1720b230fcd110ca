// Decides what a restore changes in a running cluster (docs/guide/recover.md). Pure.
#pragma once

#include "messages/console/console.hpp"
#include "tools/troupe/backup/backup_file.hpp"

namespace troupe::backup {

struct merge_options {
  bool exact = false;         // also undo newer directives, attributes, fence devices and access limits
  bool other_cluster = false; // accept the backup of a cluster with another name
  bool add_nodes = false;     // add missing nodes with the keys from the backup
  bool same_lineage = false;  // the backup was made in this very cluster
};

struct changes {
  config::cluster configuration{};
  std::vector<command::directive> set{}, lifted{};
  std::vector<command::directive> kept{}, expired{}; // for information
  std::vector<command::attribute_item> attributes{};
  std::vector<command::attribute_item> outdated_attributes{}; // of agents; not restored
  std::vector<std::string> tickets{};                         // were granted; not restored
  std::vector<std::string> protections{}; // the keys that differ from the backup: see protections.hpp
  bool awaits_old_machines = false;       // the cluster is in maintenance, because they may still run the resources
};

result<changes> merge(const contents& saved, const console::backup_data& live, const merge_options& o, stamp now);

// The nodes alone, to create a cluster in which nothing can start.
config::cluster empty_cluster(const config::cluster& saved);

} // namespace troupe::backup

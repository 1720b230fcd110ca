// Two files in the data directory that both trouped and troupe use.
#pragma once

#include "conf/file.hpp"
#include "conf/node_file.hpp"

namespace troupe::conf {

// Exists after `troupe node remove`, and keeps the daemon from starting.
inline std::string removal_marker(const std::string& data) {
  return data + "/removed";
}

// The addresses of the host names in node.toml, so that a restart does not depend on DNS.
inline std::string host_cache(const std::string& data) {
  return data + "/hosts";
}

// Reads a file of the data directory, unless it is a symbolic link or not a regular file. The directory of a witness
// belongs to an unprivileged user, who must not make root open anything else.
result<file_content> read_data_file(const std::string& path, std::size_t max);

struct resolved_node_file {
  node_file settings;
  std::string new_cache; // the content for host_cache(); empty if that is up to date
};

// Names are looked up again only after node.toml was modified. If that fails, the cached address is used.
std::optional<resolved_node_file> parse_with_host_cache(const file_content& file, diagnostics& out,
                                                        const host_resolver& resolve = resolve_host);

// Replaces or creates a file atomically and durably.
result<void> replace_file(const std::string& path, std::string_view content, mode_t mode);

} // namespace troupe::conf

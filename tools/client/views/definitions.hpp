// The sections of cluster.toml that define a subject of `why`. Pure.
#pragma once

#include "conf/cluster/cluster_writer.hpp"

namespace troupe::cli {

// A resource, or a group and its members. Empty for other names. The caller masks the passwords in `c`.
std::vector<conf::section> definitions_of(const config::cluster& c, const std::string& subject);

} // namespace troupe::cli

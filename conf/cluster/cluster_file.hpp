// cluster.toml: what should run, the same for all nodes. Text -> config::cluster, checked as a whole
// (conf/validate/validate.hpp). Its keys are declared in conf/table.
#pragma once

#include "conf/toml/diagnostics.hpp"
#include "conf/toml/reader.hpp"
#include "conf/validate/validate.hpp"
#include "messages/config/config.hpp"

#include <optional>
#include <string_view>

namespace troupe::conf {

// What could be read (nothing of a node.toml), and the findings of validate() at their places; of use only if `out` is
// good().
config::cluster read_cluster_tree(const value& root, const abilities& can, diagnostics& out);
// Nothing if there is an error in `out`.
std::optional<config::cluster> parse_cluster_file(std::string_view text, diagnostics& out, const abilities& can = {});

} // namespace troupe::conf

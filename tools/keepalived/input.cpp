#include "tools/keepalived/input.hpp"

#include "conf/toml/units.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

namespace troupe::keepalived {

static result<node_file> node_file_of(const std::string& argument) {
  node_file out{.path = argument};
  if (const auto equals = argument.find('='); equals < argument.find('/')) {
    out = {argument.substr(0, equals), argument.substr(equals + 1)};
  } else if (const std::filesystem::path path{argument}; path.extension() == ".conf") {
    out.node = (path.stem() == "keepalived" ? path.parent_path().filename() : path.stem()).string();
    if (out.node == "keepalived" || out.node.starts_with('.')) out.node.clear();
  }
  if (out.node.empty() || out.path.empty())
    return failure(fmt::format("'{}' does not name a node and a file. Write NODE=FILE", argument));
  if (const auto why = conf::name_fault(out.node); !why.empty())
    return failure(fmt::format("invalid node name '{}': {}. Write NODE=FILE", out.node, why));
  out.config_id = out.node.substr(0, out.node.find('.')); // Keepalived's default is the short host name
  return out;
}

result<std::vector<node_file>> node_files(const std::vector<std::string>& files,
                                          const std::vector<std::string>& config_ids) {
  if (files.size() > config::max_full_nodes)
    return failure(fmt::format("too many files. Give at most {}", config::max_full_nodes));
  std::vector<node_file> out;
  for (const auto& argument : files) {
    auto file = node_file_of(argument);
    if (!file) return std::unexpected(file.error());
    if (std::ranges::count(out, file->node, &node_file::node) > 0)
      return failure(fmt::format("node {} has two files. Give one NODE=FILE for each node", file->node));
    out.push_back(std::move(*file));
  }
  for (const auto& argument : config_ids) {
    const auto equals = argument.find('=');
    const auto file = std::ranges::find(out, argument.substr(0, equals), &node_file::node);
    if (equals == std::string::npos || file == out.end())
      return failure(fmt::format("invalid --config-id '{}'. Write NODE=ID, for a node that has a file", argument));
    file->config_id = argument.substr(equals + 1);
  }
  return out;
}

} // namespace troupe::keepalived

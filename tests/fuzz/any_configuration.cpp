// The input is a cluster.toml, and then a node.toml.
#include "conf/agent_environment.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/cluster/difference.hpp"
#include "conf/cluster/required_level.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "conf/file_kind.hpp"
#include "conf/membership/node_text.hpp"
#include "conf/node_file.hpp"
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"

namespace troupe::fuzz {

namespace configuration_detail {

constexpr std::size_t max_resources = 200; // a few numbered instances can stand for thousands, which only cost time

result<std::string> resolve(const std::string& name) {
  if (name.starts_with("unknown")) return failure("the name is unknown");
  return "192.0.2." + std::to_string(1 + name.size() % 250);
}

bool as_cluster(conf::value root) {
  conf::diagnostics found;
  conf::resolve_host_names(root, resolve, found);
  const auto read = conf::read_cluster_tree(root, {}, found);
  const auto messages = found.text("cluster.toml");
  if (!found.good()) {
    TROUPE_ASSERT(!messages.empty(), "the refusal has no message");
    return false;
  }
  if (read.resources.size() > max_resources) return true;
  conf::required_level(read);
  conf::findings_of(conf::find_conflicts(read));
  conf::diagnostics repeated;
  const auto again = conf::parse_cluster_file(conf::toml_text(conf::sections_of(read)), repeated);
  TROUPE_ASSERT(again, "the output of `troupe config` is refused");
  TROUPE_ASSERT(conf::difference(read, *again).empty(), "the configuration changes when it is written and read");
  return true;
}

bool as_node(const std::string& text) {
  conf::without_environment_values(text);
  conf::diagnostics found;
  const auto read = conf::parse_node_file(text, found, resolve);
  if (!read) {
    TROUPE_ASSERT(!found.text("node.toml").empty(), "the refusal has no message");
    return false;
  }
  TROUPE_ASSERT(conf::environment_in(text) == read->environment, "the two readers of [environment] disagree");
  if (!conf::can_replace_seeds(text)) return true;
  conf::diagnostics repeated;
  TROUPE_ASSERT(conf::parse_node_file(conf::with_seeds(text, read->seeds), repeated, resolve) == read,
                "node.toml changes when its seeds are written again");
  return true;
}

} // namespace configuration_detail

bool any_configuration(std::string_view input) {
  conf::diagnostics found;
  const auto root = conf::parse(input, found);
  if (!root) return false;
  conf::recognise(*root);
  const bool is_cluster = configuration_detail::as_cluster(*root);
  const bool is_node = configuration_detail::as_node(std::string(input));
  return is_cluster || is_node;
}

} // namespace troupe::fuzz

// The way back: a configuration as a cluster.toml. What is read from it is an equal value, but for the order of lists
// that the reader sorts by name. What goes without saying is left out.
//
// First it becomes sections, whose content is the same small tree that the readers take (conf/toml/tree.hpp): so `--json`
// says the same under the same keys as the text.
#pragma once

#include "conf/toml/tree.hpp"
#include "messages/config/config.hpp"

namespace troupe::conf {

enum class named_kind : std::uint8_t { node, resource, group, device };
struct named_section {
  named_kind kind{};
  std::string name;
};

struct section { // [cluster], [resource.vip], [[order]]
  std::string kind;
  std::string name;    // empty: it has none
  bool listed = false; // one of many without a name
  table content;
};

// `order`: of all that has a name, but for members of groups, which come after their group.
std::vector<section> sections_of(const config::cluster& c, const std::vector<named_section>& order);
std::vector<section> sections_of(const config::cluster& c); // nodes, groups, other resources, devices

std::string toml_text(const std::vector<section>& sections); // an empty line between them

} // namespace troupe::conf

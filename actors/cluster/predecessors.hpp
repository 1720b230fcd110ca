// Which resources of one configuration continue which of another. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <vector>

namespace troupe::cluster {

// A new resource has no entry. The pointers refer to `before`.
struct predecessor_list {
  // The resource itself. Or, if it has become a numbered clone, has stopped being one or is a new instance of one, all
  // that had its name.
  std::vector<const config::resource*> by_name{};
  // Those that had its agent and parameters under another name, and have given them up. Each entry has the instances of
  // one section. More than one means that the rename is ambiguous.
  std::vector<std::vector<const config::resource*>> by_definition{};
};

std::map<resource_name, predecessor_list> predecessors(const config::cluster& before, const config::cluster& after);

} // namespace troupe::cluster

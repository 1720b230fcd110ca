// The group of each resource. Use it in loops: group_of() searches all groups at each call.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <string>
#include <string_view>

namespace troupe::cluster {

// Refers to the configuration, which must outlive it.
class group_index {
public:
  explicit group_index(const config::cluster& c) {
    for (const auto& g : c.groups)
      for (const auto& member : g.members) groups_.emplace(member.text, &g.name.text);
  }

  // Empty if the resource is in no group.
  [[nodiscard]] const std::string& of(const resource_name& r) const {
    static const std::string none;
    const auto found = groups_.find(r.text);
    return found == groups_.end() ? none : *found->second;
  }

private:
  std::map<std::string_view, const std::string*> groups_;
};

} // namespace troupe::cluster

// What resources use of their node. A node has nothing of a kind that it does not name, so a slip leaves no place.
#include "conf/validate/validation.hpp"
#include "messages/config/numbered.hpp"

#include <algorithm>

namespace troupe::conf::validation {

void check_capacity(subject& s) {
  for (const auto& r : s.c.resources) {
    if (r.uses.empty() || (r.numbered && r.numbered->number > 0)) continue;
    auto holds_it = [&](const config::node& n) {
      return !n.witness && std::ranges::all_of(r.uses, [&](const auto& need) {
        auto has = n.capacity.find(need.first);
        return need.second <= (has == n.capacity.end() ? 0 : has->second);
      });
    };
    if (std::ranges::none_of(s.c.nodes, holds_it))
      s.warning(key_path{"resource", config::written_name(r), "uses"},
                "no node has enough capacity, so the "
                "resource cannot run",
                "add capacity = { ... } with the same names to [node.NAME]");
  }
}

} // namespace troupe::conf::validation

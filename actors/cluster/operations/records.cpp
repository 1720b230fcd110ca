#include "actors/cluster/operations/records.hpp"

#include "messages/causes/kinds.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster {

const operations::record* find_operation(const state& s, log_index id) {
  const auto* found = s.find(operation_key{id});
  return found != nullptr ? &found->value : nullptr;
}

std::vector<const operations::record*> open_operations(const state& s) {
  std::vector<const operations::record*> open;
  for (const auto& [key, found] : s.all<operation_key>())
    if (!found.value.result) open.push_back(&found.value);
  return open;
}

const operations::record* reserver_of(const state& s, const node_name& node, log_index except) {
  for (const auto* r : open_operations(s))
    if (r->id != except && std::ranges::count(r->reserved.nodes, node) > 0) return r;
  return nullptr;
}

std::optional<operations::cause> reservation_conflict(const state& s, log_index id,
                                                      const operations::reservation& wanted) {
  using operations::cause;
  for (const auto& node : wanted.nodes)
    if (const auto* other = reserver_of(s, node, id))
      return cause{.kind = name_of(cause_kind::reserved), .node = node, .operation = other->id};
  const std::set<resource_name> resources(wanted.resources.begin(), wanted.resources.end());
  for (const auto* other : open_operations(s))
    for (const auto& resource : other->reserved.resources)
      if (other->id != id && resources.contains(resource))
        return cause{.kind = name_of(cause_kind::reserved), .resource = resource, .operation = other->id};
  return std::nullopt;
}

} // namespace troupe::cluster

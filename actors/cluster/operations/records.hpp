// Questions about the records of operations. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/directive_origin.hpp"

namespace troupe::cluster {

const operations::record* find_operation(const state& s, log_index id);
std::vector<const operations::record*> open_operations(const state& s); // oldest first

// Of the claims of this operation.
inline command::directive_origin origin_of_operation(log_index id) {
  return {.kind = command::origin_kind::operation, .operation = id};
}

// nullptr: no operation but `except` has reserved the node.
const operations::record* reserver_of(const state& s, const node_name& node, log_index except = {});

// Why the operation `id` cannot reserve this.
std::optional<operations::cause> reservation_conflict(const state& s, log_index id,
                                                      const operations::reservation& wanted);

} // namespace troupe::cluster

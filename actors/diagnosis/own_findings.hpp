// The faults of a node's addresses and hooks that it knows without the log. Pure.
#pragma once

#include "actors/address/hook_failure.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

// The most serious failed condition of the address on that node. Not yet described.
[[nodiscard]] std::optional<finding> condition_finding(const config::resource& address, const node_name& node,
                                                       const std::vector<address::condition_result>& results,
                                                       bool on_holder);

// Of the addresses that this node serves.
[[nodiscard]] std::vector<finding> own_condition_findings(const cluster::state& s, const own_knowledge& known);

[[nodiscard]] std::vector<finding> hook_findings(const node_name& self,
                                                 const std::vector<address::hook_failure>& failures);

} // namespace troupe::console

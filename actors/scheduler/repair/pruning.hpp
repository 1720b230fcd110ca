// Removes from a placement, or from a domain, what the rules do not allow.
#pragma once

#include "actors/scheduler/repair/rules.hpp"

namespace troupe::scheduler::repair {

enum class enforced : std::uint8_t { all_rules, only_orders, all_but_orders };

// Stops or demotes instances until the placement is within the domain and obeys the rules. A rule stays broken only if
// the domain lets none of its instances give way. A group's sequence is enforced in every case.
[[nodiscard]] grid pruned(const rule_set& rules, const rule_index& index, grid placement, const grid& domain,
                          enforced which = enforced::all_rules);

// Removes the roles that nothing in the domain can support.
void narrow(const rule_set& rules, const rule_index& index, grid& domain);
// The same after `roles` were removed for one resource.
void rule_out(const rule_set& rules, const rule_index& index, grid& domain, std::size_t resource, role_set roles);

} // namespace troupe::scheduler::repair

// Which healthy instances must not be disturbed to make room for another resource. docs/reference/placement.md states
// the rules.
//
// An instance counts as healthy if it is assigned, may stay, has not failed to start, and has all that it needs.
// Rejected: to ask whether it runs. The placement would then change while it is being carried out.
#pragma once

#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler::repair {

// A restriction of the domain that keeps a healthy instance undisturbed.
struct guard {
  enum class reason : std::uint8_t {
    unmanaged,  // an unmanaged resource is ordered after it
    blocked,    // the other resource cannot start yet
    optional,   // the other resource is optional
    priority,   // the other resource has a lower priority
    order,      // a protected resource would restart
    infinity,   // stickiness or location
    colocation, // with a finite score
  };
  literal keeps;
  reason why{};
};

// Refers to its arguments. A goal is a resource with `active` or `promoted`.
class protection {
public:
  protection(const problem& p, const rule_index& index);

  [[nodiscard]] const grid& healthy() const { return healthy_; }
  // The goal has to wait for fencing, itself or through a resource that it needs.
  [[nodiscard]] bool is_blocked(const term& goal) const;
  // These resources and all that must move together with one of them; by resource.
  [[nodiscard]] std::vector<bool> companions_of(std::vector<std::size_t> resources) const;
  // For the healthy instances that `placement` still has.
  [[nodiscard]] std::vector<guard> against(const term& goal, const grid& placement) const;

private:
  [[nodiscard]] bool can_change_nodes(const term& t) const;
  [[nodiscard]] std::vector<bool> giving_way_to(const std::vector<bool>& winners) const;

  const problem& problem_;
  const rule_index& index_;
  grid unblocked_; // the roles that can be taken now
  grid healthy_;
};

} // namespace troupe::scheduler::repair

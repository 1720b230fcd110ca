// Verifies the engine's proposal for a cluster, and states the problem of each connected part that needs a repair.
#pragma once

#include "actors/scheduler/native/allowed_nodes.hpp"
#include "actors/scheduler/repair/problem.hpp"

namespace troupe::scheduler {

// Resources that mandatory rules or colocations connect, and the numbers of the rules. Both are ascending.
struct connected_part {
  std::vector<std::size_t> resources, rules;
};

// Refers to its arguments.
class verification {
public:
  verification(const cluster::state& s, const situation& now, const facts& known, const allowed_nodes& allowed,
               const repair::grid& proposal);

  // The resources that break a rule, have fewer instances than they might, are to be retried, or leave a node
  // on which they could stay.
  [[nodiscard]] std::vector<std::size_t> troubled() const;
  [[nodiscard]] std::vector<connected_part> parts_of(const std::vector<std::size_t>& resources) const;
  // Its resources are numbered as in the part.
  [[nodiscard]] repair::problem problem_of(const connected_part& part) const;

private:
  struct failure {
    repair::role_set roles = 0;
    repair::retry again{};
    bool has_expired_ban = false;
  };
  struct preference { // a colocation with a finite score
    std::size_t target = 0;
    const config::colocation* rule = nullptr;
  };
  [[nodiscard]] const std::multimap<std::size_t, preference>& preferences() const;
  void note_failure(repair::position at, repair::role_set roles, bool is_refusal);
  void add_options(std::size_t resource, std::span<repair::option> row) const;
  void add_instances(std::size_t resource, std::span<repair::option> row) const;
  void add_preferences(std::size_t resource, std::span<repair::option> row) const;
  [[nodiscard]] repair::role_set blocked_roles(std::size_t resource, bool is_held_back) const;
  [[nodiscard]] repair::rule_set attractions_in(const connected_part& part) const;

  const cluster::state& state_;
  const situation& now_;
  const allowed_nodes& allowed_;
  const repair::grid& proposal_;
  repair::rule_set rules_;
  repair::grid domain_;
  std::map<repair::position, failure> failures_;
  std::map<repair::position, std::uint16_t> drawbacks_;
  mutable std::optional<std::multimap<std::size_t, preference>> preferences_; // by resource; made when needed
};

} // namespace troupe::scheduler

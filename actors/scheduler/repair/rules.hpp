// The mandatory rules of docs/reference/placement.md, and their verifier. The allowed nodes are a domain (grid.hpp).
//
// Every rule is a relation between two sets of instances, or a limit on a sum. is_broken() and remedies() are the only
// code that knows what they mean. Pruning, the search, `why` and `status` all ask these two.
#pragma once

#include "actors/scheduler/repair/grid.hpp"

#include <functional>
#include <memory>

namespace troupe::scheduler::repair {

// The part of the configuration that a rule comes from.
struct source {
  enum class kind : std::uint8_t {
    colocation,        // `index` is its position in the configuration
    order,             // likewise
    group,             // of the later member
    promoted_together, // of the group
    single,            // of the resource, which runs once
    clone_max,         // of the resource
    promoted_max,      // of the resource
    node_max,          // of the numbered clone among the groups
    capacity,          // of the name in capacity_names()
  };
  kind is{};
  std::size_t index = 0;
  auto operator<=>(const source&) const = default;
};

struct term {
  std::size_t resource = 0;
  role_set roles = active;
  std::int32_t weight = 1; // in a limit
};

enum class reach : std::uint8_t { node, attribute, cluster };

// Each instance of `subject` needs `at_least` instances of `others` within its reach, or must have none there.
struct relation {
  source from{};
  term subject{};
  std::vector<term> others{};
  bool apart = false;
  std::size_t at_least = 1;
  reach within = reach::node;
  std::shared_ptr<const std::vector<std::size_t>> values{}; // of the attribute, by node
  bool influence = true;                                    // `others` may move for `subject`
  std::vector<std::size_t> exempt{};                        // nodes on which the subject is free of it; sorted

  // The planner of actions enforces these as well, so an assigned subject does not start without `others`.
  [[nodiscard]] bool is_order() const { return from.is == source::kind::order || from.is == source::kind::group; }
};

// The sum of the weights of the instances.
struct limit {
  source from{};
  std::vector<term> terms{};
  std::vector<std::int64_t> on_node{}; // empty: `in_cluster` applies
  std::int64_t in_cluster = 0;
};

struct rule_set {
  std::vector<relation> relations;
  std::vector<limit> limits; // their numbers follow those of the relations

  [[nodiscard]] std::size_t size() const { return relations.size() + limits.size(); }
  [[nodiscard]] const relation* relation_at(std::size_t rule) const {
    return rule < relations.size() ? &relations[rule] : nullptr;
  }
  [[nodiscard]] const limit& limit_at(std::size_t rule) const { return limits[rule - relations.size()]; }
  [[nodiscard]] source source_of(std::size_t rule) const {
    return rule < relations.size() ? relations[rule].from : limit_at(rule).from;
  }
};

// One rule on one node. A limit for the cluster has the node 0.
struct check {
  std::size_t rule = 0, node = 0;
  auto operator<=>(const check&) const = default;
};

// For a domain and a relation that is not `apart`, this says that no choice of roles supports the subject.
[[nodiscard]] bool is_broken(const rule_set& rules, check c, const grid& g);
// Every placement that obeys a broken rule makes one of these true. A relation's subject comes first.
[[nodiscard]] std::vector<literal> remedies(const rule_set& rules, check c, const grid& g);
[[nodiscard]] std::vector<check> violations(const rule_set& rules, const grid& g);

// Frees the instances that break a rule in this placement from that rule.
void waive(rule_set& rules, check c, const grid& g);

// The resources that a rule names. One can be named twice.
void for_each_resource(const rule_set& rules, std::size_t rule, const std::function<void(std::size_t)>& visit);

// Finds the checks that the change of a cell can break.
class rule_index {
public:
  rule_index(const rule_set& rules, std::size_t resources, std::size_t nodes);
  [[nodiscard]] const std::vector<std::size_t>& rules_of(std::size_t resource) const { return rules_of_[resource]; }
  void add_checks(position changed, std::vector<check>& to) const;

private:
  enum class extent : std::uint8_t { same_node, all_nodes, once };
  std::size_t nodes_;
  std::vector<std::vector<std::size_t>> rules_of_;
  std::vector<extent> extents_; // by rule
};

} // namespace troupe::scheduler::repair

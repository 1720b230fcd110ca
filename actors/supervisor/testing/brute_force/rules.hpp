// The mandatory rules of docs/reference/placement.md and docs/reference/cluster-toml.md. This model is written from the
// manual, and must share no code with the scheduler.
#pragma once

#include "actors/supervisor/testing/brute_force/scenario.hpp"

namespace troupe::supervisor::brute_force {

// The manual leaves some cases open. What runs must obey the lenient reading, and a better placement the strict one.
enum class reading : std::uint8_t { lenient, strict };

struct resource_rules { // allowed nodes and counts
  node_set allowed = 0;
  node_set promotable = 0;
  node_set frozen = 0; // by maintenance: nothing starts or stops there
  instances kept{};    // on the frozen nodes
  unsigned max = 1, max_promoted = 0;
  [[nodiscard]] bool permit(instances where) const;
};

struct term {
  std::size_t resource = 0;
  config::role role = config::role::started; // started: any role
  [[nodiscard]] node_set nodes_in(const layout& l) const;
};

enum class relation_kind : std::uint8_t { with, apart, after, after_on_node };

struct relation {
  relation_kind kind{};
  term dependent{};
  std::vector<term> others{}; // any of them is enough, or with `apart` too much
  std::string text{};
  unsigned at_least = 1;
  std::vector<node_set> places{}; // nodes that count as one; empty: each counts by itself
  bool only_to_start = false;
};

struct limit {               // a capacity, or the `node-max` of a numbered clone
  std::vector<int> uses;     // by resource
  std::vector<int> capacity; // by node
  std::string text;
};

struct rules {
  // `before` ran when the last of the events happened.
  rules(const config::cluster& c, const std::vector<event>& in_effect, const layout& before, reading how);

  // The nodes on which the dependent breaks the relation. Its counterparts are taken from `others`.
  [[nodiscard]] node_set offenders(const relation& rule, const layout& l, const layout& others) const;
  [[nodiscard]] bool exceeds(const limit& rule, const layout& l) const;
  // The resources whose start fails, and those that depend on one of them.
  [[nodiscard]] std::set<std::size_t> delayed() const;

  reading taken_as;
  std::vector<resource_rules> resources;
  std::vector<relation> relations;
  std::vector<limit> limits;
  std::set<std::size_t> failing; // resources whose start fails on some node
};

} // namespace troupe::supervisor::brute_force

// What runs have exercised: keys, requests, log commands, operations, effects of faults, and judges. The goals come
// from the key table and from the types, so a new feature is a gap until a seed draws it.
#pragma once

#include "tools/sim/effects.hpp"
#include "tools/sim/observer.hpp"

#include <set>

namespace troupe::sim {

using coverage = std::set<std::string>; // "key cluster.tolerate", "request ask_why", "command node_lost"

class coverage_meter final : public observer {
public:
  void answered(instant at, const exchange& done) override;
  void applied(instant at, machine_index who, const node::applied_command& what) override;
  void operation(const operation_event& op) override;
  void add(const tally& effects);
  void add(const invariant_registry::row& judge);
  [[nodiscard]] const coverage& goals_met() const { return reached_; }

private:
  std::optional<log_index> configuration_;
  bool is_pair_ = false;
  coverage reached_;
  std::set<std::size_t> commands_;
};

struct gap {
  std::string goal;
  std::string_view reason; // why no default seed reaches it; empty: one should
};

[[nodiscard]] std::vector<gap> gaps_in(const coverage& reached, const invariant_registry& judges);

} // namespace troupe::sim

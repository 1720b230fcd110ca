// Whether so many journals are lost that no rule lets anybody decide again: half of them or more, and the others have
// no standing for an even split. Then only `troupe recover` helps, which no simulated operator calls, and nothing can
// be asked of the end of the run.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <set>
#include <vector>

namespace troupe::sim {

class lost_majority final : public log_observer {
public:
  void struck(instant at, const fault& f) override;
  void logged(const log_line& line) override;
  void see(const truth_event& event) override;

  [[nodiscard]] bool for_good() const;
  [[nodiscard]] std::vector<voter> voters_left() const; // who still have the journal that votes

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override;
  void forgets(const node_name& who);

  std::vector<voter> voters_;
  std::set<voter> forgotten_;
  std::set<node_name> standing_; // the log has the join of their present boot
};

} // namespace troupe::sim

// I5: a refused command, such as a proof for an earlier boot, changes no node and no instance.
#include "actors/cluster/state.hpp"
#include "tools/sim/judges/judges.hpp"

#include <algorithm>

namespace troupe::sim {

namespace refusal_judge {

class refusal_observer final : public observer {
  void applied(instant at, machine_index, const node::applied_command& what) override {
    if (what.refused == refusal::none || what.after == nullptr) return;
    count_case();
    auto is_changed = [&](const auto& row) { return row.second.version == what.index; };
    if (std::ranges::any_of(what.after->all<cluster::member_key>(), is_changed) ||
        std::ranges::any_of(what.after->all<cluster::holder_key>(), is_changed))
      report(at, "I5", "command " + std::to_string(what.index.value) + " was refused, and has changed the state");
  }
};

} // namespace refusal_judge

std::unique_ptr<observer> refusals_change_nothing() {
  return std::make_unique<refusal_judge::refusal_observer>();
}

} // namespace troupe::sim

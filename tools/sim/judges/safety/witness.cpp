// I6 as well: a witness keeps the log and votes. It has no agents, so nothing is begun there, neither for a service nor
// against another machine. What it tells people while it leads is neither.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

class witness_observer final : public log_observer {
public:
  void operation(const operation_event& op) override {
    if (op.began() && act_number(op) && configuration() != nullptr &&
        std::ranges::any_of(configuration()->nodes, &config::node::witness))
      count_case();
    if (op.slice == "check::metadata") return; // any node reads metadata to check a change that it receives
    if (!op.began() || op.action == tells || configuration() == nullptr ||
        !config::is_witness(*configuration(), name_of(op.machine)))
      return;
    report(op.at, "I6",
           fmt::format("n{} is a witness, and begins {} in {}", op.machine.value + 1, op.action, op.slice));
  }

private:
  void fact(instant, const command::command&, const cluster::state&) override {}
};

} // namespace

std::unique_ptr<observer> idle_witness() {
  return std::make_unique<witness_observer>();
}

} // namespace troupe::sim

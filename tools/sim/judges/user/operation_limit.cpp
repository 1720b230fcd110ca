// I10: a node runs no more operations at a time than `max-operations`.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace limit_judge {

using namespace std::chrono_literals;

class limit_observer final : public user_judge {
public:
  using user_judge::user_judge;

  // Stops without quorum take no turn, and a call that cannot be killed has given its turn back.
  void operation(const operation_event& op) override {
    const auto node = name_of(op.machine);
    auto& open = open_[node];
    if (!op.began()) return void(open.erase({op.slice, op.scope}));
    if (world_.log().empty() || world_.log().resource(op.slice) == nullptr || op.scope.starts_with("alone-") ||
        op.scope.starts_with("glance-"))
      return;
    open.emplace(op.slice, op.scope);
    const auto limit = world_.config().max_operations;
    if (open.size() < limit || !has_current_configuration(node, op.at) ||
        world_.health().had<faults::agent_stuck>({}, [&](const auto& f) { return includes(f.on, node); }))
      return;
    count_case();
    if (open.size() > limit)
      report(op.at, "I10",
             fmt::format("{} runs {} operations, and max-operations is {}", node.text, open.size(), limit));
  }

  void see(const truth_event& event) override {
    if (event.kind <= truth_kind::resumed) open_.erase(name_of(event.machine));
  }

private:
  [[nodiscard]] bool has_current_configuration(const node_name& node, instant at) const {
    return world_.quorum().contains(node) && configured_since() + 1s < at;
  }

  std::map<node_name, std::set<std::pair<std::string, std::string>>> open_; // by slice and scope
};

} // namespace limit_judge

bool is_at_operation_limit(const situation& w, const node_name& node) {
  using namespace std::chrono_literals;
  using enum situation::call_kind;
  std::set<std::string> all, others, monitors;
  for (const auto* call : w.calls(w.now() - 1s)) {
    if (call->node != node || call->kind == fencing || call->to < w.now() - 100ms) continue;
    all.insert(call->subject);
    if (call->kind != action) others.insert(call->subject);
    if (call->kind == monitor || call->kind == check) monitors.insert(call->subject);
  }
  const std::size_t limit = w.config().max_operations, reserve = std::max<std::size_t>(1, limit / 8);
  return all.size() >= limit || others.size() >= limit - reserve || monitors.size() >= limit - 2 * reserve;
}

std::unique_ptr<observer> operations_are_limited(const situation& w) {
  return std::make_unique<limit_judge::limit_observer>(w);
}

} // namespace troupe::sim

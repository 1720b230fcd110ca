#include "tools/sim/judges/judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace vote_return_judge {

constexpr duration elected_within = std::chrono::seconds{30};

class return_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    const auto due = due_voters();
    if (due != due_) due_ = due, since_ = at;
    if (due.empty() || at < since_ + elected_within) return;
    count_case();
    for (const auto& node : due)
      if (std::ranges::count(world_.log().voters(), node, &voter::node) == 0)
        report(at, "I7", fmt::format("{} is healthy, but has no vote", node.text));
  }

private:
  [[nodiscard]] bool is_healthy(const node_name& node) const {
    const auto& log = world_.log();
    return world_.quorum().contains(node) && log.is<cluster::joined>(node) &&
           log.directive(command::directive_kind::fence, node.text) == nullptr && // it gives up its vote for that
           log.directive(command::directive_kind::standby, node.text) == nullptr; // it may be leaving
  }

  // The healthy configured voters, if one is missing and they must all vote nevertheless. Otherwise empty.
  [[nodiscard]] std::vector<node_name> due_voters() const {
    if (world_.log().empty()) return {};
    const auto& c = world_.config();
    std::vector<node_name> healthy, missing;
    for (const auto& node : config::electors(c)) (is_healthy(node) ? healthy : missing).push_back(node);
    auto can_be_fenced = [&](const node_name& n) {
      return !config::is_witness(c, n) && config::can_be_proved_dead(c, n);
    };
    auto is_among_healthy = [&](const voter& v) { return std::ranges::count(healthy, v.node) > 0; };
    const bool must_vote = missing.size() == 1 && (healthy.size() == 2 || config::is_witness(c, missing.front())) &&
                           std::ranges::all_of(healthy, can_be_fenced) &&
                           std::ranges::all_of(world_.log().voters(), is_among_healthy);
    return must_vote ? healthy : std::vector<node_name>{};
  }

  std::vector<node_name> due_;
  instant since_{};
};

} // namespace vote_return_judge

std::unique_ptr<observer> votes_return(const situation& w) {
  return std::make_unique<vote_return_judge::return_observer>(w);
}

} // namespace troupe::sim

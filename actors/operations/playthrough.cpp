#include "actors/operations/playthrough.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/operations/evaluation.hpp"
#include "messages/promotion.hpp"

#include <algorithm>
#include <utility>

namespace troupe::operations {

namespace playthrough_detail {

// A round costs a few plans, and a plan grows with the product of nodes and resources.
constexpr std::size_t max_work = 200'000;
constexpr std::size_t min_rounds = 4, max_rounds = 512;

std::size_t rounds_for(const config::cluster& c) {
  const auto cells = std::max<std::size_t>(1, c.nodes.size() * c.resources.size());
  return std::clamp(max_work / cells, min_rounds, max_rounds);
}

class player {
public:
  player(cluster::state& s, log_index id, observations seen)
    : s_(s)
    , id_(id)
    , seen_(std::move(seen)) {
    seen_.assumes_stability = true;
    for (const auto& [key, found] : s_.all<cluster::attribute_key>())
      if (!promoted_resource(key.name).empty()) scores_.emplace(key, found.value);
  }

  operation_course run() {
    for (auto left = rounds_for(s_.config().value); left > 0 && !out_.cut; --left) {
      const bool advanced = take_step() || begin_shutdown();
      const bool acted = follow_plan();
      if (!advanced && !acted) return std::move(out_);
    }
    out_.cut = true;
    out_.obstacle.reset();
    return std::move(out_);
  }

private:
  bool take_step() {
    const auto* r = cluster::find_operation(s_, id_);
    if (r == nullptr || r->result) return false;
    seen_.now = std::max(seen_.now, s_.now());
    auto advance = evaluate(s_, id_, seen_).advance;
    if (!advance) return false;
    const auto& result = advance->next.result;
    out_.obstacle = result && result->how != ending::succeeded ? result->why : advance->next.waits_for;
    return apply({.by = {seen_.self}}, std::move(*advance));
  }

  // A daemon that is told to shut down puts its node in standby. With `shutdown-lock`, nothing has stopped before.
  bool begin_shutdown() {
    const auto* r = cluster::find_operation(s_, id_);
    if (r == nullptr || !r->shutdown || std::exchange(shutdown_begun_, true)) return false;
    const auto node = r->shutdown->node;
    return apply({.why = reason::drain, .by = {node}}, command::directive{.subject = node.text});
  }

  bool apply(command::provenance from, command::body what) {
    from.level = s_.constitution().level;
    from.at = std::max(seen_.now, s_.now());
    return cluster::apply(s_, s_.index().next(), {std::move(from), std::move(what)}).answer.refused == refusal::none;
  }

  bool follow_plan() {
    auto made = supervisor::make_plan(
        std::move(s_), {.steps = supervisor::max_plan_steps - out_.steps.size(), .now = seen_.now}, seen_.self);
    s_ = std::move(made.after);
    const auto first_wave = waves_;
    for (auto& step : made.steps) {
      step.wave += first_wave;
      waves_ = std::max(waves_, step.wave);
      out_.steps.push_back(std::move(step));
    }
    out_.cut = made.cut || out_.steps.size() >= supervisor::max_plan_steps;
    restore_scores();
    return !made.steps.empty();
  }

  // The kernel deletes the score of a stopped replica. Its agent sets it again when the replica has caught up.
  void restore_scores() {
    auto lost = scores_;
    std::erase_if(lost, [&](const auto& score) {
      const resource_name resource{std::string(promoted_resource(score.first.name))};
      return s_.find(score.first) != nullptr || cluster::may_be_active_on(s_, resource, score.first.node).active == 0;
    });
    if (lost.empty()) return;
    cluster::transaction t(s_, s_.index().next(), s_.now(), {});
    for (const auto& [key, value] : lost) t.put(key, value);
    t.commit();
  }

  cluster::state& s_;
  log_index id_;
  observations seen_;
  std::map<cluster::attribute_key, cluster::attribute> scores_; // before the first step
  std::uint32_t waves_ = 0;
  bool shutdown_begun_ = false;
  operation_course out_;
};

} // namespace playthrough_detail

operation_course play_through(cluster::state& s, log_index id, observations seen) {
  return playthrough_detail::player(s, id, std::move(seen)).run();
}

} // namespace troupe::operations

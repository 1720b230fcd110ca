// I9: a healthy resource without constraints does not move without a reason.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace {

constexpr duration calm_for_moves = std::chrono::seconds{12};
constexpr duration plans_behind = std::chrono::seconds{1};

class move_observer final : public weather_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    note_reasons(at, after);
    if (!std::holds_alternative<command::assigned>(what.what)) return;
    if (configured_since() + calm_for_moves <= at && all_well(at, calm_for_moves)) judge_moves(at, after);
    remember(after);
  }

  // A directive for the resource or for its node, or a healthier node.
  void note_reasons(instant at, const cluster::state& s) {
    for (auto& [key, d] : s.all<cluster::directive_key>())
      if (key.kind != command::directive_kind::rolling) reason_at_[key.subject] = at;
    if (!configuration()->health) return;
    for (auto& [r, node] : before_)
      for (auto& n : configuration()->nodes)
        if (health_score(s, r, node) < std::max(score{}, health_score(s, r, n.name))) reason_at_[r] = at;
  }
  [[nodiscard]] bool had_reason(const std::string& r, const node_name& n, instant at) const {
    return std::ranges::any_of(std::array{r, n.text, std::string{}}, [&](auto& subject) {
      return reason_at_.contains(subject) && at <= reason_at_.at(subject) + plans_behind;
    });
  }

  void remember(const cluster::state& s) {
    before_.clear();
    for (auto& r : configuration()->resources)
      if (auto& at = places(s, r.name.text); at.size() == 1 && stands_alone(*configuration(), r.name.text))
        before_[r.name.text] = at.front().node;
  }
  void judge_moves(instant at, const cluster::state& s) {
    auto& c = *configuration();
    for (auto& r : c.resources) {
      auto was = before_.find(r.name.text);
      if (was == before_.end() || had_reason(r.name.text, was->second, at) || r.target == config::role::stopped ||
          !may_host(s, r.name.text, was->second))
        continue;
      auto stays = r.stickiness.value_or(c.stickiness) > score{0};
      bool failed =
          std::ranges::any_of(s.all<cluster::failure_key>(), [&](auto& f) { return f.first.resource == r.name; });
      if (!stays || failed || !runs_well(s, r.name, was->second)) continue;
      count_case();
      if (belongs_on(s, r.name.text, was->second)) continue;
      report(
          at, "I9",
          fmt::format("{} is to leave {}, where it is well, and nothing speaks for it", r.name.text, was->second.text));
    }
  }
  static bool runs_well(const cluster::state& s, const resource_name& r, const node_name& n) {
    std::size_t instances = 0;
    bool well = false;
    for (auto& [key, h] : s.all<cluster::holder_key>()) {
      if (key.resource != r) continue;
      ++instances;
      auto* up = std::get_if<cluster::running>(&h.value.now);
      well = well || (key.node == n && up && up->healthy && !h.value.open);
    }
    return well && instances == 1;
  }

  std::map<std::string, instant> reason_at_; // by resource or node; "" is the cluster
  std::map<std::string, node_name> before_;
};

} // namespace

std::unique_ptr<observer> sound_moves() {
  return std::make_unique<move_observer>();
}

} // namespace troupe::sim

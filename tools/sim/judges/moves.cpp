// I9 and I14 as well: each plan against the one before it. What is well is not moved for nothing, and nothing is given
// to a node that may not act yet [K7] while another may. Judged by services that nothing ties to others.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/plans.hpp"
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
    note_who_may_act(at, after);
    if (!std::holds_alternative<command::assigned>(what.what)) return;
    judge_gates(at, after);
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
  void note_who_may_act(instant at, const cluster::state& s) {
    for (auto& [key, m] : s.all<cluster::member_key>()) {
      auto& known = may_act_[key.node];
      if (bool now = may_act(s, key.node); known.first != now) known = {now, at};
    }
  }
  // Who plans may be a moment behind.
  [[nodiscard]] bool has_been(bool able, const node_name& n, instant at) const {
    auto found = may_act_.find(n);
    return found != may_act_.end() && found->second.first == able && found->second.second + plans_behind <= at;
  }
  void judge_gates(instant at, const cluster::state& s) {
    auto& c = *configuration();
    for (auto& r : c.resources) {
      auto& now = places(s, r.name.text);
      auto was = before_.find(r.name.text);
      if (now.size() != 1 || !stands_alone(c, r.name.text) ||
          (was != before_.end() && was->second == now.front().node) || !r.managed ||
          had_reason(r.name.text, now.front().node, at))
        continue;
      auto& to = now.front().node;
      auto* m = s.find(cluster::member_key{to});
      if (!m || m->value.acts_from <= s.now() || !has_been(false, to, at)) continue;
      if (!cluster::acting_session(s, to)) continue; // who is only suspected keeps what it may hold
      auto* there = s.find(cluster::holder_key{r.name, 0, to, m->value.boot});
      if (there && (there->value.found || !cluster::not_inventoried(s, r.name, to))) continue; // it is seen there
      auto other = std::ranges::find_if(c.nodes, [&](auto& n) {
        return has_been(true, n.name, at) && may_host(s, r.name.text, n.name) && !had_reason(r.name.text, n.name, at) &&
               !s.find(cluster::failure_key{r.name, n.name});
      });
      if (other != c.nodes.end())
        report(at, "I14",
               fmt::format("{} is given to {}, which may not act yet, and {} may", r.name.text, to.text,
                           other->name.text));
    }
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

  std::map<std::string, instant> reason_at_;              // by resource or node; "" is the cluster
  std::map<node_name, std::pair<bool, instant>> may_act_; // and since when
  std::map<std::string, node_name> before_;
};

} // namespace

std::unique_ptr<observer> sound_moves() {
  return std::make_unique<move_observer>();
}

} // namespace troupe::sim

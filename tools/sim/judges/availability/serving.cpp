// I8: a resource does not stay down while a healthy quorum exists, or a healthy half of the voters that can fence the
// other half. The state of the remaining nodes excuses nothing.
//
// The judge looks back from the present over a window of the allowed length, extended by the time that agents were at
// work for the resource. It objects if the resource was down, had no excuse, and had a healthy quorum and a healthy
// node to run on, all throughout that window.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/availability/lost_majority.hpp"
#include "tools/sim/judges/excuses.hpp"
#include "tools/sim/judges/health.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/machines/power_grid.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

namespace troupe::sim {

namespace serving_judge {

using namespace std::chrono_literals;

constexpr std::size_t max_finished_calls = 100'000;

duration limit_with_quorum(const config::cluster& c) {
  return 30s + 10 * c.tolerate;
}

// A half may have to wait for three turns before it fences. A turn has room for an `off` of each voter in a half.
duration limit_with_half(const config::cluster& c, std::size_t half) {
  return 15s + 10 * c.tolerate + 3 * (static_cast<int>(half) * 10s + c.tolerate / 2);
}

bool has(const nodes& list, const node_name& n) {
  return std::ranges::count(list, n) != 0;
}

class serving_observer final : public log_observer {
public:
  void begins(const scenario& s) override { health_.begins(s); }
  void struck(instant at, const fault& f) override {
    health_.struck(at, f);
    journals_.struck(at, f);
  }
  void logged(const log_line& line) override { journals_.logged(line); }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::service_started) running_[event.slice].insert(event.machine);
    if (event.kind == truth_kind::service_stopped) {
      running_[event.slice].erase(event.machine);
      last_served_[event.slice] = event.at;
    }
    if (event.kind <= truth_kind::resumed) see_machine(event);
  }

  void operation(const operation_event& op) override {
    bool fences = op.action == "off";
    if (!fences && (!op.target.empty() || (op.action == "monitor" && !op.scope.starts_with("probe-")))) return;
    auto& open = open_calls_[op.machine];
    auto name = op.slice + "/" + op.scope;
    if (op.began()) {
      open[name] = {op.slice, node_name{op.target}, op.at, instant::max()};
    } else if (auto ended = open.extract(name)) {
      finish(std::move(ended.mapped()), op.at);
    }
  }

  void actors(instant at, machine_index, const std::vector<watching::actor_row>&) override {
    if (configuration() == nullptr || std::exchange(judged_at_, at) == at) return;
    for (const auto& r : configuration()->resources)
      if (running_[r.name.text].empty()) judge(at, r.name.text);
  }

private:
  struct call {
    std::string resource;
    node_name fenced; // empty: a resource agent
    instant from, to;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    journals_.applied(at, {}, {{}, newest(), {}, {}, refusal::none, &what, &after});
    excuses_.read(at, after);
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) {
      standing_since_.try_emplace(join->node, at);
      fenced_while_healthy_.erase(join->node);
    }
    if (const auto* left = std::get_if<command::node_left>(&what.what)) standing_since_.erase(left->node);
    if (voters_ != after.constitution().voters) {
      voters_ = after.constitution().voters;
      elected_at_ = at;
    }
    if (configured_since() != at) return;
    std::erase_if(last_served_, [&](auto& r) { return !after.config().resources.contains(resource_name{r.first}); });
    for (const auto& r : configuration()->resources) last_served_.try_emplace(r.name.text, at);
  }

  // A node that is fenced without a cause goes on counting as healthy. Otherwise a stalled node could satisfy this
  // judge by powering off its healthy peer.
  void see_machine(const truth_event& event) {
    auto node = name_of(event.machine);
    if (event.kind == truth_kind::power_off) {
      for (auto& [name, c] : std::exchange(open_calls_[event.machine], {})) finish(std::move(c), event.at);
      if (event.detail == by_fencing && gave_no_cause(node, event.at))
        fenced_while_healthy_.insert(node);
      else
        fenced_while_healthy_.erase(node);
    }
    if (fenced_while_healthy_.contains(node)) return;
    if (event.kind == truth_kind::power_off) standing_since_.erase(node);
    health_.see(event);
  }

  [[nodiscard]] bool gave_no_cause(const node_name& node, instant at) const {
    if (configuration() == nullptr) return false;
    auto since = at - limit_with_quorum(*configuration());
    return health_.machine_ok(node, since) && !excuses_.barred("", node, since) &&
           std::ranges::all_of(voters_, [&](const voter& v) { return health_.link_ok(node, v.node, since); });
  }

  void finish(call c, instant at) {
    c.to = at;
    finished_calls_.push_front(std::move(c));
    if (finished_calls_.size() > max_finished_calls) finished_calls_.pop_back();
  }

  void judge(instant now, const std::string& resource) {
    const auto& c = *configuration();
    auto down_since = last_served_.at(resource);
    if (now - down_since < limit_with_quorum(c)) return;
    auto tied = tied_to(c, {resource});
    for (const auto& side : possible_sides()) {
      auto since = window_start(now, tied, is_half(side) ? limit_with_half(c, side.size()) : limit_with_quorum(c));
      if (since < down_since || !can_decide(side, since) || !has_hosts(side, tied, since)) continue;
      if (std::ranges::any_of(tied, [&](const auto& r) { return is_excused(r, side, since); })) continue;
      std::string names;
      for (const auto& n : side) names += (names.empty() ? "" : ", ") + n.text;
      last_served_[resource] = now; // one report for one window
      return report(now, "I8",
                    fmt::format("{} has been down since {}, without an excuse since {}; healthy voters: {}", resource,
                                show_time(down_since), show_time(since), names));
    }
  }

  // Every set of at least half of the voters that still have their journals.
  [[nodiscard]] std::vector<nodes> possible_sides() const {
    std::vector<nodes> sides(1);
    for (const auto& v : journals_.voters_left())
      for (auto side : std::vector<nodes>(sides)) {
        side.push_back(v.node);
        sides.push_back(std::move(side));
      }
    std::erase_if(sides, [&](const nodes& side) { return 2 * side.size() < voters_.size(); });
    return sides;
  }

  [[nodiscard]] bool is_half(const nodes& side) const { return 2 * side.size() == voters_.size(); }

  // The latest time since which no agent has worked for these resources for `idle` in total.
  [[nodiscard]] instant window_start(instant now, const resource_names& tied, duration idle) const {
    auto start = now;
    auto skip = [&](const call& c) {
      auto gap = start - std::min(start, c.to);
      if (gap >= idle || !works_for(c, tied)) return;
      idle -= gap;
      start = std::min(start, c.from);
    };
    for (const auto& [machine, open] : open_calls_)
      for (const auto& [name, c] : open) skip(c);
    std::ranges::for_each(finished_calls_, skip);
    return start - idle;
  }

  [[nodiscard]] bool works_for(const call& c, const resource_names& tied) const {
    if (c.fenced.empty()) return tied.contains(c.resource);
    return voters_.size() % 2 == 0 || // a half fences before the log can say that anything waits
           std::ranges::any_of(tied, [&](const auto& r) { return excuses_.awaited_fencing(r, c.fenced, c.from); });
  }

  [[nodiscard]] bool healthy_with(const nodes& side, const node_name& node, instant since) const {
    return health_.machine_ok(node, since) &&
           std::ranges::all_of(side, [&](const auto& other) { return health_.link_ok(node, other, since); });
  }

  [[nodiscard]] bool can_fence(const nodes& side, const node_name& target, instant since) const {
    return config::can_be_proved_dead(*configuration(), target) && std::ranges::any_of(side, [&](const auto& n) {
             return n != target && !config::is_witness(*configuration(), n) && health_.can_fence(n, target, since);
           });
  }

  [[nodiscard]] bool can_decide(const nodes& side, instant since) const {
    auto is_healthy = [&](const node_name& n) { return healthy_with(side, n, since); };
    auto is_new = [&](const node_name& n) { return health_.daemon_started(n, since - configuration()->boot_grace); };
    if (elected_at_ > since || !std::ranges::all_of(side, is_healthy) || std::ranges::all_of(side, is_new))
      return false;
    return !is_half(side) || std::ranges::all_of(voters_, [&](const voter& v) {
      if (!has(side, v.node)) return can_fence(side, v.node, since);
      auto standing = standing_since_.find(v.node);
      return standing != standing_since_.end() && standing->second <= since;
    });
  }

  [[nodiscard]] bool is_excused(const std::string& resource, const nodes& side, instant since) const {
    return excuses_.excused(resource, since) || !health_.agent_ok(resource, since) ||
           std::ranges::any_of(configuration()->nodes, [&](const config::node& n) {
             return excuses_.awaited_fencing(resource, n.name, since) && !can_fence(side, n.name, since);
           });
  }

  [[nodiscard]] bool has_hosts(const nodes& side, const resource_names& tied, instant since) const {
    const auto& c = *configuration();
    auto is_tied = [&](const std::string& name) { return tied.contains(members_of(c, name).front()); };
    auto hosts = std::ranges::count_if(c.nodes, [&](const config::node& n) {
      auto bans = [&](const auto& l) { return l.weight.must_not() && l.node == n.name && is_tied(l.what); };
      auto is_barred = [&](const auto& r) { return excuses_.barred(r, n.name, since); };
      return !n.witness && n.runs_in.empty() && healthy_with(side, n.name, since) &&
             std::ranges::none_of(c.locations, bans) && std::ranges::none_of(tied, is_barred);
    });
    auto needs_room = [&](const auto& r) { return tied.contains(r.name.text) && (!r.uses.empty() || r.numbered); };
    if (std::ranges::any_of(c.resources, needs_room))
      return hosts == std::ranges::count(c.nodes, false, &config::node::witness);
    return hosts >
           std::ranges::count_if(c.colocations, [&](auto& k) { return k.weight.must_not() && is_tied(k.what); });
  }

  world_health health_;
  excuse_book excuses_;
  lost_majority journals_;
  std::vector<voter> voters_;
  instant elected_at_{}, judged_at_{};
  std::map<node_name, instant> standing_since_; // joined in its present boot
  std::set<node_name> fenced_while_healthy_;
  std::map<std::string, std::set<machine_index>> running_;
  std::map<std::string, instant> last_served_; // or when it was configured
  std::map<machine_index, std::map<std::string, call>> open_calls_;
  std::deque<call> finished_calls_; // the latest first
};

} // namespace serving_judge

std::unique_ptr<observer> serves_while_healthy() {
  return std::make_unique<serving_judge::serving_observer>();
}

} // namespace troupe::sim

#include "actors/supervisor/testing/brute_force/trial.hpp"

#include "actors/supervisor/testing/brute_force/driver.hpp"
#include "actors/supervisor/testing/brute_force/rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor::brute_force {

// In one retry, all failing starts fail, and the cluster settles again.
inline constexpr unsigned max_retries = 26;
inline constexpr unsigned judged_retries = 4; // one of the last must be free of defects: a resource has three tries
inline constexpr unsigned shown_rounds = 8;   // of actions that do not end

class trial {
public:
  explicit trial(const scenario& s)
    : s_(s)
    , c_(s.configuration)
    , cluster_(c_, layout(c_.resources.size()), s.staggered) {}

  void run(trial_result& result) {
    if (!s_.cold || s_.events.empty()) judge_after("first start", result);
    for (const auto& e : s_.events) {
      if (result.found) return;
      const auto applied = cluster_.apply(e);
      if (applied) result.applied.push_back(*applied);
      if (applied || result.history.empty()) judge_after(applied ? text_of(c_, *applied) : "first start", result);
    }
  }

private:
  std::string state_text() const {
    const auto seen = cluster_.observe();
    const auto running = text_of(c_, seen.running);
    return seen.assigned == seen.running ? running
                                         : fmt::format("{} (assigned: {})", running, text_of(c_, seen.assigned));
  }

  void judge_after(const std::string& cause, trial_result& result) {
    result.history += cause + ": ";
    result.found = settle_and_judge(result);
    result.history += state_text() + "\n";
  }

  defect endless() {
    defect found{defect_kind::endless, "the cluster does not come to rest"};
    disruptions ignored;
    for (unsigned round = 1; round <= shown_rounds && cluster_.advance(ignored); ++round)
      found.text += fmt::format("\nround {}: {}", round, state_text());
    return found;
  }

  std::optional<defect> judge_now() const { return judge(c_, cluster_.in_effect(), cluster_.observe()); }

  std::set<std::string> failing_resources() const {
    std::set<std::string> names;
    for (const auto& e : cluster_.in_effect())
      if (e.kind == event_kind::failing_start) names.insert(e.subject);
    return names;
  }

  // Healthy resources may move once for each node, once when the failing resource gives way, and after 16, 48, 112, ...
  // failures. A `failure-threshold` then forces it off each node again.
  unsigned allowed_disruptions() const {
    unsigned allowed = 0;
    for (const auto& name : failing_resources()) {
      const bool has_threshold = c_.resources[members_of(c_, name).front()].failure_threshold > 0;
      allowed += size_of(all_nodes(c_)) * (has_threshold ? 2 : 1) + 1;
      for (unsigned failures = 16; failures <= cluster_.failed_starts(name); failures = 2 * failures + 16) ++allowed;
    }
    return allowed;
  }

  // Leaves out the resources that depend on a failing one, and have to follow it. A resource without stickiness moves
  // for any reason and takes others along, so nothing counts if one has moved.
  disruptions of_bystanders(disruptions caused) const {
    if (caused.stopped.empty() && caused.demoted.empty()) return {};
    for (const auto r : rules(c_, cluster_.in_effect(), layout(c_.resources.size()), reading::lenient).delayed()) {
      caused.stopped.erase(r);
      caused.demoted.erase(r);
    }
    const auto is_loose = [&](std::size_t r) { return c_.resources[r].stickiness.value_or(c_.stickiness) == score{0}; };
    if (std::ranges::any_of(caused.stopped, is_loose) || std::ranges::any_of(caused.demoted, is_loose)) return {};
    return caused;
  }

  // The only demotion moves one primary, because a resource fails back to a node that the failing one has left.
  // Or it makes room for more primaries.
  bool is_failback(const disruptions& caused, const observation& before) const {
    if (caused.demoted.size() != 1) return false;
    const auto r = *caused.demoted.begin(), failing = members_of(c_, *failing_resources().begin()).front();
    const auto after = cluster_.observe();
    const auto from = before.running[r].promoted & ~after.running[r].promoted;
    const auto to = after.running[r].promoted & ~before.running[r].promoted;
    const auto vacated = before.assigned[failing].active & ~after.assigned[failing].active;
    const auto preference = [&](node_set node) {
      score sum;
      for (const auto& l : c_.locations)
        if (l.promoted && std::ranges::count(members_of(c_, l.what), r) > 0 &&
            l.node == c_.nodes[static_cast<std::size_t>(std::countr_zero(node))].name)
          sum += l.weight;
      return sum;
    };
    const auto fails_back = [&](const config::location& l) {
      const auto other = members_of(c_, l.what).front();
      const bool by_node = std::ranges::all_of(c_.colocations, [](const auto& k) { return k.by.empty(); });
      const auto reached = after.running[other].active & ~before.running[other].active & (by_node ? vacated : ~0U);
      return !l.promoted && l.weight > score{} && reached != 0 &&
             l.node == c_.nodes[static_cast<std::size_t>(std::countr_zero(reached))].name;
    };
    if (std::ranges::any_of(c_.locations, fails_back) || size_of(to) > size_of(from)) return true;
    return size_of(from) == 1 && size_of(to) == 1 && is_subset(to, vacated) && preference(to) > preference(from);
  }

  std::optional<defect> settle_and_judge(trial_result& result) {
    if (!cluster_.settle()) return endless();
    std::vector<std::string> disruptive;
    std::optional<defect> found;
    for (unsigned retry = 1; retry <= max_retries; ++retry) {
      const auto before = cluster_.observe();
      if (!cluster_.fail_starts()) return judge_now();
      const auto caused = cluster_.settle();
      if (!caused) return endless();
      const auto counted = of_bystanders(*caused);
      const bool demotes = !counted.demoted.empty();
      if (demotes || !counted.stopped.empty()) disruptive.push_back(fmt::format("\nretry {}: {}", retry, state_text()));
      // In the second half, a single resource has failed on every node that it can reach.
      const bool demotes_late =
          demotes && retry > max_retries / 2 && failing_resources().size() == 1 && !is_failback(counted, before);
      if (demotes_late || disruptive.size() > allowed_disruptions())
        return defect{defect_kind::disruptive_retry,
                      fmt::format("retries stop or demote healthy instances{}", fmt::join(disruptive, ""))};
      if (found || retry == max_retries - judged_retries + 1) found = judge_now();
    }
    result.retried = true;
    return found;
  }

  const scenario& s_;
  const config::cluster& c_;
  driver cluster_;
};

trial_result play(const scenario& s) {
  trial_result result;
  try {
    trial(s).run(result);
  } catch (const std::exception& e) {
    result.found = defect{defect_kind::error, e.what()};
  }
  return result;
}

} // namespace troupe::supervisor::brute_force

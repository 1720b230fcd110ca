#include "actors/supervisor/testing/brute_force/trial.hpp"

#include "actors/supervisor/testing/brute_force/driver.hpp"

#include <fmt/format.h>

namespace troupe::supervisor::brute_force {

// In one retry, all failing starts fail, and the cluster settles again.
inline constexpr unsigned max_retries = 26;
inline constexpr unsigned judged_retries = 4; // one of the last must be free of defects: a resource has three tries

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
  void judge_after(const std::string& cause, trial_result& result) {
    result.history += cause + ": ";
    result.found = settle_and_judge(result);
    const auto seen = cluster_.observe();
    result.history += text_of(c_, seen.running);
    result.history +=
        seen.assigned == seen.running ? "\n" : fmt::format(" (assigned: {})\n", text_of(c_, seen.assigned));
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

  std::optional<defect> settle_and_judge(trial_result& result) {
    const defect endless{defect_kind::endless, "the cluster does not come to rest"};
    if (!cluster_.settle()) return endless;
    unsigned disruptive = 0;
    std::optional<defect> found;
    for (unsigned retry = 1; retry <= max_retries; ++retry) {
      if (!cluster_.fail_starts()) return judge_now();
      const auto caused = cluster_.settle();
      if (!caused) return endless;
      disruptive += caused->stops + caused->demotions > 0;
      if (disruptive > allowed_disruptions())
        return defect{defect_kind::disruptive_retry,
                      fmt::format("{} of {} retries stop a healthy instance", disruptive, retry)};
      // By then, a single resource has failed on every node that it can reach.
      if (caused->demotions > 0 && retry > max_retries / 2 && failing_resources().size() == 1)
        return defect{defect_kind::disruptive_retry, fmt::format("retry {} demotes a healthy primary", retry)};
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

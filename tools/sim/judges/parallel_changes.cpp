// What an operator has read is known only from the request, because the daemon rewrites a change before it is logged.
#include "actors/cluster/state.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/requests/exchange.hpp"

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace parallel_judges {

// Null unless the call is a configuration change, and the cluster has decided it.
const command::config_set* decided_change(const exchange& done) {
  const auto* order = std::get_if<console::order>(&done.call.what);
  if (order == nullptr || !std::holds_alternative<console::ordered>(done.answer)) return nullptr;
  return std::get_if<command::config_set>(&order->what);
}

std::optional<duration> start_timeout(const config::cluster& c, const resource_name& name) {
  const auto found = std::ranges::find(c.resources, name, &config::resource::name);
  return found == c.resources.end() ? std::nullopt : std::optional(found->start_timeout);
}

config::cluster without_start_timeouts(config::cluster c) {
  for (auto& r : c.resources) r.start_timeout = {};
  return c;
}

struct merge {
  const config::cluster &basis, &wanted, &active;

  [[nodiscard]] bool writes(const resource_name& r) const {
    return start_timeout(wanted, r) != start_timeout(basis, r);
  }
  [[nodiscard]] bool has_conflict() const {
    return std::ranges::any_of(wanted.resources, [&](const config::resource& r) {
      const auto found = start_timeout(active, r.name);
      return writes(r.name) && found != start_timeout(basis, r.name) && found != r.start_timeout;
    });
  }
};

class merge_observer final : public log_observer {
public:
  void answered(instant at, const exchange& done) override {
    const auto* change = decided_change(done);
    if (change == nullptr) return;
    const auto& terms = std::get<console::order>(done.call.what).terms;
    const auto& answer = std::get<console::ordered>(done.answer);
    if (!terms || !terms->basis || (!done.was_applied() && answer.conflicts.empty())) return;
    // A conflict is not logged, and its answer has the index of the state in which it was found.
    const auto next = done.was_applied() ? versions_.find(answer.what.index) : versions_.upper_bound(answer.what.index);
    if (next == versions_.begin() || std::prev(next)->first == change->replaces) return;
    count_case();
    const merge m{*terms->basis, change->configuration, std::prev(next)->second};
    if (done.was_applied()) return judge_result(at, m, versions_.at(answer.what.index));
    if (!m.has_conflict() && without_start_timeouts(m.active) == without_start_timeouts(m.basis))
      report(at, "I17", "a change was refused because of an independent one: " + answer.conflicts.front());
  }

private:
  void judge_result(instant at, const merge& m, const config::cluster& merged) {
    if (m.has_conflict()) return report(at, "I17", "two conflicting changes of one version were both applied");
    for (const auto& r : m.active.resources)
      if (start_timeout(merged, r.name) != start_timeout(m.writes(r.name) ? m.wanted : m.active, r.name))
        report(at, "I17", "a change of " + r.name.text + " was lost to a simultaneous change");
  }

  void fact(instant, const command::command&, const cluster::state& after) override {
    versions_.try_emplace(after.version_of(cluster::configuration_key{}), after.config().value);
  }

  std::map<log_index, config::cluster> versions_;
};

class restore_observer final : public log_observer {
public:
  void answered(instant at, const exchange& done) override {
    const auto* change = decided_change(done);
    if (change == nullptr || !done.was_applied() || change->restored.as_of == log_index{}) return;
    const auto before = before_restores_.extract(std::get<console::ordered>(done.answer).what.index);
    if (!before) return;
    count_case();
    for (const auto& d : change->restored.directives)
      if (const auto found = before.mapped().find({d.kind, d.subject, d.node});
          found != before.mapped().end() && found->second.version > change->restored.as_of)
        report(at, "I17", "a restore has undone a request about " + d.subject + " that is newer than its preview");
  }

private:
  void fact(instant, const command::command& what, const cluster::state& after) override {
    const auto* change = std::get_if<command::config_set>(&what.what);
    if (change != nullptr && !change->restored.directives.empty()) before_restores_[newest()] = directives_;
    directives_ = after.all<cluster::directive_key>();
  }

  cluster::table<cluster::directive_key> directives_;
  std::map<log_index, cluster::table<cluster::directive_key>> before_restores_;
};

} // namespace parallel_judges

std::unique_ptr<observer> parallel_changes_are_merged() {
  return std::make_unique<parallel_judges::merge_observer>();
}

std::unique_ptr<observer> restores_keep_newer_requests() {
  return std::make_unique<parallel_judges::restore_observer>();
}

} // namespace troupe::sim

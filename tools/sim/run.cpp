#include "tools/sim/run.hpp"

#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/availability/lost_majority.hpp"
#include "tools/sim/load.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "tools/sim/scenarios/restores.hpp"
#include "tools/sim/scenarios/swapped_plugs.hpp"

#include <algorithm>

namespace troupe::sim {

namespace {

constexpr duration look_every = std::chrono::seconds{1};
constexpr int most_quiet_times = 4; // what takes long agents one after the other; more is a cluster that never rests

// Collects what the judges report, and keeps the story that led to the first violation.
class verdict_keeper final : public observer {
public:
  verdict_keeper(world& w, const std::vector<std::unique_ptr<observer>>& judges, run_report& into)
    : world_(w)
    , judges_(judges)
    , taken_(judges.size())
    , report_(into) {}

  void see(const truth_event&) override { collect(); }
  void applied(instant, machine_index, const node::applied_command&) override { collect(); }
  void answered(instant, const exchange&) override { collect(); }
  void each_second(instant) override { collect(); }
  void at_end(instant) override {
    collect();
    keep_story();
  }
  [[nodiscard]] bool goes_on() const { return report_.violations.empty(); }

private:
  void collect() {
    for (std::size_t i = 0; i < judges_.size(); ++i)
      while (taken_[i] < judges_[i]->found().size()) {
        keep_story();
        report_.violations.push_back(judges_[i]->found()[taken_[i]++]);
      }
  }

  void keep_story() {
    const auto& lines = world_.inside().record().last_lines();
    auto from = lines.size() > story_lines ? lines.end() - story_lines : lines.begin();
    if (report_.story.empty()) report_.story.assign(from, lines.end());
  }

  world& world_;
  const std::vector<std::unique_ptr<observer>>& judges_;
  std::vector<std::size_t> taken_; // of each judge's findings
  run_report& report_;
};

// False: the world got stuck, or a judge found something.
bool to_the_end(world& w, instant end, const verdict_keeper& keeper) {
  for (auto at = w.inside().now(); at < end && w.stuck().empty() && keeper.goes_on();) {
    at = std::min(end, at + look_every);
    w.run_until(at);
  }
  return w.inside().now() >= end && w.stuck().empty();
}

} // namespace

run_report run_seed(world_options options, const invariant_registry& invariants, observer* meter) {
  run_report report;
  report.seed = options.seed;
  auto quiet = options.plan.quiet_for;
  const bool heals = !options.plan.never_heals;
  auto end = instant{options.plan.faults_for + (heals ? quiet : -options.plan.tick)};
  bool restores = rewrites_history(options.plan, options.drawn);
  if (restores) {
    options.given = cluster_for_restores(options.plan.machines, options.drawn);
    options.calm = true;
  }
  auto script = prepare_swapped_plugs(options);
  const bool own_judges = restores || script != nullptr;
  auto judges = restores ? invariants_for_restores().make_all()
                : script ? invariants_for_swapped_plugs().make_all()
                         : invariants.make_all();
  world w{std::move(options)};
  disk_restorer restorer(w);
  if (restores) w.watch(restorer);
  if (script) {
    script->start(w);
    judges.push_back(std::move(script));
  }
  judges.push_back(leases_are_backed(w));
  for (auto& judge : judges) w.watch(*judge);
  verdict_keeper keeper{w, judges, report}; // after the judges, so that it sees what they found
  w.watch(keeper);
  coverage_meter covered;
  w.watch(covered);
  load_meter load;
  w.watch(load);
  absence_meter away;
  w.watch(away);
  if (meter != nullptr) w.watch(*meter);
  lost_majority majority;
  if (!restores) w.watch(majority);
  bool whole = to_the_end(w, end, keeper) && heals;
  auto settled = [&] { return std::ranges::all_of(judges, [&](auto& judge) { return judge->settled(end); }); };
  for (int times = 1; whole && times < most_quiet_times && !settled(); ++times)
    whole = to_the_end(w, end += quiet, keeper);
  if (whole && (restores || !majority.for_good()))
    for (auto& judge : judges) judge->at_end(end);
  keeper.at_end(end);
  for (std::size_t i = 0; i < invariants.rows().size() && !own_judges; ++i)
    if (judges[i + 1]->cases() > 0) covered.add(invariants.rows()[i]);
  covered.add(w.inside().effects());
  report.reached = covered.goals_met();
  if (!w.stuck().empty()) report.violations.push_back({w.inside().now(), "I10", w.stuck()});
  std::stable_sort(report.violations.begin(), report.violations.end(),
                   [](const violation& a, const violation& b) { return a.at < b.at; });
  report.load = load.show();
  report.away = away.until(w.inside().now());
  report.trace_hash = w.inside().record().hash();
  report.trace_lines = w.inside().record().lines();
  report.resumes = w.resumes();
  report.datagrams = w.network().delivered();
  report.effects = w.inside().effects();
  return report;
}

} // namespace troupe::sim

#include "tools/sim/sweep.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/plants/catalog.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/optional_draws.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

world_options options_of_seed(std::uint64_t seed, const sweep_options& how) {
  const bool basic = how.basic || has_script(how.drawn);
  const bool draws_size = !basic && how.drawn.also().empty(); // a requested draw may need five machines
  const auto fixed_size = how.drawn.has(plain_pair_draw) ? 2 : plant_row{}.machines;
  const auto machines = how.machines != 0 ? how.machines : draws_size ? machines_of_seed(seed) : fixed_size;
  world_options options{.seed = seed};
  for (const auto& name : how.plants) {
    const auto* found = plant_named(name);
    TROUPE_ASSERT(found != nullptr, "the command line accepts only plants of the catalog");
    options.plants.insert(found->id);
  }
  options.drawn = basic ? how.drawn.of(seed) : draws_of_seed(seed, machines, how.drawn, !how.of);
  options.plan = plan_from_seed(seed, machines, how.faults_for, how.quiet_for, how.of, options.drawn);
  return options;
}

// By its own observer: what the bug leads to later may strike others first.
static bool finds(const run_report& report, const std::set<std::string>& planted) {
  auto* known = plant_named(*planted.begin());
  return std::any_of(report.violations.begin(), report.violations.end(),
                     [&](auto& v) { return !known || v.invariant == known->invariant; });
}

sweep_report sweep(const sweep_options& how, const invariant_registry& invariants,
                   const std::function<void(const run_report&)>& after_each) {
  sweep_report all;
  coverage reached;
  bool sought = false;
  for (auto seed = how.first; seed <= how.last && !sought && (!how.plants.empty() || all.failed.size() < how.most_failed);
       ++seed) {
    auto report = run_seed(options_of_seed(seed, how), invariants);
    reached.merge(report.reached);
    ++all.seeds;
    all.effects.add(report.effects);
    all.away.add(report.away);
    if (after_each) after_each(report);
    sought = !how.plants.empty() && (how.basic ? finds(report, how.plants) : !report.violations.empty());
    bool kept = sought || all.failed.size() < how.most_failed;
    if (!report.violations.empty() && kept) all.failed.push_back(std::move(report));
  }
  all.gaps = gaps_in(reached, invariants);
  return all;
}

std::string replay_line(std::uint64_t seed, const sweep_options& how) {
  auto seconds = [](duration d) { return std::chrono::duration_cast<std::chrono::seconds>(d).count(); };
  auto line = fmt::format("troupe-sim run --seed {}", seed);
  if (how.machines != 0) line += fmt::format(" --nodes {}", how.machines);
  line += fmt::format(" --seconds {} --quiet {}", seconds(how.faults_for), seconds(how.quiet_for));
  if (how.basic) line += " --basic";
  if (!how.basic && !how.plants.empty()) line += " --no-hints";
  if (how.of) line += fmt::format(" --theme {}", name_of(*how.of));
  for (const auto& name : how.drawn.also()) line += " --also " + name;
  for (const auto& name : how.plants) line += " --plant " + name;
  return line;
}

std::string tell_story(const run_report& report) {
  std::string text;
  for (const auto& line : report.story) text += "  " + line + "\n";
  for (const auto& v : report.violations)
    text += fmt::format("{:>14} VIOLATED {}: {}\n", show_time(v.at), v.invariant, v.text);
  return text;
}

std::string show(const tally& effects) {
  std::string text;
  for (std::size_t i = 0; i < effect_count; ++i) {
    auto e = static_cast<effect>(i);
    text += fmt::format("  {:<30} {:>10}\n", name_of(e), effects.of(e));
  }
  return text;
}

} // namespace troupe::sim

// troupe-sim: whole clusters in virtual time, from a seed.
#include "conf/check.hpp"
#include "conf/saved_text.hpp"
#include "tools/sim/crowd/crowd.hpp"
#include "tools/sim/crowd/meter.hpp"
#include "tools/sim/scenarios/optional_draws.hpp"
#include "tools/sim/scenarios/saved_world.hpp"
#include "tools/sim/plants/catalog.hpp"
#include "tools/sim/storms/stand_in.hpp"
#include "tools/sim/sweep.hpp"
#include "tools/sim/storms/command.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <malloc.h>

#include <charconv>
#include <cstdio>
#include <fstream>
#include <optional>

namespace troupe::sim {

namespace {

constexpr int exit_good = 0, exit_violation = 1, exit_usage = 2;

struct arguments {
  std::optional<std::uint64_t> seed;
  std::string seeds;
  std::optional<std::size_t> machines_asked;
  std::size_t light = 1000;
  std::string theme_asked;
  std::int64_t seconds = 120;
  std::int64_t quiet = 60;
  std::string scenario_file;
  std::string cluster_file;
  std::string trace_file;
  bool load = false;
  bool calm = false;
  std::vector<std::string> plants;
  std::vector<std::string> also;
  bool basic = false, no_hints = false, require_coverage = false, complete = false;

  // As asked for; else where the planted bug shows, as the catalogue says.
  [[nodiscard]] sweep_options settings() const {
    const auto* hints = plants.empty() || no_hints ? nullptr : plant_named(plants.front());
    if (hints != nullptr && hints->machines == 0) hints = nullptr;
    std::set<std::string> names(also.begin(), also.end());
    for (const auto& name : plants)
      if (auto* p = plant_named(name); !no_hints && !p->also.empty()) names.emplace(p->also);
    return {.machines = machines_asked.value_or(hints ? hints->machines : 0),
            .faults_for = std::chrono::seconds{seconds},
            .quiet_for = std::chrono::seconds{quiet},
            .of = theme_asked.empty() && hints ? hints->of : theme_named(theme_asked),
            .plants = {plants.begin(), plants.end()},
            .drawn = draws(std::move(names)),
            .basic = basic || calm || !cluster_file.empty() || hints != nullptr};
  }
};

result<world_options> world_of_file(const arguments& a, saved_run saved) {
  const auto seed = a.seed ? a.seed : saved.seed;
  if (!seed) return failure(fmt::format("{}: has no seed. Add --seed.\n", a.scenario_file));
  auto how = a.settings();
  how.machines = saved.plan.machines.size();
  how.basic = how.basic || !saved.cluster.empty();
  if (saved.draw_names) saved.draw_names->insert(a.also.begin(), a.also.end());
  return with_saved_run(options_of_seed(*seed, how), std::move(saved), a.scenario_file);
}

// The world of the seed, except for what a scenario file holds.
result<world_options> world_for(const arguments& a) {
  if (a.scenario_file.empty()) {
    if (!a.seed) return failure("--seed is required\n");
    auto options = options_of_seed(*a.seed, a.settings());
    options.calm = a.calm;
    if (a.calm) options.plan.plan = {options.plan.plan.back()}; // heal, of nothing
    return options;
  }
  const auto file = conf::read_text_file(a.scenario_file, conf::max_file);
  if (!file) return failure(file.error().text + "\n");
  return parse_saved_run(file->text, a.scenario_file).and_then([&](saved_run saved) {
    return world_of_file(a, std::move(saved));
  });
}

result<world_options> with_cluster_of(const std::string& path, world_options options) {
  if (path.empty()) return options;
  auto file = conf::read_text_file(path, conf::max_file);
  if (!file) return failure(file.error().text + "\n");
  auto checked = conf::check_text(file->text, conf::file_kind::cluster);
  if (!checked.cluster) return failure(checked.found.text(path));
  std::vector<node_name> names;
  for (const auto& n : checked.cluster->nodes) names.push_back(n.name);
  if (!std::ranges::is_permutation(names, options.plan.machines) || checked.cluster->resources.empty())
    return failure(fmt::format("{}: needs a resource, and the nodes n1 to n{}. Rename the nodes, or set --nodes.\n", path,
                               options.plan.machines.size()));
  options.given = storms::stand_in(std::move(*checked.cluster), {});
  return options;
}

int plan_command(const arguments& a) {
  auto s = world_for(a);
  if (!s) {
    fmt::print(stderr, "{}", s.error().text);
    return exit_usage;
  }
  fmt::print("{}", a.complete ? complete_scenario(*s) : to_toml(s->plan));
  return exit_good;
}

// None, and that is said: its trace cannot be written.
std::optional<run_report> run_traced(world_options options, const std::string& trace_file, observer* meter = nullptr) {
  std::ofstream out;
  if (!trace_file.empty()) {
    out.open(trace_file);
    if (!out) {
      fmt::print(stderr, "{}: cannot be written\n", trace_file);
      return {};
    }
    options.trace_sink = [&out](std::string_view line) { out << line << '\n'; };
  }
  auto report = run_seed(std::move(options), standard_invariants(), meter);
  if (!trace_file.empty() && !out.flush()) {
    fmt::print(stderr, "{}: write failed, the file is incomplete\n", trace_file);
    return {};
  }
  return report;
}

int tell_verdict(const run_report& report) {
  fmt::print("{}", report.violations.empty() ? "no violation\n" : tell_story(report));
  return report.violations.empty() ? exit_good : exit_violation;
}

int crowd_command(const arguments& a) {
  auto world = crowd::world_of(a.light, a.seed.value_or(1));
  if (!world) {
    fmt::print(stderr, "{}", world.error().text);
    return exit_usage;
  }
  crowd::meter meter;
  auto report = run_traced(std::move(*world), a.trace_file, &meter);
  if (!report) return exit_usage;
  fmt::print("{} full nodes and {} light nodes, in virtual time\n{}", crowd::full_nodes, a.light, to_text(meter.read()));
  return tell_verdict(*report);
}

int run_command(const arguments& a) {
  auto s = world_for(a).and_then([&](world_options o) { return with_cluster_of(a.cluster_file, std::move(o)); });
  if (!s) {
    fmt::print(stderr, "{}", s.error().text);
    return exit_usage;
  }
  const auto& plan = s->plan;
  auto ran = run_traced(*s, a.trace_file);
  if (!ran) return exit_usage;
  const auto& report = *ran;
  fmt::print("seed {}: {} machines, {} of faults and {} of quiet, {} faults planned\n", s->seed, plan.machines.size(),
             show(plan.faults_for), show(plan.never_heals ? duration{} : plan.quiet_for), plan.plan.size());
  fmt::print("draws: {}\n", fmt::join(s->drawn.also(), ", "));
  fmt::print("{} messages handled, {} datagrams, {} trace lines, trace {:016x}\n", report.resumes, report.datagrams,
             report.trace_lines, report.trace_hash);
  if (a.load) fmt::print("messages handled, by kind of actor:\n{}", report.load);
  fmt::print("{}services were down for {}\n", show(report.effects), show(report.away));
  return tell_verdict(report);
}

// "A..B", or one seed.
std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range(const std::string& text) {
  auto dots = text.find("..");
  auto number = [](std::string_view digits) -> std::optional<std::uint64_t> {
    std::uint64_t n = 0;
    auto [end, wrong] = std::from_chars(digits.data(), digits.data() + digits.size(), n);
    if (wrong != std::errc{} || end != digits.data() + digits.size()) return {};
    return n;
  };
  auto first = number(std::string_view{text}.substr(0, dots));
  auto last = dots == std::string::npos ? first : number(std::string_view{text}.substr(dots + 2));
  if (!first || !last || *last < *first || *last == UINT64_MAX) return {};
  return std::pair{*first, *last};
}

int sweep_command(const arguments& a) {
  auto seeds = seed_range(a.seeds);
  if (!seeds) {
    fmt::print(stderr, "--seeds: expects A..B with A <= B, as in --seeds 1..300\n");
    return exit_usage;
  }
  auto how = a.settings();
  std::tie(how.first, how.last) = *seeds;
  if (a.require_coverage) how.most_failed = SIZE_MAX; // coverage is a property of all the seeds
  auto report = sweep(how, standard_invariants(), [&](const run_report& one) {
    if (one.violations.empty()) return;
    fmt::print("seed {} FAILED\n{}replay: {}\n\n", one.seed, tell_story(one), replay_line(one.seed, how));
    std::fflush(stdout);
  });
  fmt::print("{} seeds, {} failed{}; how often each fault had its effect:\n{}", report.seeds, report.failed.size(),
             report.seeds <= seeds->second - seeds->first ? " (stopped there)" : "", show(report.effects));
  fmt::print("services were down for {}\n", show(report.away));
  for (const auto& g : report.gaps)
    fmt::print("NEVER: {}: {}\n", g.goal, g.reason.empty() ? "this sweep did not test it" : g.reason);
  std::vector<std::uint64_t> failed;
  for (const auto& one : report.failed) failed.push_back(one.seed);
  if (!failed.empty()) fmt::print("failed seeds: {}\n", fmt::join(failed, ", "));
  bool incomplete = a.require_coverage && std::ranges::count(report.gaps, "", &gap::reason) != 0;
  return report.failed.empty() && !incomplete ? exit_good : exit_violation;
}

void common_options(CLI::App& command, arguments& a, std::int64_t least_seconds = 10) {
  command.add_option("--nodes", a.machines_asked, "Number of nodes (default: 2 to 5 by the seed; with --also or --basic, 5)")
      ->check(CLI::Range(std::size_t{1}, max_machines));
  command.add_option("--seconds", a.seconds, "Virtual seconds with faults")
      ->check(CLI::Range(least_seconds, std::int64_t{80'000}));
  command.add_option("--theme", a.theme_asked, "Kind of fault plan: any, storm, agents, machines, coups or days")
      ->check([](const std::string& name) {
        return theme_named(name) ? "" : "'" + name + "' is not a theme; use any, storm, agents, machines, coups or days";
      });
  command.add_option("--quiet", a.quiet, "Virtual seconds without faults at the end")->check(CLI::Range(0, 6'000));
  command.add_option("--also", a.also, "Add this draw to those of the seed")
      ->check([](const std::string& name) {
        auto names = optional_draw_names();
        for (auto each : draw_names)
          if (std::ranges::count(names, each) == 0) names.push_back(each);
        bool known = name == "all" || std::ranges::count(names, name) != 0;
        return known ? "" : fmt::format("'{}' is not an optional fault class; use {}, or all", name, fmt::join(names, ", "));
      });
  command.add_flag("--basic", a.basic, "Draw only the basic cluster and faults, and what --also names");
  command.add_flag("--strict")->group(""); // released; every run is strict
  command.add_flag("--no-hints", a.no_hints, "Ignore the settings that --list-plants gives for a bug");
  command.add_option("--plant", a.plants, "Plant this bug (see --list-plants)")->check([](const std::string& name) {
    return plant_named(name) ? "" : "'" + name + "' is not a bug that can be planted; see --list-plants";
  });
}

CLI::App* add_storms(CLI::App& app, storms::arguments& a) {
  auto* sub = app.add_subcommand("storms", "Test a cluster.toml against random sequences of failures");
  sub->add_option("FILE", a.file, "The cluster.toml")->required();
  sub->add_option("--count", a.count, "Number of storms (default: 100)")->check(CLI::Range(1, 10'000));
  sub->add_option("--first", a.first, "Number of the first storm (default: 1)");
  sub->add_option("--start", a.starts, "RESOURCE MILLISECONDS: how long the resource takes to start")->allow_extra_args(false);
  sub->add_option("--fencing", a.fencing, "How long fencing takes, in milliseconds");
  sub->add_option("--trace", a.trace_file, "Write the full trace to this file");
  sub->add_flag("--json", a.json, "Print the result as JSON");
  return sub;
}

} // namespace

int main_of_troupe_sim(int argc, char** argv) {
  arguments a;
  int status = exit_good;
  CLI::App app{"Simulate Troupe clusters in virtual time, reproducibly from a seed", "troupe-sim"};
  app.require_subcommand(0, 1);
  bool list = false;
  const auto* list_known = app.add_flag("--list-known")->group(""); // released; the list is empty
  app.add_flag("--list-plants", list,
               "List the bugs that can be planted, with the judge and the settings that detect each");

  auto* plan = app.add_subcommand("plan", "Print the fault plan of a seed as a scenario file");
  common_options(*plan, a);
  plan->add_option("--seed", a.seed, "The random seed; required unless the scenario file has one");
  plan->add_flag("--complete", a.complete, "Also print the seed, the draws and the cluster");
  plan->add_option("--scenario", a.scenario_file, "Validate this scenario file and print it in full");

  auto* run = app.add_subcommand("run", "Run one seed");
  common_options(*run, a);
  run->add_option("--seed", a.seed, "The random seed; required unless the scenario file has one");
  run->add_option("--scenario", a.scenario_file, "Read the run from this file; the seed decides what the file omits");
  run->add_option("--cluster", a.cluster_file, "Use this cluster.toml, with the nodes n1, n2 and so on (implies --basic)");
  run->add_option("--trace", a.trace_file, "Write the full trace to this file");
  run->add_flag("--calm", a.calm, "Simulate an idle cluster: no faults, few requests, default tolerate")
      ->excludes("--scenario");
  run->add_flag("--load", a.load, "Print the number of messages handled by each kind of actor");

  auto* sweep_app = app.add_subcommand("sweep", "Run a range of seeds");
  common_options(*sweep_app, a, 120);
  sweep_app->add_option("--seeds", a.seeds, "The first and last seed, as A..B")->required();
  sweep_app->add_flag("--require-coverage", a.require_coverage, "Fail if the seeds leave a gap that has no recorded reason");

  auto* crowd_app = app.add_subcommand("crowd", "Simulate three full nodes and many light nodes, some of which fail");
  crowd_app->add_option("--light", a.light, "Number of light nodes (default: 1000)")
      ->check(CLI::Range(crowd::fewest_light, crowd::most_light));
  crowd_app->add_option("--seed", a.seed, "The random seed (default: 1)");
  crowd_app->add_option("--trace", a.trace_file, "Write the full trace to this file");

  storms::arguments of_storms;
  auto* storms_app = add_storms(app, of_storms);

  plan->footer("Examples:\n  troupe-sim plan --seed 7 > scenario.toml");
  run->footer("Examples:\n  troupe-sim run --seed 7 --trace trace.txt\n\nThe exit status is 1 if an invariant is violated.");
  sweep_app->footer("Examples:\n  troupe-sim sweep --seeds 1..300\n\n"
                    "The exit status is 1 if an invariant is violated.");
  crowd_app->footer("Examples:\n  troupe-sim crowd --light 200\n\nThe exit status is 1 if an invariant is violated.");
  storms_app->footer("Examples:\n  troupe-sim storms cluster.toml --count 20\n\n"
                     "The exit status is 1 if a resource runs twice or does not recover.");

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_good : exit_usage;
  }
  if (list)
    for (const auto& p : plants())
      fmt::print("{:<28} {:<4} {} nodes, {:<9} {}\n", p.name, p.invariant, p.machines == 0 ? "-" : std::to_string(p.machines),
                 p.of ? name_of(*p.of) : "-",
                 p.does);
  else if (*plan)
    status = plan_command(a);
  else if (*run)
    status = run_command(a);
  else if (*sweep_app)
    status = sweep_command(a);
  else if (*crowd_app)
    status = crowd_command(a);
  else if (*storms_app)
    status = storms::run_storms(of_storms);
  else if (!*list_known) {
    fmt::print(stderr, "{}", app.help());
    status = exit_usage;
  }
  return status;
}

// A run allocates and frees the same few megabytes over and over: what it has once it keeps, rather than give it back to
// the system and have it zeroed again (8 % of the time).
void keep_memory() {
  constexpr int keep = 256 << 20;
  mallopt(M_TRIM_THRESHOLD, keep);
  mallopt(M_MMAP_THRESHOLD, keep);
  mallopt(M_TOP_PAD, 16 << 20);
}

} // namespace troupe::sim

int main(int argc, char** argv) {
  troupe::sim::keep_memory();
  try {
    return troupe::sim::main_of_troupe_sim(argc, argv);
  } catch (const std::exception& e) {
    fmt::print(stderr, "troupe-sim: {}\n", e.what());
    return 3;
  }
}

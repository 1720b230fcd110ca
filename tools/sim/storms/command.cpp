#include "tools/sim/storms/command.hpp"

#include "conf/check.hpp"
#include "conf/saved_text.hpp"
#include "tools/sim/storms/stand_in.hpp"
#include "tools/sim/storms/storm.hpp"
#include "tools/sim/storms/verdict.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <unistd.h>

namespace troupe::storms {

namespace command_detail {

result<config::cluster> cluster_of(const arguments& a) {
  auto file = conf::read_text_file(a.file, conf::max_file);
  if (!file) return failure(file.error().text + "\n");
  auto checked = conf::check_text(file->text, conf::file_kind::cluster);
  if (!checked.cluster) return failure(checked.found.text(a.file));
  measured_times times{{}, std::chrono::milliseconds{a.fencing}};
  for (const auto& [name, takes] : a.starts) times.starts[resource_name{name}] = std::chrono::milliseconds{takes};
  return stand_in(std::move(*checked.cluster), times);
}

// For who waits at a terminal; an empty text takes it away.
void show_progress(const std::string& text) {
  if (::isatty(STDERR_FILENO) == 1) fmt::print(stderr, "\r{:<30}\r", text);
}

} // namespace command_detail

int run_storms(const arguments& a) {
  using namespace command_detail;
  auto cluster = cluster_of(a);
  if (!cluster) return fmt::print(stderr, "{}", cluster.error().text), 2;
  std::ofstream traced;
  sim::trace::line_sink trace;
  if (!a.trace_file.empty()) {
    traced.open(a.trace_file);
    if (!traced) return fmt::print(stderr, "{}: cannot be written\n", a.trace_file), 2;
    trace = [&traced](std::string_view line) { traced << line << '\n'; };
  }
  std::vector<storm_outcome> all;
  for (std::uint64_t done = 0; done < a.count; ++done) {
    show_progress(fmt::format("storm {} of {}", done + 1, a.count));
    auto one = run_storm(*cluster, a.first + done, trace);
    if (!one) return fmt::print(stderr, "troupe-sim: storm {}: {}\n", a.first + done, one.error().text), 3;
    all.push_back(std::move(*one));
  }
  show_progress("");
  fmt::print("{}", a.json ? verdict_json(all) : verdict_text(all));
  bool twice = std::ranges::any_of(all, [](const storm_outcome& storm) {
    return std::ranges::any_of(storm.services, [](const auto& each) { return each.second.twice; });
  });
  if (twice && !a.json && cluster->fencing == config::fencing_policy::off)
    fmt::print("\nwith fencing = \"off\" an isolated node is assumed to be off, so its resources run twice. Add a "
               "fence device.\n");
  return weathered(all) ? 0 : 1;
}

} // namespace troupe::storms

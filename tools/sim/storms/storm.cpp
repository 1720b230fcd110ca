#include "tools/sim/storms/storm.hpp"

#include "tools/sim/storms/blows.hpp"
#include "tools/sim/storms/service_watch.hpp"
#include "tools/sim/world.hpp"

#include <algorithm>

namespace troupe::storms {

namespace storm_detail {

using namespace std::chrono_literals;

constexpr duration at_rest_after = 10s; // without a start or a stop, beside what the longest start takes

struct start_times {
  duration longest{}, one_after_the_other{};
};

start_times starts_of(const config::cluster& c) {
  start_times out;
  for (const auto& r : c.resources) {
    if (!r.params.contains("takes")) continue; // an address
    duration takes = std::chrono::milliseconds{std::stoll(r.params.at("takes"))};
    out.longest = std::max(out.longest, takes);
    out.one_after_the_other += takes;
  }
  return out;
}

sim::world_options world_of(const config::cluster& c, std::uint64_t seed, sim::trace::line_sink trace) {
  sim::world_options out{.seed = seed, .trace_sink = std::move(trace)};
  for (const auto& n : c.nodes) out.plan.machines.push_back(n.name);
  out.sizes = node::tuning{};
  out.calm = true;
  out.given = c;
  return out;
}

} // namespace storm_detail

result<storm_outcome> run_storm(const config::cluster& c, std::uint64_t seed, sim::trace::line_sink trace) {
  using namespace storm_detail;
  service_watch services(c);
  sim::world w(world_of(c, seed, std::move(trace)));
  w.inside().truth().subscribe([&](const sim::truth_event& event) { services.see(event); });
  auto now = [&] { return w.inside().now(); };
  auto starts = starts_of(c);
  auto run_until = [&](auto done) {
    auto latest = now() + comes_back_within + 2 * starts.one_after_the_other;
    while (w.stuck().empty() && now() < latest && !done()) w.run_until(now() + 1s);
  };
  auto at_rest = [&] { return now() > services.last_change() + at_rest_after + starts.longest; };

  run_until([&] { return w.people()->answered() > 0 && at_rest(); });
  if (w.people()->answered() == 0) return failure("the simulated cluster has not formed");
  services.storm_begins();
  storm_outcome out{seed, draw_blows(c, seed)};
  auto began = now();
  for (const auto& blow : out.blows) {
    w.run_until(began + blow.at);
    w.begin(blow);
  }
  w.run_until(began + storm_lasts);
  w.begin({storm_lasts, {}, sim::faults::heal{}});
  run_until([&] { return services.all_back() && at_rest(); });
  if (!w.stuck().empty()) return failure(w.stuck());
  out.services = services.outcome(now());
  return out;
}

} // namespace troupe::storms

// The generator, the live scheduler and the judge for `tools/bench outages`.
//
//   bench-outages cases FIRST LAST   prints one line of JSON for each case of these seeds, with Troupe's result
//   bench-outages judge              reads lines of "SEED STANDBY RESULT...", and prints a verdict for each
//
// A set of nodes is a bit mask. A result has two sets for each resource: its active and its promoted instances.
#include "actors/supervisor/testing/brute_force/driver.hpp"
#include "actors/supervisor/testing/brute_force/generator.hpp"
#include "actors/supervisor/testing/brute_force/search.hpp"
#include "messages/types/random.hpp"

#include <fmt/format.h>

#include <iostream>

namespace troupe::supervisor::brute_force::outages {

struct input {
  node_set standby = 0;
  layout before;
};

std::vector<event> events_of(node_set standby) {
  if (standby == 0) return {};
  return {{event_kind::standby, "", standby}};
}

// A first start, and the standby of one node of a running cluster. Nothing if not all instances can run at once.
// The running cluster comes from the search, so that neither scheduler begins with a placement of its own.
std::vector<input> inputs_of(const config::cluster& c, std::uint64_t seed) {
  const layout nothing(c.resources.size());
  const rules all(c, {}, nothing, reading::strict);
  const auto is_complete = [&](std::size_t r, instances where) {
    const auto& own = all.resources[r];
    return size_of(where.active) == std::max(1U, std::min(own.max, size_of(own.allowed))) &&
           size_of(where.promoted) == own.max_promoted;
  };
  random_source random(seed);
  auto preferred = nothing;
  for (auto& where : preferred) where.active = only(random.below(c.nodes.size()));
  const auto running = find_layout(all, is_complete, 0, preferred);
  if (!running) return {};
  return {{0, nothing}, {only(random.below(c.nodes.size())), *running}};
}

std::string json_of(const layout& l) {
  std::vector<std::string> pairs;
  for (const auto where : l) pairs.push_back(fmt::format("[{}, {}]", where.active, where.promoted));
  return fmt::format("[{}]", fmt::join(pairs, ", "));
}

std::string troupes_result(const config::cluster& c, const input& given) {
  driver cluster(c, given.before);
  for (const auto& e : events_of(given.standby)) cluster.apply(e);
  return cluster.settle() ? json_of(cluster.observe().running) : "null";
}

void print_cases(std::uint64_t first, std::uint64_t last) {
  for (auto seed = first; seed <= last; ++seed) {
    const auto c = draw_scenario(seed, feature_range::common).configuration;
    for (const auto& given : inputs_of(c, seed))
      fmt::print(R"({{"seed": {}, "standby": {}, "before": {}, "troupe": {}, "toml": {:?}}})"
                 "\n",
                 seed, given.standby, json_of(given.before), troupes_result(c, given), text_of(c));
  }
}

void print_verdicts() {
  std::uint64_t seed = 0;
  for (node_set standby = 0; std::cin >> seed >> standby;) {
    const auto c = draw_scenario(seed, feature_range::common).configuration;
    layout result(c.resources.size());
    for (auto& where : result) std::cin >> where.active >> where.promoted;
    const auto before = inputs_of(c, seed).at(standby == 0 ? 0 : 1).before;
    const auto found = judge(c, events_of(standby), {before, result, result, result});
    fmt::print("{}\n",
               found ? fmt::format("{}: got {}; {}", name_of(found->kind), text_of(c, result), found->text) : "good");
  }
}

} // namespace troupe::supervisor::brute_force::outages

int main(int count, char** words) {
  using namespace troupe::supervisor::brute_force::outages;
  const std::vector<std::string> arguments(words + 1, words + count);
  if (arguments.size() == 3 && arguments[0] == "cases") {
    print_cases(std::stoull(arguments[1]), std::stoull(arguments[2]));
  } else if (arguments.size() == 1 && arguments[0] == "judge") {
    print_verdicts();
  } else {
    fmt::print(stderr, "Usage: bench-outages cases FIRST LAST | bench-outages judge\n");
    return 2;
  }
}

// What goes wrong on any day, beside the plan's own trouble: services die, lose their role, or fail a monitor now and
// then, a start fails for a while, and the first of two fence devices has a wrong password. In half of the runs; drawn
// by itself, so that the rest of a plan is as it would be without.
#include "messages/types/random.hpp"
#include "tools/sim/scenarios/incidents.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t of_its_own = 0x6576'6572'7964'6179; // a seed's trouble is not that of its plan

class everyday_drawer {
public:
  everyday_drawer(scenario& into, std::uint64_t seed)
    : s_(into)
    , random_(seed ^ of_its_own) {}

  void draw() {
    if (random_.below(2) == 0) return forget_to_try();
    if (random_.below(4) == 0) s_.plan = {s_.plan.back()}; // there is no other trouble
    forget_to_try();
    for (auto at = some(15s, 40s); at < s_.faults_for - 1s; at += some(3s, 20s)) add(at);
    // Of one service the monitors fail now and then, mostly once.
    auto flaky = some_service();
    for (auto at = some(15s, 30s); at < s_.faults_for - 1s; at += some(4s, 12s))
      s_.plan.push_back({at, some(500ms, 3s), faults::agent_fails{{}, flaky, "monitor", 1}});
  }

private:
  duration some(duration least, duration most) {
    auto span = static_cast<std::uint64_t>((most - least) / 1ms);
    return least + std::chrono::milliseconds{static_cast<std::int64_t>(random_.below(span + 1))};
  }
  const node_name& one() { return s_.machines[random_.below(s_.machines.size())]; }
  std::string some_service() { return fmt::format("service{:02}", 1 + random_.below(5)); }

  // A first device that does not work, or one machine that cannot talk to any.
  void forget_to_try() {
    if (auto lot = random_.below(6); lot % 3 == 0)
      s_.plan.push_back({5s, {}, faults::fence_fails{.target = {}, .replaceable = true, .silent = lot != 0}});
    if (auto lot = random_.below(8); lot % 4 == 0)
      s_.plan.push_back({5s, {}, faults::fence_fails{.target = {}, .asked_by = {one()}, .silent = lot != 0}});
  }

  void add(duration at) {
    switch (random_.below(6)) {
    case 0:
    case 1: return s_.plan.push_back({at, {}, faults::service_dies{one(), {}}});
    case 2:
    case 3: return s_.plan.push_back({at, {}, faults::service_dies{one(), {}, true}});
    case 4: return fail_to_start(at, {one()});
    default: return fail_to_start(at, {});
    }
  }

  // On one machine or on all, where it has to start, because it died.
  void fail_to_start(duration at, nodes on) {
    auto service = some_service();
    s_.plan.push_back({at, some(5s, 40s), faults::agent_fails{std::move(on), service, "start", 1}});
    for (const auto& m : s_.machines) s_.plan.push_back({at, {}, faults::service_dies{m, service}});
  }

  scenario& s_;
  random_source random_;
};

} // namespace

void add_everyday(scenario& s, std::uint64_t seed) {
  everyday_drawer(s, seed).draw();
  std::stable_sort(s.plan.begin(), s.plan.end(), [](const fault& a, const fault& b) {
    bool heals = std::holds_alternative<faults::heal>(b.what); // last of all
    return a.at < b.at || (a.at == b.at && heals && !std::holds_alternative<faults::heal>(a.what));
  });
}

} // namespace troupe::sim

// The unattended phase, after TigerBeetle's liveness mode. The faults of one quorum end. Those of the other machines
// stay, and the operators stop repairing. A cluster that recovers only because every fault ends soon fails here.
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/incidents.hpp"

#include <algorithm>

namespace troupe::sim {

namespace lasting_detail {

using namespace std::chrono_literals;

bool only_affects(const fault& f, const nodes& faulty) {
  auto within = [&](const nodes& list) {
    return !list.empty() &&
           std::ranges::all_of(list, [&](const auto& n) { return std::ranges::count(faulty, n) != 0; });
  };
  auto test = [&](const auto& kind) {
    if constexpr (requires { kind.node; }) return within({kind.node});
    if constexpr (requires { kind.from; }) return within(kind.from) || within(kind.to);
    if constexpr (requires { kind.on; }) return within(kind.on);
    return false;
  };
  return std::visit(test, f.what);
}

// These have no end: the cluster must tolerate them, they take an instant, or they are mistakes in its installation.
bool is_permanent(const fault& f) {
  return f.lasts == duration{} && !std::holds_alternative<faults::disk_hangs>(f.what) &&
         !std::holds_alternative<faults::tcp_blocked>(f.what);
}

fault_kind lasting_fault(const scenario& s, const node_name& node, random_source& random) {
  const auto others = all_except(s, node);
  switch (random.below(14)) {
  case 0: return faults::partition{others, {node}, true};
  case 1: return faults::partition{{node}, {pick(random, others)}, one_in(random, 2)};
  case 2: return faults::port_closed{others, {node}};
  case 3: return faults::disk_hangs{node};
  case 4: return faults::tcp_blocked{node};
  case 5: return faults::launch_fails{{node}};
  case 6: return faults::disk_slow{node, time_between(random, 1s, 5s)};
  case 7: return faults::agent_fails{{node}, "", "start"};
  case 8:
  case 9:
  case 10: return faults::partition{{node}, others};
  default: return faults::power_loss{node, true};
  }
}

} // namespace lasting_detail

void add_unattended_phase(scenario& s, random_source& random) {
  using namespace lasting_detail;
  const auto begins = s.faults_for;
  s.unattended_for = unattended_time;
  s.faults_for += unattended_time;
  s.never_heals = one_in(random, 4);

  auto healthy = s.machines;
  random.shuffle(healthy);
  const auto most = s.machines.size() / 2;
  const auto count = most == 0 || one_in(random, 4) ? 0 : one_in(random, 3) ? most : 1;
  const nodes faulty(healthy.end() - static_cast<std::ptrdiff_t>(count), healthy.end());
  healthy.resize(healthy.size() - count);

  for (auto& f : s.plan) {
    if (is_permanent(f) || (f.lasts != duration{} && f.at + f.lasts < begins)) continue;
    f.lasts = (only_affects(f, faulty) ? s.faults_for : begins) - f.at;
  }
  s.plan.push_back({begins + 1s, {}, faults::repair{healthy}});
  // Until now, an operator would have powered the machine on.
  if (std::ranges::any_of(s.plan,
                          [](const fault& f) { return std::holds_alternative<faults::fence_on_fails>(f.what); })) {
    s.plan.push_back({begins + 15s, 25s, faults::fence_on_fails{}});
    s.plan.push_back({begins + 15s, 20s, faults::pause{pick(random, s.machines)}});
  }
  for (const auto& node : faulty) {
    const auto at = begins + time_between(random, 0s, 25s);
    s.plan.push_back({at, s.faults_for - at, lasting_fault(s, node, random)});
  }
}

} // namespace troupe::sim

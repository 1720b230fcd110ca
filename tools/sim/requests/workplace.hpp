// What a simulated operator can reach.
#pragma once

#include "tools/sim/kernel.hpp"
#include "tools/sim/log_view.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

struct workplace {
  kernel& k;
  const scenario& plan;
  console_access ask;
  std::function<void(const fault&)> inject;

  [[nodiscard]] machine_index any_member(const log_view& log, random_source& random) const {
    auto online = plan.machines;
    std::erase_if(online, [&](const node_name& n) { return !log.is<cluster::joined>(n); });
    return k.find(pick(random, online.empty() ? plan.machines : online));
  }
  // Does nothing if the fault would outlast the faults of the plan.
  void strike(duration lasts, fault_kind what) const {
    const auto now = k.now().time_since_epoch();
    if (now + lasts < plan.faults_for) inject({now, lasts, std::move(what)});
  }
};

} // namespace troupe::sim

// The health of each machine, link, fence device and agent over time. A fault affects only what it names, and only
// until its effects end. Each question is about the interval from `since` to the present.
//
// A kind of fault is classified by its fields: `node` is a machine, `from` and `to` are links, `target` is the fence
// devices of machines, and `on` with `slice` is agents.
#pragma once

#include "tools/sim/observer.hpp"

#include <map>

namespace troupe::sim {

class world_health {
public:
  void begins(const scenario& s) { healed_at_ = instant{s.faults_for}; }
  void see(const truth_event& event);
  void struck(instant at, const fault& f);

  // The daemon has been running, and no fault has affected the machine or its disk.
  [[nodiscard]] bool machine_ok(const node_name& node, instant since) const;
  [[nodiscard]] bool link_ok(const node_name& a, const node_name& b, instant since) const; // in both directions
  [[nodiscard]] bool can_fence(const node_name& executor, const node_name& target, instant since) const;
  [[nodiscard]] bool agent_ok(const std::string& resource, instant since) const;
  [[nodiscard]] bool daemon_started(const node_name& node, instant since) const;

private:
  struct machine {
    bool daemon = false;
    bool paused = false;
    instant started{};
    instant impaired_until{};
  };
  struct impaired_path {
    nodes from, to;
    instant until;
    [[nodiscard]] bool affects(const node_name& a, const node_name& b, instant since) const;
  };

  instant healed_at_{};
  std::map<node_name, machine> machines_;
  std::vector<impaired_path> links_, devices_;  // at most one entry for each fault of the plan
  std::map<std::string, instant> agents_until_; // "": the agents of all resources
};

} // namespace troupe::sim

// The health of each machine, link, fence device and agent over time. A fault affects only what it names, and only
// until its effects end. Each question is about the interval from `since` to the present.
//
// A kind of fault is classified by its fields: `node` is a machine, `from` and `to` are links, `target` is the fence
// devices of machines, and `on` with `slice` is agents.
#pragma once

#include "tools/sim/feed.hpp"
#include "tools/sim/observer.hpp"

#include <algorithm>
#include <map>

namespace troupe::sim {

class world_health {
public:
  void begins(const scenario& s) { healed_at_ = instant{s.faults_for}; }
  void see(const truth_event& event);
  void logged(const log_line& line);
  void struck(instant at, const fault& f);

  // The daemon has been running, and no fault has affected the machine or its disk.
  [[nodiscard]] bool machine_ok(const node_name& node, instant since) const;
  // The machine was paused, or a fault has affected it or its disk. A mere restart or reboot does not count.
  [[nodiscard]] bool was_degraded(const node_name& node, instant since) const;
  [[nodiscard]] bool link_ok(const node_name& a, const node_name& b, instant since) const; // in both directions
  [[nodiscard]] bool can_fence(const node_name& executor, const node_name& target, instant since) const;
  [[nodiscard]] bool agent_ok(const std::string& resource, const node_name& node, instant since) const;
  // At most its starts and promotions fail, so the resource can leave the node.
  [[nodiscard]] bool agent_can_stop(const std::string& resource, const node_name& node, instant since) const;
  [[nodiscard]] bool daemon_started(const node_name& node, instant since) const;
  [[nodiscard]] bool has_power(const node_name& node) const;
  [[nodiscard]] bool has_daemon(const node_name& n) const { return machines_.contains(n) && machines_.at(n).daemon; }
  [[nodiscard]] bool is_paused(const node_name& node) const;
  [[nodiscard]] bool is_cut(const node_name& a, const node_name& b, instant now) const; // in both directions

  struct fault_period {
    fault_kind what;
    instant from, until;
  };
  [[nodiscard]] const std::vector<fault_period>& periods() const { return periods_; }
  template <class Kind, class Test>
  [[nodiscard]] bool had(instant since, Test test) const {
    return std::ranges::any_of(periods_, [&](const fault_period& p) {
      const auto* kind = std::get_if<Kind>(&p.what);
      return kind != nullptr && p.until > since && test(*kind);
    });
  }
  template <class Kind>
  [[nodiscard]] bool had(instant since) const {
    return had<Kind>(since, [](const Kind&) { return true; });
  }

private:
  struct machine {
    bool power = true;
    bool disk_failed = false; // the daemon has given up its journal
    bool daemon = false;
    bool paused = false;
    instant started{};
    instant impaired_until{};
    instant degraded_until{}; // without restarts and reboots
  };
  struct impaired_path {
    nodes from, to;
    instant until;
    [[nodiscard]] bool affects(const node_name& a, const node_name& b, instant since) const;
  };

  bool has_agent_fault(const std::string& resource, const node_name& node, instant since, bool of_starts_too) const;

  instant healed_at_{};
  std::map<node_name, machine> machines_;
  std::vector<impaired_path> links_, devices_; // at most one entry for each fault of the plan
  std::vector<fault_period> periods_;
};

} // namespace troupe::sim

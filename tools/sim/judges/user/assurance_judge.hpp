// Checks that quorum and the services that worked outlast a promised loss or an accepted request.
//
// A later fault or an unrelated request ends the assurance. None begins during a fault that no periodic check could
// have found.
#pragma once

#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

namespace troupe::sim {

// It moves and stops nothing.
[[nodiscard]] bool is_harmless_request(const command::body& request);

class assurance_judge : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override;
  void logged(const log_line& line) override;
  void each_second(instant at) override;

protected:
  struct assurance {
    std::string_view invariant; // I16: by `status`, which promises no quorum
    std::string text;
    node_name node;
    bool covers_services;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override;
  // Only an attempt would show it.
  [[nodiscard]] virtual bool is_hidden(const world_health::fault_period& p) const;
  [[nodiscard]] virtual bool has_slow_node() const { return world_.quorum().has_grey_node(); } // it extends the limit

  // Unless one is active, or the cluster has not been calm. It covers the wanted services that work, and those of
  // `also`.
  void begin(assurance a, const std::set<service>& also = {});
  void end(instant at);
  void exempt(const std::function<bool(const service&)>& is_exempt);

private:
  [[nodiscard]] bool fails_its_check(const service& s, instant since) const;
  [[nodiscard]] bool has_quorum() const;

  instant changed_at_{};
  std::optional<assurance> given_;
  std::map<service, outage_clock> services_;
  outage_clock no_quorum_{{}};
  std::set<machine_index> leaders_; // the nodes that know a leader
};

} // namespace troupe::sim

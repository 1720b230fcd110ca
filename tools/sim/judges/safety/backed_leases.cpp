// I3: while a lease covers a running resource, the node's watchdog would reset the machine before the lease ends, even
// if the daemon died at the worst moment.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/world.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace backed_lease_judge {

class lease_observer final : public log_observer {
public:
  explicit lease_observer(world& w)
    : world_(w) {}

  // A pause may stop the device, and a new daemon does not know the lease of the previous one.
  void see(const truth_event& event) override {
    using enum truth_kind;
    if (event.kind == power_off || event.kind == daemon_up) leases_.erase(event.machine);
    if (event.kind == paused || event.kind == resumed)
      if (leases_.contains(event.machine)) leases_[event.machine].ends.reset();
  }

  void each_second(instant at) override {
    for (auto& [m, l] : leases_) {
      const auto& services = world_.processes(m).services();
      const auto running =
          std::ranges::find_if(l.covered, [&](const auto& key) { return services.contains(key.resource.text); });
      if (!l.ends || running == l.covered.end() || world_.inside().hardware(m).paused) continue;
      count_case();
      if (world_.watchdog_of(m)->latest_reset() <= *l.ends) continue;
      report(at, "I3",
             fmt::format("a lease covers {} on {}, but the watchdog may not reset the machine before it ends",
                         running->resource.text, name_of(m).text));
      l.ends.reset();
    }
  }

private:
  struct lease {
    std::optional<instant> ends;
    std::vector<cluster::holder_key> covered;
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what))
      leases_[world_.inside().find(join->node)] = {};
    if (const auto* renewal = std::get_if<command::lease>(&what.what))
      if (const auto found = leases_.find(world_.inside().find(renewal->node)); found != leases_.end())
        found->second.ends = at + renewal->lasts;
    for (auto& [m, l] : leases_)
      if (l.ends) l.covered = cluster::leased_by(after, world_.inside().hardware(m).name);
  }

  world& world_;
  std::map<machine_index, lease> leases_; // of the daemons that have joined
};

} // namespace backed_lease_judge

std::unique_ptr<observer> leases_are_backed(world& w) {
  return std::make_unique<backed_lease_judge::lease_observer>(w);
}

} // namespace troupe::sim

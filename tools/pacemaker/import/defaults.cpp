#include "tools/pacemaker/import/defaults.hpp"

#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/notation.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

namespace defaults_detail {

constexpr std::int64_t default_deadtime_ms = 20'000;
constexpr std::int64_t max_deadtime_ms = 86'400'000;   // keeps the conversion from overflowing
constexpr std::size_t max_nodes_without_mass_loss = 3; // it applies from the third lost node on

void report_default(draft& to, const char* feature, std::string text) {
  to.notes.push_back({true, feature, std::move(text), true});
}

// A longer timeout delays a recovery. Pacemaker's 20 s are not copied, because a stop that times out fences the node.
void report_timeouts(draft& to) {
  if (to.has_default_timeouts)
    report_default(to, "default timeout",
                   "operations without a timeout: Troupe waits 1m (for a unit, its own limit) instead of 20s, "
                   "except for monitors; set `timeout` to recover sooner");
  if (std::ranges::any_of(to.cluster.resources, [](auto& r) { return !r.monitors.empty(); }))
    report_default(to, "monitor timeout",
                   "monitors: Troupe repeats a monitor once after a timeout, and Pacemaker recovers at once; see "
                   "`tolerate-timeouts`");
}

// A shorter boot-grace would also shorten the wait of one of two nodes for its peer, which Corosync never ends.
void carry_deadtime(duration deadtime, draft& to) {
  auto& c = to.cluster;
  c.boot_grace = std::clamp(deadtime, config::default_boot_grace, conf::max_grace);
  if (c.boot_grace != deadtime && !c.devices.empty())
    report_default(to, "dc-deadtime",
                   fmt::format("dc-deadtime: when the cluster starts, a missing node is fenced after {} instead "
                               "of {}; see `boot-grace`",
                               conf::text_of(c.boot_grace), conf::text_of(deadtime)));
}

} // namespace defaults_detail

void add_pacemaker_defaults(const cib::contents& from, stamp now, draft& to) {
  using namespace defaults_detail;
  const auto option = [&](cib::text name) {
    return cib::evaluate_one(from.options, name, at(now)).value_or(cib::text{});
  };
  auto& c = to.cluster;
  if (c.nodes.size() > max_nodes_without_mass_loss) c.mass_loss = config::mass_loss_policy::fence;
  const auto deadtime_ms = cib::to_interval_ms(option("dc-deadtime")).value_or(default_deadtime_ms);
  carry_deadtime(std::chrono::milliseconds{std::clamp<std::int64_t>(deadtime_ms, 0, max_deadtime_ms)}, to);
  report_timeouts(to);
  if (!c.resources.empty() && cib::to_bool(option("start-failure-is-fatal")).value_or(true))
    report_default(to, "start-failure-is-fatal",
                   "start-failure-is-fatal=true: a failed start does not ban the node until a cleanup; Troupe "
                   "tries the other nodes first, and then retries");
  if (!c.devices.empty())
    report_default(to, "fencing defaults",
                   "fencing: Troupe fences nodes in parallel, does not give up after stonith-max-attempts, and "
                   "does not fence one node after another for the same failed stop");
}

} // namespace troupe::pacemaker::import_cib

// The survival forecast of `status`, and the faults that it shares with `plan --fail` and `rehearse`.
#pragma once

#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/supervisor/survival/known_faults.hpp"

#include <mutex>

namespace troupe::console {

// Time alone can remove an obstacle, such as the pause before a retry. A state is quiet if it has no such timer.
inline constexpr std::chrono::seconds max_survival_age{10};
inline constexpr std::chrono::seconds max_quiet_survival_age{300};

// Until when a forecast that was made at `now` holds for the same state and faults. In cluster time.
stamp forecast_expiry(const cluster::state& s, stamp now);

supervisor::known_faults faults_of(const cluster::state& s, const own_knowledge& known);
std::vector<dead_address> dead_addresses_of(const config::cluster& c, const own_knowledge& known);

// Keeps the last forecast while its inputs are unchanged. The inquiries of one daemon share it, on any thread.
class survival_check {
public:
  // The simulator plants a bug by replacing faults_of().
  using fault_reader = supervisor::known_faults (*)(const cluster::state&, const own_knowledge&);
  explicit survival_check(fault_reader read_faults = faults_of)
    : read_faults_(read_faults) {}

  survival of(const cluster::state& s, const own_knowledge& known, stamp now);

private:
  struct forecast {
    digest state;
    supervisor::known_faults faults;
    stamp expires;
    survival result;
  };
  fault_reader read_faults_;
  std::mutex mutex_; // never held while planning
  std::optional<forecast> last_;
};

} // namespace troupe::console

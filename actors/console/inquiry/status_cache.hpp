// The costly parts of a status that follow from the state alone. Each is kept with the digest of the state, so it is
// never used for another one. The inquiries of one daemon share it, on any thread.
#pragma once

#include "actors/console/findings/resources.hpp"
#include "actors/console/inquiry/level_findings.hpp"

#include <memory>
#include <mutex>

namespace troupe::console {

// Does not depend on the time, unless a service is due.
struct state_analysis {
  resource_report resources;
  supervisor::raise_plan level_raise{};
};

class status_cache {
public:
  std::shared_ptr<const state_analysis> analysis(diagnosis::cluster_diagnosis& d, stamp now);
  std::shared_ptr<const std::vector<finding>> next_losses(const cluster::state& s); // see add_next_losses()

private:
  template <class Value>
  struct slot {
    digest state{};
    std::shared_ptr<const Value> value;
  };
  template <class Value>
  std::shared_ptr<const Value> find(const slot<Value>& in, const digest& state);
  template <class Value>
  void store(slot<Value>& in, const digest& state, std::shared_ptr<const Value> value);

  std::mutex mutex_; // never held while computing
  slot<state_analysis> analysis_;
  slot<std::vector<finding>> next_losses_;
};

} // namespace troupe::console

// The cluster's record of a rolling update. It is both the lock against a second run and the point to resume from.
#pragma once

#include "tools/troupe/rolling/earlier_update.hpp"

namespace troupe::cli::rolling {

// Repeats the request until the cluster answers. It is no error if there is nothing to lift.
verdict submit_directive(const options& o, const command::directive& d);

class run_record {
public:
  run_record(const options& o, std::optional<command::rolling_progress> stored)
    : progress(stored.value_or(command::rolling_progress{}))
    , o_(o)
    , stored_(std::move(stored)) {}

  command::rolling_progress progress;

  verdict save(); // fails if another process has taken the run over or cancelled it
  verdict finish();
  bool release(); // marks the run as stopped; false: it belongs to another process

private:
  verdict try_save(bool running);
  [[nodiscard]] bool finished_by_cluster(const console::cluster_status& c) const;

  const options& o_;
  std::optional<command::rolling_progress> stored_;
  std::optional<command::rolling_progress> unconfirmed_; // sent, but the answer was lost
};

} // namespace troupe::cli::rolling

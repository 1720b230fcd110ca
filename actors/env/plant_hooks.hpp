// The places where a planted bug runs code of its own. Only the simulator implements this interface
// (tools/sim/plants/hooks.cpp), so trouped contains none of that code and cannot enable a plant.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace troupe::address {
struct tracking_results;
}
namespace troupe::cluster {
class state;
struct applied;
} // namespace troupe::cluster
namespace troupe::command {
struct cell;
struct command;
struct config_set;
} // namespace troupe::command
namespace troupe::config {
class model;
}
namespace troupe::consensus {
class plants;
}
namespace troupe::resource {
struct happened;
}
namespace troupe::supervisor {
struct wait;
} // namespace troupe::supervisor

namespace troupe::env {

enum class plant : std::uint8_t;

// A hook has no effect unless one of its plants is enabled.
class plant_hooks {
public:
  virtual ~plant_hooks() = default;
  virtual bool has(plant which) const = 0;
  virtual consensus::plants replica_flags() const = 0;

  // Ledger
  virtual void before_apply(command::command& c) const = 0;
  virtual void after_apply(cluster::state& s, const command::command& c, cluster::applied& done) const = 0;

  // Planner
  virtual std::shared_ptr<const config::model> model_for_orders(const cluster::state& s) const = 0;
  virtual std::optional<supervisor::wait> delay_start(const cluster::state& s, const command::cell& at) const = 0;
  virtual std::optional<supervisor::wait> delay_promotion(const cluster::state& s, const command::cell& at) const = 0;

  // Reports. A filter serves one executor. It may change a result, and returns false to drop it.
  virtual std::function<bool(resource::happened&)> make_report_filter() const = 0;
  virtual void before_track_report(address::tracking_results& results) const = 0;

  // Configuration changes. `active` is null while the cluster is being formed.
  virtual void before_change_check(const cluster::state* active, config::cluster& next) const = 0;
  virtual void before_change_attempt(const cluster::state& s, command::config_set& change) const = 0;
};

} // namespace troupe::env

// What an aimed draw can see and do. Unlike a planned fault, it picks its node or its moment during the run.
#pragma once

#include "tools/sim/log_view.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

class stage final : public observer {
public:
  using step = std::function<void()>;
  stage(world& w, std::string_view draw, instant until);

  // Steps and faults end with the draw's part of the run.
  void after(duration delay, step next);
  void repeat(duration least, duration most, const step& next);
  void after_next_command(step next) { on_command_ = std::move(next); }
  void inject(duration lasts, fault_kind what);
  void isolate(const node_name& node, duration lasts); // also from its fence devices
  void request(command::body what);
  void reconfigure(const std::function<void(config::cluster&)>& edit);

  [[nodiscard]] world& outside() { return world_; }
  [[nodiscard]] random_source& random() { return random_; }
  [[nodiscard]] duration between(duration least, duration most) { return time_between(random_, least, most); }
  [[nodiscard]] duration time_left() { return until_ - world_.inside().now(); }
  [[nodiscard]] const log_view& log() const { return log_; }
  [[nodiscard]] const node_name& leader() const { return leader_; } // the latest
  [[nodiscard]] nodes others(const node_name& node) const;
  [[nodiscard]] node_name any_host(const node_name& except = {});
  // Any host, if the resource does not run in that role.
  [[nodiscard]] node_name host_of(const std::string& resource, bool promoted = false);
  [[nodiscard]] process_table& on(const node_name& node) { return world_.processes(world_.inside().find(node)); }

private:
  void applied(instant at, machine_index who, const node::applied_command& what) override;
  void logged(const log_line& line) override;

  world& world_;
  instant until_;
  random_source random_;
  log_view log_;
  node_name leader_;
  step on_command_;
};

// Returns the resource of this name. A new one has no constraints, and generous timeouts.
config::resource& ensure_resource(config::cluster& c, const std::string& name);

} // namespace troupe::sim

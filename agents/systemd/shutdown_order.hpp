// At a shutdown, systemd must stop the daemon before any unit that belongs to a resource. The daemon then stops the
// resources in their order. Pure.
//
// Each such unit gets a drop-in with `Before=trouped.service`. The drop-in has no other effect, so it stays until the
// next boot, and later starts need no reload of systemd.
//
// Rejected: `After=` in a drop-in of the daemon's unit. It keeps the scope of a removed container loaded, and a request
// to stop that scope would then wait for the daemon's exit.
#pragma once

#include "agents/systemd/unit_graph.hpp"

#include <optional>

namespace troupe::agents::systemd {

inline constexpr std::size_t max_copied_orders = 1000; // in one run of order_copy

inline constexpr const char* order_properties = "--property=Id,After"; // all that follows_daemon_by() needs

// The unit in the After= of `s` by which it starts after the daemon, directly or through others. An order before the
// daemon would then be a cycle, which systemd breaks at random. Empty: none, or `earlier` has questions.
std::string follows_daemon_by(const unit_state& s, unit_graph& earlier);

// It has no drop-in yet, and one would not make a cycle.
bool needs_order(const unit_state& s, unit_graph& earlier);
command order_before_daemon(const std::string& unit);

// Orders the units that agents have started: those that they have ordered before pacemaker.service, and the scopes of
// containers. Only its agent knows which scope belongs to a resource, so all get the order. The others then stop later.
// Rejected: pacemaker.service as an alias of the daemon's unit. Pacemaker may be installed, as during a takeover.
class order_copy {
public:
  explicit order_copy(bool with_containers)
    : with_containers_(with_containers) {}

  [[nodiscard]] std::optional<command> next() const; // none: finished
  void ended(const outcome& how);
  [[nodiscard]] bool failed() const { return step_ == step::failed; }

private:
  enum class step { ask, install, reload, done, failed };
  [[nodiscard]] command ask() const;
  void choose_units(std::string_view shown);

  bool with_containers_;
  step step_ = step::ask;
  std::vector<std::string> units_;
};

} // namespace troupe::agents::systemd

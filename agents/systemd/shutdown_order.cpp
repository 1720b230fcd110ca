#include "agents/systemd/shutdown_order.hpp"

#include "agents/systemd/containers.hpp"

#include <algorithm>
#include <array>

namespace troupe::agents::systemd {

// The daemon starts before these targets.
static bool is_daemon_or_later(std::string_view unit) {
  return unit == daemon_unit || unit == "multi-user.target" || unit == "graphical.target";
}

// The daemon is itself ordered after these, so most units need no further question.
static bool precedes_daemon(std::string_view unit) {
  static constexpr std::array<std::string_view, 10> early{
      "sysinit.target",   "basic.target",          "local-fs.target", "network.target", "dbus.socket",
      "time-sync.target", "network-online.target", "dbus.service",    "-.mount",        "systemd-journald.socket"};
  return unit.ends_with(".slice") || unit.ends_with(".device") || std::ranges::count(early, unit) > 0;
}

std::string follows_daemon_by(const unit_state& s, unit_graph& earlier) {
  if (const auto direct = std::ranges::find_if(s.after, is_daemon_or_later); direct != s.after.end()) return *direct;
  std::set<std::string> seen;
  for (const auto& first : s.after)
    for (std::vector<std::string> open{first}; !open.empty();) {
      const auto unit = std::move(open.back());
      open.pop_back();
      if (is_daemon_or_later(unit)) return first;
      if (precedes_daemon(unit) || !seen.insert(unit).second) continue;
      const auto& after = earlier.find(unit).after;
      open.insert(open.end(), after.begin(), after.end());
    }
  return {};
}

bool needs_order(const unit_state& s, unit_graph& earlier) {
  return s.load == "loaded" && !s.ordered && follows_daemon_by(s, earlier).empty();
}

command order_before_daemon(const std::string& unit) {
  // systemd deletes the drop-ins in its transient directory together with their unit.
  const std::string directory = unit.ends_with(".scope") ? "/run/systemd/transient/" : "/run/systemd/system/";
  return install_file(directory + unit + ".d/" + order_drop_in_name,
                      std::string("# This unit belongs to a resource, which trouped stops at a shutdown.\n") +
                          "[Unit]\nBefore=" + daemon_unit + "\n");
}

command order_copy::ask() const {
  auto call = program({systemctl, "show", "--property=Id,LoadState,After", "pacemaker.service", daemon_unit});
  if (with_containers_) call.arguments.emplace_back(docker_unit);
  if (with_containers_)
    for (const auto prefix : container_scopes) call.arguments.push_back(std::string(prefix) + "*.scope");
  return call;
}

std::optional<command> order_copy::next() const {
  switch (step_) {
  case step::ask: return ask();
  case step::install: return order_before_daemon(units_.back());
  case step::reload: return reload_systemd();
  case step::done:
  case step::failed: break;
  }
  return std::nullopt;
}

void order_copy::ended(const outcome& how) {
  const auto* said = std::get_if<exited>(&how);
  if (said == nullptr || said->timed_out || said->status != 0) {
    step_ = step::failed;
  } else if (step_ == step::ask) {
    choose_units(said->output);
    step_ = units_.empty() ? step::done : step::install;
  } else if (step_ == step::install) {
    units_.pop_back();
    if (units_.empty()) step_ = step::reload;
  } else {
    step_ = step::done;
  }
}

void order_copy::choose_units(std::string_view shown) {
  const auto states = read_states(shown);
  if (states.size() < 2 || states[1].load != "loaded") return;
  const auto& pacemaker = states[0];
  auto add = [&](const std::string& unit) {
    if (!unit.empty() && unit != daemon_unit && !lists(states[1].after, unit) && !lists(units_, unit) &&
        units_.size() < max_copied_orders)
      units_.push_back(unit);
  };
  // An installed Pacemaker also lists its own dependencies, such as Corosync. None of those is a scope.
  for (const auto& unit : pacemaker.after)
    if (pacemaker.load != "loaded" || unit.ends_with(".scope")) add(unit);
  // The daemon starts before multi-user.target, so the order of a unit that follows that target would be a cycle.
  for (std::size_t i = 2; i < states.size(); ++i)
    if (states[i].load == "loaded" && !lists(states[i].after, "multi-user.target")) add(states[i].id);
}

} // namespace troupe::agents::systemd

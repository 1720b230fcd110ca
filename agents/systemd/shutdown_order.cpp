#include "agents/systemd/shutdown_order.hpp"

#include "agents/systemd/containers.hpp"

namespace troupe::agents::systemd {

std::string_view follows_daemon_by(const unit_state& s) {
  // The daemon starts before these targets.
  for (const auto* unit : {daemon_unit, "multi-user.target", "graphical.target"})
    if (lists(s.after, unit)) return unit;
  return {};
}

std::string early_stop_text(const std::string& unit, const unit_state& s) {
  return unit + " is ordered after " + std::string(follows_daemon_by(s)) +
         ", so at a reboot systemd stops it before the cluster can stop the resources in their order";
}

std::string early_stop_remedy(const unit_state& s) {
  return "remove " + std::string(follows_daemon_by(s)) + " from its After=, or put the node in standby before a reboot";
}

bool needs_order(const unit_state& s) {
  return s.load == "loaded" && !s.ordered && follows_daemon_by(s).empty();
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

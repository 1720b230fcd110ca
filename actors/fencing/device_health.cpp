// The health of a fence device, from periodic checks, tests and real attempts. See device_work.hpp.
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/fencing/device_work.hpp"
#include "agents/fence/ineffective.hpp"
#include "agents/fence/shutting_out.hpp"
#include "agents/fence/status_line.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

namespace fence = agents::fence;

// The health of SBD and storage devices describes this node's own access, which only `monitor` can establish.
bool has_power_plugs(const config::fence_device& d) {
  return !config::shuts_out(d) && d.agent != fence::own_agent;
}

// One line for `troupe device test`. Troupe itself adds parameters for its SBD agent.
static std::string parameter_warnings(const config::fence_device& d, const agents::metadata* described) {
  auto found = fence::ineffective_parameters(d, described);
  if (described != nullptr && d.agent != fence::own_agent)
    std::ranges::move(fence::unknown_parameters(d, *described), std::back_inserter(found));
  std::string out;
  for (const auto& p : found)
    out += fmt::format("{}the parameter {} is not honoured: {}; {}", out.empty() ? "" : "; ", p.name, p.cause, p.fix);
  return out;
}

void device_work::follow_targets() {
  auto others = has_power_plugs(device_) ? device_.targets : std::vector<node_name>{};
  std::erase(others, self_);
  plugs_.set_targets(others);
}

device_work::outputs device_work::set_online(instant now, const node_name& target, bool online, instant check_by) {
  outputs out;
  auto before = plugs_.faults();
  plugs_.set_online(target, online);
  if (auto* running = std::get_if<checking>(&now_); running != nullptr && running->target == target)
    running->stayed_online = false;
  if (plugs_.faults() != before) update_health(now, {}, out);
  if (online && good_.has_value() && !plugs_.is_settled()) check_at_ = std::min(check_at_, check_by);
  return out;
}

device_work::outputs device_work::read_again(const node_name& target, instant by) {
  plugs_.doubt(target);
  if (!plugs_.is_settled()) check_at_ = std::min(check_at_, by);
  return {};
}

device_work::outputs device_work::blame_plug(instant now, const node_name& target) {
  outputs out;
  auto before = plugs_.faults();
  plugs_.blame_plug(target);
  if (plugs_.faults() != before) update_health(now, {}, out);
  return out;
}

// Call it before the reading is recorded.
void device_work::report_reading(const checking& running, outputs& out) const {
  if (!running.stayed_online || !has_power_plugs(device_)) return;
  const auto& plugs = running.readings.at(running.target);
  auto count = [&](fence::power is) {
    return std::ranges::count_if(plugs, [&](const auto& p) { return p.power.is == is; });
  };
  if (count(fence::power::unknown) > 0) return;
  out.push_back(plug_checked{running.target, cluster::plug_identity(device_, running.target),
                             count(fence::power::on) == 0,
                             running.test != 0 || plugs_.was_read_as_off(running.target)});
}

device_work::outputs device_work::test(instant now) {
  outputs out;
  ++tests_requested_;
  go_on(now, out);
  return out;
}

void device_work::check(instant now, outputs& out) {
  if (auto why = fence::unfit(device_, description()); !why.empty())
    return checked(now, why + "; the device is not used for fencing", out);
  start(now, {.what = fence::action::monitor, .timeout = device_.timeout, .stem = "monitor"}, out);
}

std::vector<node_name> device_work::targets_to_read(instant now) const {
  if (std::get<checking>(now_).test == 0) return plugs_.due(now);
  auto all = device_.targets;
  // An offline node has no storage key, and the status of SBD would wait for its pending message.
  if (!has_power_plugs(device_)) std::erase_if(all, [&](const auto& t) { return t == self_ || !plugs_.is_online(t); });
  return all;
}

void device_work::check_answered(instant now, const call& over, const agents::outcome& how, outputs& out) {
  auto& running = std::get<checking>(now_);
  auto read_plug = [&](std::size_t plug) {
    start(now, {.what = fence::action::status, .timeout = device_.timeout, .stem = "check", .plug = plug}, out);
  };
  if (running.gives_way) return checked(now, {}, out);
  if (over.what == fence::action::monitor) {
    if (auto trouble = fence::failure_of(how); !trouble.empty())
      return checked(now, fence::with_address(device_.params, trouble), out);
    if (device_.agent == fence::own_agent) running.weakness = std::get<agents::exited>(how).output;
    running.unread = targets_to_read(now);
  } else {
    auto plugs = fence::plugs_of(device_, running.target, description());
    auto& readings = running.readings[running.target];
    const auto* ended = std::get_if<agents::exited>(&how);
    readings.push_back({running.target, plugs.at(over.plug), fence::read_status(how),
                        ended != nullptr && (fence::has_status_line(ended->output, "on") ||
                                             fence::has_status_line(ended->output, "off"))});
    if (readings.size() < plugs.size()) return read_plug(readings.size());
    report_reading(running, out);
    plugs_.record(now, readings, running.test != 0);
  }
  if (running.unread.empty()) return checked(now, {}, out);
  running.target = running.unread.front();
  running.stayed_online = plugs_.is_online(running.target);
  running.unread.erase(running.unread.begin());
  read_plug(0);
}

void device_work::checked(instant now, std::string trouble, outputs& out) {
  auto over = std::get<checking>(std::exchange(now_, idle{}));
  if (!over.gives_way) { // a canceled check runs again after the jobs
    bool settled = trouble.empty() && plugs_.is_settled();
    auto interval = device_.agent == fence::own_agent ? check_sbd_every : check_every;
    check_at_ = now + (settled ? interval : check_pause_);
    check_pause_ = settled ? check_again : next_backoff(check_pause_, longest_check_again);
    if (over.test != 0)
      last_test_ = {over.test, trouble,
                    over.weakness.empty() ? parameter_warnings(device_, description()) : over.weakness,
                    std::move(over.readings), plugs_.faults()};
    monitor_trouble_ = std::move(trouble);
    update_health(now, std::move(over.weakness), out);
  }
  go_on(now, out);
}

void device_work::learn_health(instant now, const job_over& how, outputs& out) {
  // The monitor of a storage device cannot pass until this node has been unfenced.
  if (how.reached && how.what.what == aim::confirm_on && good_ != true) check_at_ = now;
  if (!how.called || how.opposite_state) return;
  const auto& target = how.what.target;
  bool shows_fencing = how.what.what == aim::off || (how.what.for_off && !how.reached);
  if (!shows_fencing || !has_power_plugs(device_)) {
    if (!how.reached && good_ == true) check_at_ = std::min(check_at_, now + check_again);
  } else if (how.reached) {
    plugs_.fencing_succeeded(target);
    monitor_trouble_.clear();
    if (good_.has_value()) update_health(now, {}, out);
  } else {
    bool first_failure = !plugs_.faults().contains(target);
    // While attempts keep failing, a good reading must not hide that.
    plugs_.fencing_failed(target, fmt::format("fencing of {} failed: {}", target.text, how.note),
                          now + longest_check_again, std::get<working>(now_).was_readable);
    update_health(now, {}, out);
    if (good_ == false)
      check_at_ = now + longest_check_again;
    else if (first_failure) // find out whether the other targets are affected too
      check_at_ = now;
  }
}

void device_work::update_health(instant now, std::string weakness, outputs& out) {
  health found{false, monitor_trouble_, std::move(weakness)};
  if (found.trouble.empty() && plugs_.all_fail()) found.trouble = plugs_.faults().begin()->second;
  found.good = found.trouble.empty();
  if (found.good) found.plugs = plugs_.faults();
  checked_ = now;
  if (good_ == found.good && reported_ == found) return;
  good_ = found.good;
  reported_ = found;
  out.push_back(std::move(found));
}

} // namespace troupe::fencing

// The health of a fence device, from periodic checks and from real attempts. See device_work.hpp.
#include "actors/fencing/device_work.hpp"
#include "agents/fence/shutting_out.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

namespace fence = agents::fence;

void device_work::check(instant now, outputs& out) {
  if (auto why = fence::unfit(device_, description()); !why.empty())
    return checked(now, why + "; the device is not used for fencing", out);
  start(now, {.what = fence::action::monitor, .timeout = device_.timeout, .stem = "monitor"}, out);
}

void device_work::check_answered(instant now, const call& over, const agents::outcome& how, outputs& out) {
  auto& running = std::get<checking>(now_);
  auto read_plug = [&](std::size_t plug) {
    start(now, {.what = fence::action::status, .timeout = device_.timeout, .stem = "check", .plug = plug}, out);
  };
  if (running.gives_way) return checked(now, {}, out);
  if (over.what == fence::action::monitor) {
    if (auto trouble = fence::failure_of(how); !trouble.empty()) return checked(now, std::move(trouble), out);
    if (device_.agent == fence::own_agent) return checked(now, {}, out, std::get<agents::exited>(how).output);
  } else {
    if (auto read = fence::read_status(how); read.is == fence::power::unknown)
      return checked(now, fmt::format("cannot read the power state of {}: {}", running.target.text, read.why), out);
    if (over.plug + 1 < fence::plugs_of(device_, running.target, description()).size()) return read_plug(over.plug + 1);
    failed_targets_.erase(running.target);
  }
  if (failed_targets_.empty()) return checked(now, {}, out);
  running.target = *failed_targets_.begin();
  read_plug(0);
}

void device_work::checked(instant now, std::string trouble, outputs& out, std::string weakness) {
  bool complete = !std::get<checking>(now_).gives_way; // a canceled check runs again after the jobs
  now_ = idle{};
  if (complete) {
    bool good = trouble.empty();
    auto interval = device_.agent == fence::own_agent ? check_sbd_every : check_every;
    check_at_ = now + (good ? interval : check_pause_);
    check_pause_ = good ? check_again : std::min(2 * check_pause_, longest_check_again);
    set_health(now, {good, std::move(trouble), std::move(weakness)}, out);
  }
  go_on(now, out);
}

void device_work::learn_health(instant now, const job_over& how, outputs& out) {
  // The monitor of a storage device cannot pass until this node has been unfenced.
  if (how.reached && how.what.what == aim::confirm_on && good_ != true) check_at_ = now;
  if (!how.called || how.opposite_state) return;
  // The health of SBD and storage devices describes this node's own access, which only a check can establish.
  bool power_off = how.what.what == aim::off && !how.what.storage && device_.agent != fence::own_agent;
  if (!power_off) {
    if (!how.reached && good_ == true) check_at_ = std::min(check_at_, now + check_again);
  } else if (how.reached) {
    failed_targets_.erase(how.what.target);
    if (failed_targets_.empty() && good_ == false) set_health(now, {true, {}}, out);
  } else {
    failed_targets_.insert(how.what.target);
    check_at_ = now + longest_check_again; // while attempts keep failing, a passing check must not hide that
    set_health(now, {false, fmt::format("fencing of {} failed: {}", how.what.target.text, how.note)}, out);
  }
}

void device_work::set_health(instant now, health found, outputs& out) {
  checked_ = now;
  if (good_ == found.good && trouble_ == found.trouble && weakness_ == found.weakness) return;
  good_ = found.good;
  trouble_ = found.trouble;
  weakness_ = found.weakness;
  out.push_back(std::move(found));
}

} // namespace troupe::fencing

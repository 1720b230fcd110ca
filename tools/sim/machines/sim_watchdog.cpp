#include "tools/sim/machines/sim_watchdog.hpp"

#include <utility>

namespace troupe::sim {

static constexpr duration look_again = std::chrono::milliseconds{500}; // while the clock stands still

sim_watchdog::sim_watchdog(kernel& k, machine_index machine, watchdog_driver driver, std::function<void()> reset)
  : kernel_(k)
  , machine_(machine)
  , driver_(driver)
  , reset_(std::move(reset)) {
  k.truth().subscribe([this](const truth_event& event) {
    if (event.machine != machine_) return;
    if (event.kind == truth_kind::power_off) {
      now_ = {};
      driver_.magic_close = true;
    }
    if (event.kind == truth_kind::daemon_down && now_.open) close();
  });
}

result<void> sim_watchdog::open() {
  if (std::exchange(now_.open, true)) return failure("the watchdog is in use");
  if (!std::exchange(now_.running, true)) feed();
  return {};
}

void sim_watchdog::close() {
  now_.open = false;
  if (!now_.running) return;
  if (std::exchange(now_.may_stop, false) || !driver_.magic_close) disable();
  feed();
}

void sim_watchdog::write(char byte) {
  now_.may_stop = byte == 'V';
  feed();
}

bool sim_watchdog::set_timeout(std::chrono::seconds timeout) {
  if (timeout > longest_timeout) return false;
  now_.timeout = timeout;
  feed();
  return true;
}

bool sim_watchdog::disable() {
  if (!driver_.nowayout) now_.running = false;
  return !now_.running;
}

void sim_watchdog::feed() {
  now_.due = kernel_.hardware(machine_).clock.local(kernel_.now()) + now_.timeout;
  look(++fed_, now_.due);
}

instant sim_watchdog::latest_reset() const {
  const bool close_stops_it = now_.open && !driver_.nowayout && (now_.may_stop || !driver_.magic_close);
  if (!now_.running || close_stops_it) return instant::max();
  return kernel_.hardware(machine_).clock.when(now_.open ? now_.due + now_.timeout : now_.due);
}

void sim_watchdog::look(std::uint64_t fed, instant due) {
  if (fed != fed_ || !now_.running) return;
  const auto& clock = kernel_.hardware(machine_).clock;
  if (clock.running() && clock.local(kernel_.now()) >= due) return reset_();
  kernel_.at(clock.running() ? clock.when(due) : kernel_.now() + look_again, kernel_.world(),
             [this, fed, due] { look(fed, due); });
}

} // namespace troupe::sim

// A machine's watchdog device, as Linux's watchdog_dev.c presents it. It counts by the machine's clock, and acts also
// while the machine is paused: unless its clock stands still with it, as that of a virtual machine does.
#pragma once

#include "actors/env/linux_watchdog.hpp"
#include "tools/sim/kernel.hpp"

#include <functional>

namespace troupe::sim {

struct watchdog_driver {
  bool magic_close = true; // if not, the machine gets a better driver at its next boot
  bool nowayout = false;
};

class sim_watchdog final : public env::watchdog_device {
public:
  sim_watchdog(kernel& k, machine_index machine, watchdog_driver driver, std::function<void()> reset);

  // For a daemon that starts now. Valid until the next call.
  env::watchdog* for_new_daemon(bool skips_driver_check) { return &user_.emplace(*this, skips_driver_check); }

  // If the daemon stops feeding now, and dies at the worst moment. The machine's clock must be running.
  [[nodiscard]] instant latest_reset() const;

  result<void> open() override;
  void close() override;
  void write(char byte) override;
  bool has_magic_close() override { return driver_.magic_close; }
  bool set_timeout(std::chrono::seconds timeout) override;
  std::optional<std::chrono::seconds> timeout() override { return now_.timeout; }
  bool disable() override;
  void mark_running(bool running) override { now_.marked = running; }
  bool marked_running() override { return now_.marked; }

private:
  static constexpr std::chrono::seconds longest_timeout{60};
  struct volatile_state { // lost with the power
    std::chrono::seconds timeout = longest_timeout;
    instant due{}; // by the machine's clock
    bool open = false, running = false, may_stop = false, marked = false;
  };

  void feed();
  void look(std::uint64_t fed, instant due);

  kernel& kernel_;
  machine_index machine_;
  watchdog_driver driver_;
  std::function<void()> reset_;
  volatile_state now_{};
  std::uint64_t fed_ = 0; // how often
  std::optional<env::linux_watchdog> user_;
};

} // namespace troupe::sim

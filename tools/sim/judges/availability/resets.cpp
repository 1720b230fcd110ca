// I9 as well: a watchdog resets who is cut off or stands still, and nobody else.
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

constexpr duration well_and_fed = std::chrono::seconds{25}; // longer than any watchdog's time

class reset_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override { weather_.struck(at, f); }
  void see(const truth_event& event) override {
    bool well = is_well(event.at);
    weather_.see(event);
    if (event.kind == truth_kind::power_off && event.cause == truth_cause::watchdog && well)
      report(event.at, "I9",
             fmt::format("n{} is reset by its watchdog, and all machines are well", event.machine.value + 1));
  }

private:
  [[nodiscard]] bool is_well(instant at) const {
    return weather_.network_calm(at, well_and_fed) && weather_.disks_calm(at, well_and_fed) &&
           weather_.others_well(std::nullopt, at, well_and_fed) && retimed_ + well_and_fed < at;
  }
  // Another `tolerate` counts for the device when it is armed next.
  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (std::holds_alternative<command::lease>(what.what) && is_well(at)) count_case();
    if (configured_since() == at) retimed_ = at;
  }

  weather weather_;
  instant retimed_{};
};

} // namespace

std::unique_ptr<observer> no_needless_resets() {
  return std::make_unique<reset_observer>();
}

} // namespace troupe::sim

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
    bool well = weather_.network_calm(event.at, well_and_fed) && weather_.disks_calm(event.at, well_and_fed) &&
                weather_.others_well(std::nullopt, event.at, well_and_fed);
    weather_.see(event);
    if (event.kind == truth_kind::power_off && event.detail == by_its_watchdog && well &&
        retimed_ + well_and_fed < event.at)
      report(event.at, "I9",
             fmt::format("n{} is reset by its watchdog, and all machines are well", event.machine.value + 1));
  }

private:
  // Another `tolerate` counts for the device when it is armed next.
  void fact(instant at, const command::command&, const cluster::state&) override {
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

#include "tools/sim/machines/ping_daemons.hpp"

namespace troupe::sim {

ping_daemons::ping_daemons(kernel& k, note_taker note)
  : kernel_(k)
  , note_(std::move(note))
  , random_(k.random_for("ping daemons")) {
  if (random_.below(3) != 0) return;
  for (std::uint32_t i = 0; i < kernel_.machine_count(); ++i) wait(machine_index{i});
}

void ping_daemons::wait(machine_index m) {
  auto pause = std::chrono::milliseconds{static_cast<std::int64_t>(2'000 + random_.below(30'000))};
  kernel_.after(pause, kernel_.world(), [this, m] { change(m); });
}

void ping_daemons::change(machine_index m) {
  bool at_once = random_.below(2) == 0;
  auto lasts = std::chrono::milliseconds{static_cast<std::int64_t>(at_once ? random_.below(20) : random_.below(3'000))};
  auto value = std::to_string(100 * random_.below(3));
  if (kernel_.answers(m)) { // it stands still with its machine, so that its words come in their order
    note_(m, std::move(value));
    kernel_.after(lasts, kernel_.boot_of(m), [this, m] { note_(m, "300"); });
  }
  wait(m);
}

} // namespace troupe::sim

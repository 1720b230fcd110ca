#include "tools/sim/scenarios/upgrades.hpp"

namespace troupe::sim {

using namespace std::chrono_literals;

static duration some_time(random_source& random, duration least, duration most) {
  auto span = static_cast<std::uint64_t>((most - least) / 1ms);
  return least + std::chrono::milliseconds{static_cast<std::int64_t>(random.below(span + 1))};
}

upgrades::upgrades(kernel& k, means by, instant calm_from)
  : kernel_(k)
  , by_(std::move(by))
  , random_(k.random_for("upgrades"))
  , ends_(calm_from) {
  if (random_.below(6) != 0) return;
  auto begins = instant{some_time(random_, 25s, 60s)};
  kernel_.at(begins, kernel_.world(), [this] {
    maintain(false);
    kernel_.after(some_time(random_, 1s, 5s), kernel_.world(), [this] { next(machine_index{0}); });
  });
}

void upgrades::maintain(bool lifted) {
  by_.say(command::directive{.kind = command::directive_kind::maintenance, .lifted = lifted, .note = "upgrade"});
}

void upgrades::next(machine_index m) {
  if (m.value >= kernel_.machine_count() || kernel_.now() >= ends_) return maintain(true);
  auto away = some_time(random_, 2s, 12s);
  by_.restart(m, away);
  kernel_.after(away + some_time(random_, 2s, 6s), kernel_.world(), [this, m] { next(machine_index{m.value + 1}); });
}

} // namespace troupe::sim

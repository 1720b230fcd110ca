// Speaks to one caller who watches: what he wants to see, again whenever it has changed. The ledger tells when the
// cluster has; what no command tells (links, ages, who is heard) is looked at each second.
#pragma once

#include "actors/console/service/gathering.hpp"
#include "actors/env/clock.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::console {

inline constexpr duration look_at_least = std::chrono::seconds{1};
// After a look, the actor rests four times as long as the look took, within these limits.
inline constexpr duration look_at_most = std::chrono::milliseconds{100};
inline constexpr duration max_rest = std::chrono::seconds{2};
inline constexpr std::uint32_t first_events = 500; // of the history, when a caller begins

struct live_said { // to the caller's actor
  answer what;
};

struct live_state {
  status_place where;
  caf::actor peers, caller;
  watch what;
  caf::actor ledger; // that we listen to
  caf::actor history;
  bool has_untold_change = false; // since the history was last read
  bool looks = false;
  bool news = false; // came while we looked
  instant begun{}, rests_until{};
  std::optional<answer> told;
  log_index events_told;
  bool any_event_told = false;
  instant next_pulse{};
  env::alarm alarm; // for the next look, or the next pulse
  std::optional<instant> next_look;
};
using live_actor = caf::stateful_actor<live_state, watching::observed<threads::yielding_actor>>;

caf::behavior live(live_actor* self, status_place where, caf::actor peers, watch what, caf::actor caller);

} // namespace troupe::console

// Whether a running instance has to show that it does not hang, before its agent is called for a notice or an act.
// Pure.
//
// Only where a monitor says how many time-outs are a hang. No monitor runs beside a notice or an act, and these have
// minutes: a hang that began just before would hold up a whole clone for so long, and have the node fenced at its stop.
#pragma once

#include "actors/resource/wanted.hpp"

#include <optional>

namespace troupe::resource {

inline constexpr duration pulse_lasts = std::chrono::seconds{1};

// Its time-outs say that the service hangs, and what is to follow would wait for it.
inline bool kills_what_hangs(const config::monitor& m) {
  return m.tolerate_timeouts && (m.on_fail == config::consequence::usual || m.on_fail == config::consequence::demote);
}

class pulse {
public:
  // It is watched in this way from now on.
  void watched(const config::resource& definition, const upkeep& as) {
    by_.reset();
    for (const auto& m : definition.monitors) {
      bool kills = kills_what_hangs(m) && !as.maintained;
      if (!by_ && kills && (!m.only_in || *m.only_in == as.role)) by_ = m;
    }
  }
  // It is killed, or an act has it: nobody knows what a monitor should find.
  void forget() { by_.reset(), silent_ = 0; }

  [[nodiscard]] bool is_due(instant now) const { return by_ && (!felt_ || now - *felt_ > pulse_lasts); }
  [[nodiscard]] const config::monitor& monitor() const { return by_.value(); }

  void answers() { silent_ = 0; } // a recurring monitor that finds it well: it may hang a moment later
  void felt(instant now) { felt_ = now, silent_ = 0; } // anything else has ended in time
  // A monitor has not. True: that is a hang.
  bool missed() {
    felt_.reset();
    return by_ && ++silent_ > by_->tolerate_timeouts.value_or(0);
  }

private:
  std::optional<config::monitor> by_;
  std::optional<instant> felt_;
  std::uint32_t silent_ = 0; // monitors in a row
};

} // namespace troupe::resource

// The recurring monitors of one running instance: which is due, and what their answers mean together.
//
// One failed monitor need not be a failure of the service: `tolerate_failures` in a row are borne. A monitor without an
// answer (timed out, could not be run) says nothing about the service, only about the monitor: unless the configuration
// says how many are borne, it is one at least, because a machine that is slow for a moment must not cost a restart. The
// next one follows soon: time enough has gone by. Else the intervals run from the end of one monitor to the begin of the
// next: on a slow machine they spread out instead of piling up. No jitter: the first one
// comes one interval after the start was reported, which spreads them enough, and it is the same in every replay.
// When a process of the service has ended, the most frequent one is due at once. A service that has its workers ended and
// born all the time is looked at no more often for that: after each such monitor that finds it well the next one may come
// later, up to its interval. The end of an original process waits for no such pause: there are only so many of them.
// Health is told when it changes: failed as soon as one monitor says so, healthy again when each has answered well.
#pragma once

#include "actors/resource/verdict.hpp"
#include "agents/processes.hpp"
#include "messages/types/time.hpp"

namespace troupe::resource {

inline constexpr std::uint32_t silent_monitors_borne = 1; // where nothing is said
inline constexpr duration after_silence = std::chrono::seconds{1}; // until the next one, unless its interval is shorter

// Until a primary's first monitor, in which agents set the promotion scores. With the old ones, it can lose its role.
// The wait leaves the agent to the notifications and the health check, which dependents wait for.
inline constexpr duration after_promotion = std::chrono::seconds{1};

inline constexpr duration least_hurry_pause = std::chrono::seconds{1}; // between two monitors for ended processes

// Whether an instance has stayed up for console::stability_time, and has passed its most frequent monitor after that.
enum class stability : std::uint8_t {
  pending,
  proven,
  unmonitored, // the time has passed, but it has no monitor in this role
};

class checks {
public:
  // Anew, whenever it begins to run, or its role or its definition changes. `definition` lives as long as they run.
  void begin(std::shared_ptr<const config::resource> definition, const upkeep& as, instant now);
  void end() { rows_.clear(), definition_.reset(); }
  [[nodiscard]] bool running() const { return definition_ != nullptr; }
  [[nodiscard]] const config::resource* definition() const { return definition_.get(); }
  [[nodiscard]] config::role role() const { return role_; }
  [[nodiscard]] bool maintained() const { return maintained_; }

  [[nodiscard]] std::optional<std::size_t> due(instant now) const; // index of the monitor: the longest overdue one
  [[nodiscard]] std::optional<instant> next_deadline() const;
  void process_ended(agents::generation of, instant now);
  void run_by(instant latest); // the most frequent monitor
  // An original process has ended, and no monitor has answered since.
  [[nodiscard]] bool suspects_crash() const { return suspects_crash_; }
  // Whose end would bring a monitor sooner. Of what has failed nobody's: its recovery would wait for that monitor.
  enum class ends : std::uint8_t { none, of_originals, all };
  [[nodiscard]] ends wants_to_hear_of() const { return rows_.empty() || !told_healthy_ ? ends::none : hears_; }
  // More calls in a row had no answer than its `tolerate_timeouts` bear, and a restart or a demotion is to follow.
  [[nodiscard]] bool hangs() const;
  // A monitor gave no answer, which is tolerated so far. Nothing confirms that the instance is healthy.
  [[nodiscard]] bool is_overdue() const;
  // Also brings forward the monitor that the answer waits for.
  stability prove_stability(instant now);
  void told_unhealthy() { told_healthy_ = false; } // by a report that no monitor caused
  // The answer of that monitor; set when what is told changes.
  std::optional<verdict> answered(std::size_t monitor, const verdict& said, instant now);

private:
  enum class health : std::uint8_t { unknown, good, failed };
  struct row {
    std::size_t monitor = 0;
    instant due{};
    std::uint32_t failures = 0; // in a row
    bool heard = false;         // one of them was an answer
    health now = health::unknown;
    std::int32_t exit_code = 0; // of the last answer
  };
  [[nodiscard]] health together() const;

  std::shared_ptr<const config::resource> definition_;
  config::role role_{};
  bool maintained_ = false;
  std::vector<row> rows_;
  ends hears_ = ends::all;              // less while the first one is due for the end of a process
  instant hurry_from_{};                // not before, unless that was an original
  duration pause_ = least_hurry_pause;
  bool told_healthy_ = true;
  bool suspects_crash_ = false;
  instant stable_from_{};
  bool is_stable_ = false; // the first monitor has passed since then, and has not failed again
};

} // namespace troupe::resource

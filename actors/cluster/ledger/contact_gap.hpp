// When this node last had contact with a quorum, before it lost it. Its next join carries that date, and outages that
// nobody could record in time begin there. If it becomes the leader, it logs how long it had none. Pure.
//
// After a restart it is the last write to the data directory: even an idle cluster writes every 10 seconds.
#pragma once

#include "messages/command/command.hpp"

#include <algorithm>
#include <optional>

namespace troupe::cluster {

class contact_gap {
public:
  contact_gap() = default;
  contact_gap(stamp last_written, instant now, stamp date)
    : began_(last_written)
    , leaderless_since_(now)
    , before_start_(std::max(span(last_written, date), stamp::duration{})) {}

  void note(bool has_leader, instant now, stamp date) {
    if (has_leader == ended_.has_value()) return;
    const bool was_stable = !has_leader && now - *ended_ > stable_after;
    if (was_stable) {
      began_ = date;
      is_from_disk_ = false;
    }
    if (was_stable || (!has_leader && is_logged_)) {
      leaderless_since_ = now;
      before_start_.reset();
    }
    is_logged_ = false;
    ended_ = has_leader ? std::optional(now) : std::nullopt;
  }

  // The present leader has logged the gap, so the next gap is a separate one even after a short contact.
  void note_logged() { is_logged_ = ended_.has_value(); }

  [[nodiscard]] command::quorum_regained as_command(instant now) const {
    const auto uncounted = before_start_.value_or(stamp::duration{});
    return {uncounted + std::chrono::floor<stamp::duration>(now - leaderless_since_), uncounted,
            before_start_.has_value()};
  }

  // 0: there was no gap recently, or its begin is unknown. A light node writes no log.
  [[nodiscard]] stamp last_contact(instant now, bool is_light) const {
    return (ended_ && now - *ended_ > explains_joins_for) || (is_light && is_from_disk_) ? stamp{} : began_;
  }

private:
  static constexpr duration stable_after = std::chrono::seconds{3};        // a shorter contact does not end a gap
  static constexpr duration explains_joins_for = std::chrono::minutes{10}; // a node first finishes its stops

  stamp began_{};
  instant leaderless_since_{};
  std::optional<stamp::duration> before_start_{}; // of this daemon, if the gap began earlier
  std::optional<instant> ended_{};
  bool is_from_disk_ = true;
  bool is_logged_ = false;
};

} // namespace troupe::cluster

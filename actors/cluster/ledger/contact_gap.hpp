// When this node last had contact with a quorum, before it lost it. Its next join carries that date, and outages that
// nobody could record in time begin there. If it becomes the leader, it logs how long it had none. Pure.
//
// After a restart it is the last write to the data directory: even an idle cluster writes every 10 seconds. A daemon
// without quorum writes too, so it first saves the date in a file, its *mark*.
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

  // An earlier daemon has left this mark.
  void restore(stamp marked) {
    found_mark_ = true;
    if (!before_start_ || marked >= began_) return;
    *before_start_ += span(marked, began_);
    began_ = marked;
  }

  // This node learns of a silence only when it has lasted, and often only from the next leader.
  void lost(instant last_contact, instant now, stamp date) {
    if (!ended_) return;
    const auto since = std::max(last_contact, *ended_);
    const bool was_stable = since - *ended_ > stable_after;
    if (was_stable || is_reported_) {
      began_ = date - std::chrono::floor<stamp::duration>(now - since);
      is_from_disk_ = false;
    }
    if (was_stable || is_logged_ || is_reported_) {
      leaderless_since_ = since;
      before_start_.reset();
    }
    is_logged_ = is_reported_ = false;
    ended_.reset();
  }

  void regained(instant now) {
    if (!ended_) ended_ = now;
  }

  // After a pause, this node first reads old heartbeats, and may not notice in time that it has no quorum.
  void interrupted(instant last_contact, instant now, stamp date) {
    if (!ended_ || last_contact < *ended_) return;
    lost(last_contact, now, date);
    regained(now);
  }

  // Cluster time continues from each applied command, even from one that had to wait for a quorum.
  void note_clock_set_back(stamp::duration by, instant now) {
    if (ended_ && now - std::max(*ended_, set_back_at_) > stable_after) set_back_by_ = {};
    if (by > usual_delay) set_back_at_ = now;
    if (by > usual_delay || set_back_by_ > stamp::duration{})
      set_back_by_ = std::max(set_back_by_ + by, stamp::duration{});
  }

  // The present leader has logged the gap, so the next gap is a separate one even after a short contact.
  void note_logged() {
    is_logged_ = ended_.has_value();
    set_back_by_ = {};
  }

  [[nodiscard]] command::quorum_regained as_command(instant now) const {
    const auto before_start = before_start_.value_or(stamp::duration{});
    const auto set_back = set_back_at_ >= leaderless_since_ ? set_back_by_ : stamp::duration{};
    const auto watched = std::chrono::floor<stamp::duration>(now - leaderless_since_);
    return {before_start + std::max(watched, set_back), before_start + set_back, before_start_.has_value()};
  }

  // The log has a record of the gap, so no later join concerns it.
  void note_reported() { is_reported_ = ended_.has_value(); }

  // What the mark should say; unset: there should be none. A gap that is shorter than `grace` needs none.
  [[nodiscard]] std::optional<stamp> mark(instant now, duration grace) const {
    const bool is_over = ended_ && (is_logged_ || is_reported_ || now >= *ended_ + stable_after);
    const bool is_long = before_start_ || ended_.value_or(now) >= leaderless_since_ + grace;
    return !is_over && is_long ? std::optional(began_) : std::nullopt;
  }
  [[nodiscard]] instant mark_changes_at(duration grace) const {
    return ended_ ? *ended_ + stable_after : leaderless_since_ + grace;
  }
  // The previous daemon has left no mark, so it had quorum to its end.
  [[nodiscard]] bool follows_sudden_end() const { return is_from_disk_ && !found_mark_; }

  // 0: there was no gap recently, or its begin is unknown. A light node writes no log.
  [[nodiscard]] stamp last_contact(instant now, bool is_light) const {
    const bool is_old = is_reported_ || (ended_ && now - *ended_ > explains_joins_for);
    return is_old || (is_light && is_from_disk_) ? stamp{} : began_;
  }

private:
  static constexpr duration stable_after = std::chrono::seconds{3};        // a shorter contact does not end a gap
  static constexpr duration explains_joins_for = std::chrono::minutes{10}; // a node first finishes its stops
  static constexpr stamp::duration usual_delay{250};                       // of a command, until it is applied

  stamp began_{};
  instant leaderless_since_{};
  std::optional<stamp::duration> before_start_{}; // of this daemon, if the gap began earlier
  std::optional<instant> ended_{};
  instant set_back_at_{};
  stamp::duration set_back_by_{}; // the time that the log has not counted yet
  bool is_from_disk_ = true;
  bool is_logged_ = false;
  bool is_reported_ = false;
  bool found_mark_ = false;
};

} // namespace troupe::cluster

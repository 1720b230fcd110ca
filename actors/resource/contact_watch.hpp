// Does anybody lead us? What this node may do depends on when it last heard a leader, which only the replica knows.
// Pure; says when to ask it.
//
// The replica is asked when something hangs on the answer, not at a rate: before an act begins, when the last answer is
// older than contact_lost; and when, by the last answer, the bound of the policy `stop` would be over now. While alone,
// it is asked once per contact_lost whether that has ended.
// Rejected: having the replica tell at every tick, 40 messages per `tolerate` for a question asked once in minutes.
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <optional>

namespace troupe::resource {

class contact_watch {
public:
  // `lost`: conf::timers::contact_lost. Until told otherwise a leader counts as heard at `now`, when this node began.
  contact_watch(duration lost, instant now)
    : lost_(lost)
    , heard_(now)
    , asked_at_(now - lost) {}

  void lost_after(duration lost) { lost_ = lost; } // an operator has changed `tolerate`
  void stop_after(std::optional<duration> bound) { stop_after_ = bound; } // unset: policy freeze

  struct need {
    bool acts_wait = false; // an act could begin
    bool alone = false;     // this node has begun to stop what it holds
  };
  // When to ask; unset: the answer that is under way comes first, or nothing hangs on it.
  [[nodiscard]] std::optional<instant> ask_at(const need& of, instant now) const {
    if (asking_) return {};
    if (of.alone) return asked_at_ + lost_;
    std::optional<instant> when;
    if (stop_after_) when = heard_ + *stop_after_;
    if (of.acts_wait) {
      auto stale = heard_ + lost_ + duration{1};
      auto again = asked_at_ + lost_ / 4; // it may be heard at any moment, and the act waits for it
      auto then = std::max({stale, again, now});
      when = when ? std::min(*when, then) : then;
    }
    if (when) when = std::max(*when, asked_at_ + lost_ / 4);
    return when;
  }
  void asked(instant now) {
    asking_ = true;
    asked_at_ = now;
  }
  // `seeks_proof`: half of the voters is left, and may go on at any moment. When that search has ended well, at
  // `search_ended`, an election gets `tolerate`. Once in a silence: a link that works one way ends searches for ever.
  void told(instant leader_heard, bool seeks_proof = false, std::optional<instant> search_ended = {}) {
    asking_ = false;
    seeks_proof_ = seeks_proof;
    if (leader_heard > heard_) elects_until_.reset();
    heard_ = std::max(heard_, leader_heard);
    if (search_ended && !elects_until_ && alone()) elects_until_ = *search_ended + 2 * lost_;
  }
  void unanswered() { asking_ = false; } // the replica itself hangs: as good as no leader

  // The state has moved on. `more`: so will it again, as far as the log is known to go.
  void has_read(bool more, instant now) { reads_until_ = more ? now + lost_ : instant{}; }

  [[nodiscard]] bool fresh(instant now) const { return now <= heard_ + lost_; }
  // The bound of the policy `stop` is over, and that is not just because nobody has asked since.
  [[nodiscard]] bool alone() const {
    if (elects_until_ && asked_at_ < *elects_until_) return false;
    return !asking_ && !seeks_proof_ && stop_after_ && asked_at_ >= heard_ + *stop_after_;
  }
  // Who catches up walks through states that are long over, such as the time between two maintenances. Not for ever:
  // the one who told it of the log may be gone.
  [[nodiscard]] bool catches_up(instant now) const { return now < reads_until_; }

private:
  duration lost_;
  std::optional<duration> stop_after_;
  instant heard_, asked_at_;
  instant reads_until_{};
  std::optional<instant> elects_until_;
  bool asking_ = false;
  bool seeks_proof_ = false;
};

} // namespace troupe::resource

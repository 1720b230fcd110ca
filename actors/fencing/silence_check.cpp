#include "actors/fencing/silence_check.hpp"

#include <algorithm>

namespace troupe::fencing {

std::optional<silence> silence_check::look(std::span<const consensus::member_contact> contacts, instant leader_heard,
                                           duration tolerate) {
  auto contact = std::ranges::find(contacts, target_, &consensus::member_contact::node);
  if (contact == contacts.end() || !contact->heard) return silence::already_silent;
  auto heard = *contact->heard;
  if (one_answer_suffices_ && heard > read_at_) return silence::still_answers;
  // A follower computes this time from the leader's heartbeats, so it varies a little while the node is silent.
  if (!heard_ || heard > *heard_ + interval(tolerate) / 2) {
    heard_ = heard;
    silent_looks_ = 0;
    if (heard > read_at_ + tolerate / 2 && ++late_answers_ == answers_needed) return silence::still_answers;
  } else {
    ++silent_looks_;
  }
  // Without a quorum only the looks are counted, not the time: this node may have been paused.
  const auto needed = is_short_ && heard < cut_at_ ? shortest(tolerate) : tolerate / 2;
  if (leader_heard < heard + needed && silent_looks_ < looks_per_tolerate) return std::nullopt;
  return heard + 2 * interval(tolerate) >= cut_at_ ? silence::fell_silent : silence::already_silent;
}

} // namespace troupe::fencing

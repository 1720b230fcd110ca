// What the answers to ARP requests or neighbour solicitations for one address show. Pure.
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <string>

namespace troupe::address {

inline constexpr std::uint32_t misses_until_alone = 3;
inline constexpr std::uint32_t answers_until_conflict = 2; // one may be the last announcement of the previous holder
inline constexpr duration slow_ask_interval = std::chrono::seconds{1};

// Also how long a request waits for its answer.
constexpr duration fast_ask_interval(duration length) {
  return std::min<duration>(length / 8, slow_ask_interval);
}

class arp_watch {
public:
  // `mac` is empty if nobody has answered. Until the peer's MAC address is known, any answer counts as the peer's.
  void note(const std::string& mac, const std::string& peer_mac, instant asked_at) {
    if (mac.empty()) {
      misses_ = std::min(misses_ + 1, misses_until_alone);
      recent_misses_ = std::min(recent_misses_ + 1, misses_until_alone);
      peer_answers_ = answers_ = 0;
      return;
    }
    misses_ = recent_misses_ = 0;
    if (answers_ == 0) answered_since_ = asked_at;
    answers_ = std::min(answers_ + 1, answers_until_conflict);
    last_ = peer_mac.empty() || mac == peer_mac ? answer::peer : answer::stranger;
    peer_answers_ = last_ == answer::peer ? std::min(peer_answers_ + 1, answers_until_conflict) : 0;
    if (last_ == answer::peer) peer_answered_at_ = asked_at;
  }
  void ask_again() { recent_misses_ = 0; } // the earlier misses are too old for a begin

  [[nodiscard]] bool is_alone() const { return recent_misses_ == misses_until_alone; }
  [[nodiscard]] bool is_in_doubt() const { return misses_ > 0 && misses_ < misses_until_alone; }
  [[nodiscard]] bool peer_serves() const { return last_ == answer::peer && misses_ < misses_until_alone; }
  [[nodiscard]] bool stranger_serves() const { return last_ == answer::stranger && misses_ < misses_until_alone; }
  [[nodiscard]] std::uint32_t peer_answers() const { return peer_answers_; } // in a row
  // For how long some machine has answered every request.
  [[nodiscard]] duration answered_for(instant now) const {
    return answers_ == answers_until_conflict ? now - answered_since_ : duration{};
  }
  [[nodiscard]] instant answered_since() const { return answered_since_; }
  [[nodiscard]] instant peer_answered_at() const { return peer_answered_at_; }

private:
  enum class answer : std::uint8_t { none, peer, stranger };
  answer last_ = answer::none;
  std::uint32_t misses_ = 0, recent_misses_ = 0, peer_answers_ = 0, answers_ = 0;
  instant peer_answered_at_{}, answered_since_{};
};

} // namespace troupe::address

// Whether a voter may take part in an even split (tie.hpp). Pure.
//
// After a boot, a voter does not know whether the others have continued without it. Normally its join settles that. But
// a join cannot be committed while the only other voter is stalled. That voter still answers pre-votes, and states the
// slot from which it has decided nothing alone. A rebooted voter that has all earlier slots is *confirmed*: it has
// accepted every later decision itself, and the peer needs a new proof to continue alone.
//
// A confirmed voter has standing only while it excludes its peer for a stall. In any other case it can simply join.
#pragma once

#include "actors/consensus/replica_log.hpp"

#include <optional>

namespace troupe::consensus {

class split_standing {
public:
  // An earlier daemon may have decided any slot of the recovered log alone.
  explicit split_standing(const replica_log& recovered)
    : shared_from_(recovered.last().next()) {}

  void set_joined(bool joined) { joined_ = joined; }
  [[nodiscard]] bool has_joined() const { return joined_; }

  // As the stalled voter.
  void led_alone(const replica_log& log) { shared_from_ = std::max(shared_from_, log.last().next()); }
  [[nodiscard]] slot_number shared_from() const { return shared_from_; }

  // As the rebooted voter. The answer is from the other of two voters, to a pre-vote of this daemon.
  void answered(const pre_vote_answer& m, const replica_log& log, std::uint32_t era) {
    const bool is_restored = m.chosen > log.last(); // this node must have accepted every chosen slot
    if (m.shared_from != slot_number{} && m.shared_from <= log.chosen().next() && !is_restored) confirmed_in_ = era;
  }
  void set_peer_stalled(bool stalled) { peer_stalled_ = stalled; }
  [[nodiscard]] bool is_confirmed(std::uint32_t era) const { return confirmed_in_ == era; }

  [[nodiscard]] bool holds(std::uint32_t era) const { return joined_ || (is_confirmed(era) && peer_stalled_); }

private:
  slot_number shared_from_;
  std::optional<std::uint32_t> confirmed_in_;
  bool joined_ = false;
  bool peer_stalled_ = false;
};

} // namespace troupe::consensus

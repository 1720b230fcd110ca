#include "actors/consensus/leader_path.hpp"

#include <algorithm>
#include <utility>

namespace troupe::consensus {

void leader_path::tick_received(const tick& m, const node_name& self, slot_number chosen, instant now) {
  if (m.number != number_ || now >= tick_at_ + limits_.leader_silence) {
    data_missing_since_.reset();
    unheard_since_.reset();
    relay_until_ = {};
  }
  number_ = m.number;
  tick_at_ = now;
  // Even an idle leader sends empty slots over TCP, so a working connection soon resets this.
  if (m.chosen > chosen && !data_missing_since_) data_missing_since_ = now;

  const auto patience = limits_.leader_silence / 2;
  const auto own = std::ranges::find(m.silent, self, &contact::node);
  if (own == m.silent.end() || own->age < patience)
    unheard_since_.reset();
  else if (!unheard_since_)
    unheard_since_ = now;
  else if (now >= *unheard_since_ + patience)
    relay_until_ = now + limits_.doubt_ends;
}

bool leader_path::needs_relay(instant now) const {
  if (now >= tick_at_ + limits_.leader_silence) return false;
  return now < relay_until_ || (data_missing_since_ && now >= *data_missing_since_ + limits_.resend_most);
}

bool leader_path::take_relay_request(instant now) {
  if (now < next_request_) return false;
  next_request_ = now + limits_.suspect_silence;
  return true;
}

bool leader_path::refusal_lost(ballot number, instant now) {
  if (std::exchange(refused_, number) != number) refused_since_ = now;
  return now >= refused_since_ + limits_.leader_silence;
}

} // namespace troupe::consensus

#include "actors/fencing/fencing_boot.hpp"

#include "actors/fencing/fencing_split.hpp"

#include <fmt/format.h>

namespace troupe::fencing {

void on_read_power(fencing_actor* self, const consensus::read_power& request) {
  carry_out(self, self->state.readings.await(request.peers));
  if (request.peers.empty()) return;
  self->request(self->state.set.ledger, state_patience, cluster::ask_state{})
      .then([self](const cluster::state_is& s) { carry_out(self, self->state.readings.read(s.whole->config().value)); },
            [](const caf::error&) {}); // the replica asks again
}

void on_power_reading(fencing_actor* self, const device_said& answer) {
  if (!self->state.readings.over(answer.device, answer.how)) return;
  const auto& peer = answer.how.what.target;
  remark_on(self, false, fmt::format("Fence device {} reports that {} is off.", answer.device.text, peer.text));
  self->send(self->state.set.replica, consensus::peer_is_off{peer});
}

bool confirm_awaited_peer(fencing_actor* self, const vouched_for& confirmation) {
  if (!self->state.readings.awaits(confirmation.target)) return false;
  remark_on(
      self, false,
      fmt::format("{} confirmed that {} is off: {}", confirmation.user, confirmation.target.text, confirmation.note));
  self->send(self->state.set.replica, consensus::peer_is_off{confirmation.target});
  return true;
}

} // namespace troupe::fencing

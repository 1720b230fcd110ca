#include "actors/console/service/change_queue.hpp"

#include <algorithm>

namespace troupe::console {

namespace change_turns {

void remove_waiter(change_queue_actor* self, const caf::actor_addr& caller) {
  auto& waiters = self->state.waiters;
  const auto found = std::ranges::find(waiters, caller, &change_queue_state::waiter::caller);
  if (found == waiters.end()) return;
  const bool had_turn = found == waiters.begin();
  waiters.erase(found);
  self->demonitor(caller);
  if (had_turn && !waiters.empty()) waiters.front().promise.deliver(turn_begun{});
}

} // namespace change_turns

caf::behavior change_queue(change_queue_actor* self, const watching::directory_ptr& directory) {
  self->publish(directory, "node/console/changes", "queue");
  self->set_down_handler([self](const caf::down_msg& down) { change_turns::remove_waiter(self, down.source); });
  return {[self](await_turn) -> caf::result<turn_begun> {
            const auto caller = caf::actor_cast<caf::actor_addr>(self->current_sender());
            auto& waiters = self->state.waiters;
            change_turns::remove_waiter(self, caller);
            self->monitor(caller);
            waiters.push_back({caller, self->make_response_promise()});
            if (waiters.size() == 1) waiters.front().promise.deliver(turn_begun{});
            return caf::delegated<turn_begun>{};
          },
          [self](end_turn) {
            change_turns::remove_waiter(self, caf::actor_cast<caf::actor_addr>(self->current_sender()));
          }};
}

} // namespace troupe::console

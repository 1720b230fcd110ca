#include "actors/fencing/fencing_suspects.hpp"

#include "actors/detector/messages.hpp"
#include "actors/fencing/fencing_split.hpp"

namespace troupe::fencing {

void read_suspects(fencing_actor* self) {
  auto& state = self->state;
  carry_out(self, state.suspects.look(env::now_of(self), *state.core, state.tolerate));
  state.suspect_alarm.set(self, state.suspects.next_look());
}

void follow_opinion(fencing_actor* self, const detector::opinion& o) {
  auto& state = self->state;
  if (o.is == gossip::standing::suspect || o.is == gossip::standing::faulty) {
    state.suspects.suspect(o.node);
    read_suspects(self);
  } else if (state.suspects.clear(o.node)) {
    state.held_losses.erase(o.node);
    carry_out(self, state.core->answers_again(o.node));
  }
}

std::vector<node_name> silent_hosts(fencing_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  const auto limit = 4 * state.tolerate; // two attempts to connect, each after the longest pause
  const auto earlier = std::exchange(state.detached_since, {});
  std::vector<node_name> silent;
  for (const auto& [node, member] : state.core->members()) {
    if (!std::holds_alternative<cluster::detached>(member.here)) continue;
    auto last_sign = state.detached_since[node] = earlier.contains(node) ? earlier.at(node) : now;
    if (state.hosts.contains(node)) last_sign = std::max(last_sign, state.hosts.at(node));
    if (now > last_sign + limit) silent.push_back(node);
  }
  return silent;
}

void if_still_silent(fencing_actor* self, command::command loss, std::function<void(command::command)> then) {
  const auto node = std::get<command::node_lost>(loss.what).node;
  if (!self->state.suspects.has_leader_besides(node)) {
    self->send(self->state.detector, detector::power_is_off{node, std::get<command::node_lost>(loss.what).session});
    self->state.held_losses.insert_or_assign(node, std::move(loss));
    return;
  }
  self->request(self->state.set.replica, state_patience, consensus::ask_contacts{})
      .then(
          [self, loss = std::move(loss), then = std::move(then)](const consensus::contact_list& contacts) mutable {
            auto& lost = std::get<command::node_lost>(loss.what);
            const auto contact = std::ranges::find(contacts.members, lost.node, &consensus::member_contact::node);
            if (contact == contacts.members.end() || !contact->heard) return;
            const auto silent_for = env::now_of(self) - *contact->heard;
            if (silent_for < silence_check::shortest(self->state.tolerate)) return;
            lost.silence = std::chrono::floor<std::chrono::milliseconds>(silent_for);
            then(std::move(loss));
          },
          [](const caf::error&) {}); // the node is then lost after `tolerate`
}

} // namespace troupe::fencing

#include "actors/cluster/guests.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/restarts.hpp"

#include <algorithm>

namespace troupe::cluster {

bool is_guest(const state& s, const node_name& node) {
  return config::machine_of(s.config().value, node) != nullptr;
}

bool machine_is_off(const state& s, const node_name& node) {
  const auto* machine = config::machine_of(s.config().value, node);
  return machine != nullptr && may_be_active(s, *machine).active == 0;
}

bool machine_proves_death(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m != nullptr && !is_trusted(*m) && machine_is_off(s, node);
}

bool may_boot(const state& s, const node_name& guest) {
  const auto* m = member_of(s, guest);
  return m != nullptr && is_away(*m) && s.find(inventory_key{guest}) == nullptr && !machine_is_to_be_shot(s, guest);
}

bool machine_is_to_be_shot(const state& s, const node_name& guest) {
  const auto* shot = s.find(attempt_key{guest});
  return shot != nullptr && shot->value.ended == attempt::end::open && shot->value.level == by_its_machine;
}

bool is_to_be_emptied(const state& s, const config::node& n) {
  const auto& machine = n.runs_in;
  if (machine.empty()) return false;
  const auto* assigned = s.find(assignment_key{machine});
  auto group = group_of(s, machine);
  bool goes_on = left_alone(s, machine, {}, group) || (assigned == nullptr && may_be_active(s, machine).active > 0);
  for_each_holder_of(s, machine, [&](const holder_key& key, const holder& h) {
    goes_on = goes_on || arrives(h) || left_alone(s, machine, key.node, group);
    if (assigned == nullptr || assigned->value.places.empty()) return;
    const auto* up = std::get_if<running>(&h.now);
    bool well = (up != nullptr && up->healthy) || std::holds_alternative<starting>(h.now);
    bool stops = (h.open && h.open->action == config::action::stop) || restart_due(s, machine, key.node);
    bool stays = assigned->value.places.front().node == key.node && h.definition == standing_of(s, machine)->defined_at;
    goes_on = goes_on || (well && !stops && (stays || can_migrate(s, key)));
  });
  return !goes_on;
}

} // namespace troupe::cluster

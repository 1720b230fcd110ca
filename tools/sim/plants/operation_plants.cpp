// The plants that spoil operations. See kernel_plants.hpp.
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/env/plant.hpp"
#include "messages/causes/kinds.hpp"
#include "tools/sim/plants/kernel_plants.hpp"

#include <algorithm>

namespace troupe::cluster::kernel_plants {

namespace operation_plants {

using command::directive_kind;
using operations::ending, operations::record;

void drain_every_node(transaction& t, const record& r) {
  if (r.reserved.nodes.empty()) return;
  for (const auto& n : t.now().config().value.nodes)
    rules::put_claim(t, {directive_kind::standby, n.name.text}, {}, {.owner = r.owner});
}

void fence_another_node(transaction& t, const record& r) {
  const auto* p = std::get_if<operations::revocation_progress>(&r.step);
  if (p == nullptr || r.id != t.at()) return;
  for (const auto& n : t.now().config().value.nodes)
    if (std::ranges::count(p->fenced, n.name) == 0)
      return rules::put_claim(t, {directive_kind::fence, n.name.text}, {}, {.owner = r.owner});
}

void count_as_patched(record& r) {
  auto* p = std::get_if<operations::rolling_update_progress>(&r.step);
  const auto& kind = r.result->why.kind;
  if (p != nullptr && (kind == cause_kind::node_fenced || kind == cause_kind::unclean_reboot))
    p->done.push_back(p->remaining.at(0));
}

void spoil_result(transaction& t, record& r, const plant_set& planted) {
  const bool succeeded = r.result->how == ending::succeeded;
  const auto* moved = succeeded ? std::get_if<operations::switchover_progress>(&r.step) : nullptr;
  if (planted.contains(plant::pin_after_switchover) && moved != nullptr)
    rules::put_claim(t, {directive_kind::move, moved->route.subject}, {}, {.to = moved->route.to, .owner = r.owner});
  if (planted.contains(plant::keep_claims) && r.admitted)
    rules::apply_effect(t, r, operations::claim{operations::claim_kind::standby, r.origin.text});
  if (planted.contains(plant::crashed_is_patched)) count_as_patched(r);
  if (planted.contains(plant::refuse_afterwards) && succeeded) r.result->how = ending::refused;
  if (planted.contains(plant::ignore_deadlines) && r.result->how == ending::timed_out) {
    r.result.reset();
    r.deadline = r.began;
  }
}

} // namespace operation_plants

void spoil_operations(transaction& t, const plant_set& planted) {
  using namespace operation_plants;
  std::vector<operations::record> changed;
  for (const auto& [key, found] : t.now().all<operation_key>())
    if (found.version == t.at()) changed.push_back(found.value);
  for (auto& r : changed) {
    if (planted.contains(plant::drain_every_node)) drain_every_node(t, r);
    if (planted.contains(plant::ticket_fences_others)) fence_another_node(t, r);
    if (r.result)
      spoil_result(t, r, planted);
    else if (r.admitted && planted.contains(plant::succeed_at_once))
      r.result = operations::final_result{operations::ending::succeeded};
    rules::store_operation(t, std::move(r));
  }
}

} // namespace troupe::cluster::kernel_plants

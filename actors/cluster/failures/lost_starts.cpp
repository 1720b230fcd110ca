#include "actors/cluster/failures/lost_starts.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace lost_start_detail {

struct loss_summary {
  std::uint32_t count = 0;
  std::uint32_t nodes = 0;
  stamp last{};
  bool any_offline = false;
};

// The instances of a clone start side by side, so each has only the losses of its own node.
loss_summary losses_of(const state& s, const command::cell& at, config::action action) {
  loss_summary sum;
  const auto& all = s.all<failure_key>();
  for (auto row = all.lower_bound({at.resource, {}}); row != all.end() && row->first.resource == at.resource; ++row) {
    const auto count = losses_during(row->second.value, action);
    const auto* configured = count > 0 ? standing_of(s, at.resource) : nullptr;
    if (configured == nullptr) continue;
    if (action == config::action::start && configured->may.max > 1 && row->first.node != at.node) continue;
    sum.count += count;
    ++sum.nodes;
    sum.last = std::max(sum.last, row->second.value.last);
    sum.any_offline = sum.any_offline || !acting_session(s, row->first.node);
  }
  return sum;
}

bool has_reached_threshold(const state& s, const command::cell& at) {
  const auto* here = s.find(failure_key{at.resource, at.node});
  const auto threshold = definition_of(s, at.resource, {})->failure_threshold;
  return here != nullptr && threshold > 0 && here->value.count >= threshold;
}

} // namespace lost_start_detail

std::uint32_t losses_during(const failures& f, config::action action) {
  const auto starts = std::min(f.lost_starts, f.failed_starts);
  if (action == config::action::start) return starts;
  return action == config::action::promote ? f.lost_starts - starts : 0;
}

std::uint32_t threshold_count(const state& s, const failure_key& key, config::role role) {
  const auto* found = s.find(key);
  if (found == nullptr) return 0;
  const auto& f = found->value;
  if (f.lost_starts == 0) return f.count;
  bool here = false;
  bool elsewhere = false;
  for_each_holder_of(s, key.resource, [&](const holder_key& at, const holder& h) {
    const auto* m = member_of(s, at.node);
    if (m == nullptr || !is_present(*m) || m->boot != at.boot) return;
    if (role == config::role::promoted && h.role != role) return;
    here = here || at.node == key.node;
    elsewhere = elsewhere || (std::holds_alternative<running>(h.now) && !h.open);
  });
  return elsewhere && !here ? f.count : f.count - f.lost_starts;
}

std::optional<stamp> lost_start_pause(const state& s, const command::cell& at, config::action action) {
  using namespace lost_start_detail;
  const auto losses = losses_of(s, at, action);
  if (losses.count < repeated_losses) return std::nullopt;
  auto doublings = losses.count - repeated_losses;
  // The losses follow the resource, and the next try would risk one more node or exceed the operator's limit.
  if (losses.nodes > 1 && (losses.any_offline || has_reached_threshold(s, at))) doublings += 2;
  return losses.last + backoff_delay(first_lost_start_pause, doublings, longest_lost_start_pause);
}

std::optional<resource_name> suspect_in_progress(const state& s, const command::cell& at, config::action action) {
  using lost_start_detail::losses_of;
  if (losses_of(s, at, action).count < repeated_losses) return std::nullopt;
  std::optional<resource_name> found;
  for_each_holder_on(s, at.node, [&](const holder_key& key, const holder& h) {
    if (!h.open || key.resource == at.resource || key.boot != member_of(s, at.node)->boot) return;
    if (losses_of(s, {key.resource, key.ordinal, key.node}, h.open->action).count >= repeated_losses)
      found = key.resource;
  });
  return found;
}

} // namespace troupe::cluster

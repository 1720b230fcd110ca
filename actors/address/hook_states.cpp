#include "actors/address/hook_states.hpp"

#include <algorithm>
#include <utility>

namespace troupe::address {

namespace hook_state_detail {

const local_address* find(const local_view& here, const resource_name& name) {
  const auto found = here.status.addresses.find(name);
  return found != here.status.addresses.end() ? &found->second : nullptr;
}

bool serves(const local_view& here, const resource_name& name) {
  const auto* found = find(here, name);
  return found != nullptr && found->is_active;
}

verdict verdict_of(const local_view& here, condition_id id) {
  const auto found = std::ranges::lower_bound(here.results, id, {}, &condition_result::id);
  return found != here.results.end() && found->id == id ? found->is : verdict::unknown;
}

} // namespace hook_state_detail

// Of an address that is to stop. Its hooks wait until it has left the interface.
bool hook_state_watch::is_stopped(const hook_subject& subject, const local_view& here, bool has_state) const {
  const auto* own = hook_state_detail::find(here, name_);
  if (here.phase == daemon_phase::exiting) return has_state || own != nullptr;
  if (subject.is_removed) return has_state && !subject.is_held && !hook_state_detail::serves(here, name_);
  return own != nullptr && !own->is_active;
}

// A member that is added to an active group, or started again, does not interrupt the state.
bool hook_state_watch::is_active(const hook_subject& subject, const local_view& here) const {
  return hook_state_detail::serves(here, name_) && std::ranges::all_of(subject.members, [&](const resource_name& m) {
           return hook_state_detail::serves(here, m) || (!served_.empty() && !served_.contains(m));
         });
}

std::optional<hook_state> hook_state_watch::state_of(const hook_subject& subject, const local_view& here,
                                                     bool has_state) const {
  namespace detail = hook_state_detail;
  if (subject.is_removed || !subject.is_wanted || here.phase != daemon_phase::running)
    return is_stopped(subject, here, has_state) ? std::optional(hook_state::stopped) : std::nullopt;
  // The keeper knows the result of a probe before the log does, but only the log tells whether it is an adoption.
  if (!has_state && subject.awaits_probe && !here.status.is_apart) return std::nullopt;
  if (is_active(subject, here)) return hook_state::active;
  // A missing member that was served belongs to a keeper that has restarted.
  const auto is_unknown = [&](const resource_name& m) {
    return detail::find(here, m) == nullptr && (is_first_ || m == name_ || served_.contains(m));
  };
  if (std::ranges::any_of(subject.members, is_unknown)) return std::nullopt;
  if (!has_state && subject.was_found) return std::nullopt; // it is being adopted, or will be stopped here
  const auto any_condition = [&](auto test) {
    return std::ranges::any_of(subject.conditions, [&](condition_id id) { return test(detail::verdict_of(here, id)); });
  };
  if (any_condition(has_failed)) return hook_state::fault;
  // Only the end of `active` cannot wait for a result.
  if (served_.empty() && any_condition([](verdict v) { return v == verdict::unknown; })) return std::nullopt;
  return hook_state::backup;
}

bool hook_state_watch::count_activations(const hook_subject& subject, const local_view& here) {
  const auto before = std::exchange(served_, {});
  bool has_grown = false;
  for (const auto& member : subject.members) {
    if (!hook_state_detail::serves(here, member)) continue;
    const auto count = served_[member] = here.status.addresses.at(member).activations;
    if (const auto old = before.find(member); old != before.end() && count > old->second) has_grown = true;
  }
  return has_grown;
}

void hook_state_watch::update(const hook_subject& subject, const local_view& here, hook_queue& queue, instant now) {
  queue.set_paused(subject.is_left_alone);
  if (here.phase == daemon_phase::exiting) queue.end_retries();
  if (subject.is_left_alone) return;
  // The keeper counts an address as inactive for a moment while it gets its gate. That is no new activation.
  if (subject.awaits_gate && here.phase == daemon_phase::running && !here.status.is_apart) {
    for (auto& [member, count] : served_)
      if (const auto* found = hook_state_detail::find(here, member); found != nullptr && !found->is_active)
        count = found->activations + 1;
    return;
  }
  const bool has_state = !is_first_ || queue.record().has_value();
  const auto state = state_of(subject, here, has_state);
  if (!state) return;
  const bool active = *state == hook_state::active;
  if (!active) served_.clear();
  const bool again = active && count_activations(subject, here);
  const bool is_adopted = active && !has_state && subject.was_found && !here.status.addresses.at(name_).stands_in;
  if (std::exchange(is_first_, false) && (is_established_ || is_adopted)) return queue.assume(*state);
  queue.observe(*state, again, now);
}

} // namespace troupe::address

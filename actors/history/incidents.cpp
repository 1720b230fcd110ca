#include "actors/history/incidents.hpp"

#include "actors/history/history_line.hpp"

namespace troupe::history {

static bool tells_of_failure(const console::event_data& d) {
  using console::event_result;
  return d.result == event_result::failed || d.result == event_result::not_run || d.result == event_result::stuck ||
         d.kind == console::event_kind::launch_fault;
}

bool is_about_fencing(console::event_kind kind) {
  using enum console::event_kind;
  return kind == node_lost || kind == fence_requested || kind == fence_started || kind == fence_failed ||
         kind == fence_call_failed || kind == fenced || kind == address_lease_expired;
}

incident_log::subject incident_log::subject_of(const console::event& e) {
  const auto& d = e.parts.empty() ? e.data : e.parts.front();
  return {d.kind, d.node, d.resource};
}

void incident_log::note(const console::event& e) {
  const bool is_incident =
      is_about_fencing(e.data.kind) || tells_of_failure(e.data) || std::ranges::any_of(e.parts, tells_of_failure);
  if (!is_incident || e.refused != refusal::none || all_.contains(e.index)) return;
  auto& kept = all_[e.index] = e;
  std::erase_if(kept.parts, [](const console::event_data& part) { return !tells_of_failure(part); });
  kept.parts.shrink_to_fit();
  kept.parts_left_out = 0;

  auto& used = space_of(kept);
  used.bytes += used.sizes[e.index] = carried_line_of(kept).size();
  auto& alike = by_subject_[subject_of(kept)];
  alike.insert(e.index);
  if (alike.size() > max_incidents_of_a_subject) forget(*alike.begin());
  while (used.bytes > max_incident_bytes) forget(used.sizes.begin()->first);
}

void incident_log::forget_from(log_index index) {
  while (!all_.empty() && all_.rbegin()->first >= index) forget(all_.rbegin()->first);
}

void incident_log::forget(log_index index) {
  const auto& e = all_.at(index);
  auto& used = space_of(e);
  used.bytes -= used.sizes.at(index);
  used.sizes.erase(index);
  const auto alike = by_subject_.find(subject_of(e));
  alike->second.erase(index);
  if (alike->second.empty()) by_subject_.erase(alike);
  all_.erase(index);
}

} // namespace troupe::history

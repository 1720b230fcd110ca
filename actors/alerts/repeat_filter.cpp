#include "actors/alerts/repeat_filter.hpp"

#include "actors/alerts/fault_ends.hpp"

#include <algorithm>

namespace troupe::alerts {

namespace repeat_detail {

std::vector<std::string> subject_of(const event& e) {
  bool of_resource = e.kind == config::alert_event::resource; // it moves between nodes
  return {of_resource ? "" : e.node, e.fact("rsc"),     e.fact("device"),
          e.fact("attribute_name"),  e.fact("finding"), e.fact("name")};
}

// Leaves out the text and the duration, which differ between repeats of one failure.
std::vector<std::string> variant_of(const event& e) {
  std::vector<std::string> out{std::string(traits_of(e.type).name), e.node};
  for (const char* name : {"task", "rc", "status", "checked_from", "attribute_value"}) out.push_back(e.fact(name));
  return out;
}

} // namespace repeat_detail

repeat_filter::events repeat_filter::take(instant now, duration window, const event_ptr& e) {
  if (window == duration{}) return {e};
  if (e->outage != 0 && traits_of(e->type).folds) return e->ends_fault ? end_outage(e) : events{e};
  auto about = repeat_detail::subject_of(*e);
  if (!subjects_.contains(about) && subjects_.size() == max_folded_subjects) return {e};
  auto& s = subjects_.try_emplace(about, subject{now}).first->second;
  auto variant = repeat_detail::variant_of(*e);
  const bool is_awaited = s.told && ends(*e, *s.told);
  if (auto seen = s.seen.find(variant); seen != s.seen.end() && !is_awaited) {
    drop_ended(s, *e);
    seen->second = {e, seen->second.count + 1};
    return {};
  }
  if (e->ends_fault && ((!is_awaited && !s.told) || e->type == agents::alert::event_type::fenced)) drop_ended(s, *e);
  auto out = release(s);
  out.push_back(e);
  note_sent(s, e);
  if (!traits_of(e->type).folds)
    subjects_.erase(about); // for example, the node was fenced: the next failure to fence it is a new incident
  else if (s.seen.size() < max_folded_variants)
    s.seen.emplace(std::move(variant), repeats{});
  return out;
}

void repeat_filter::hold(instant now, const event_ptr& e) {
  subjects_.try_emplace(repeat_detail::subject_of(*e), subject{now})
      .first->second.seen[repeat_detail::variant_of(*e)] = {e, 1};
}

// The all-clear counts the failures of the outage, and the next failure is a new incident.
repeat_filter::events repeat_filter::end_outage(const event_ptr& end) {
  events out;
  for (const auto& resource : end->resources) {
    const auto found = subjects_.find(
        repeat_detail::subject_of({.kind = config::alert_event::resource, .facts = {{"rsc", resource}}}));
    if (found == subjects_.end()) continue;
    drop_ended(found->second, *end);
    for (auto& e : release(found->second)) out.push_back(std::move(e));
    subjects_.erase(found);
  }
  out.push_back(end);
  return out;
}

void repeat_filter::drop_ended(subject& s, const event& end) {
  for (auto& [variant, held] : s.seen)
    if (held.last && ends(end, *held.last)) held = {};
}

void repeat_filter::note_sent(subject& s, const event_ptr& e) {
  if (s.told && ends(*e, *s.told)) s.told.reset();
  if (!e->ends_fault && traits_of(e->type).severity > config::alert_severity::info) s.told = e;
}

repeat_filter::events repeat_filter::release(subject& s) {
  events out;
  for (auto& [variant, held] : s.seen) {
    if (!held.last) continue;
    auto summary = *held.last;
    summary.repeats = held.count;
    out.push_back(std::make_shared<const event>(std::move(summary)));
    held = {};
  }
  std::ranges::sort(out, {}, [](const event_ptr& e) { return e->position(); });
  for (const auto& e : out) note_sent(s, e);
  return out;
}

repeat_filter::events repeat_filter::close_due(instant now, duration window) {
  events out;
  for (auto& [about, s] : subjects_) {
    if (now < s.opened + window) continue;
    // Only events that are still repeating stay folded in the next window.
    std::erase_if(s.seen, [](const auto& each) { return !each.second.last; });
    for (auto& e : release(s)) out.push_back(std::move(e));
    s.opened = now;
  }
  std::erase_if(subjects_, [&](const auto& each) { return each.second.seen.empty() || window == duration{}; });
  return out;
}

std::optional<instant> repeat_filter::next_deadline(duration window) const {
  std::optional<instant> first;
  for (const auto& [about, s] : subjects_)
    if (!first || s.opened + window < *first) first = s.opened + window;
  return first;
}

std::vector<event_position> repeat_filter::held() const {
  std::vector<event_position> out;
  for (const auto& [about, s] : subjects_)
    for (const auto& [variant, each] : s.seen)
      if (each.last) out.push_back(each.last->position());
  std::ranges::sort(out);
  return out;
}

std::optional<event_position> repeat_filter::first_held() const {
  std::optional<event_position> first;
  for (const auto& [about, s] : subjects_)
    for (const auto& [variant, held] : s.seen)
      if (held.last && (!first || held.last->position() < *first)) first = held.last->position();
  return first;
}

} // namespace troupe::alerts

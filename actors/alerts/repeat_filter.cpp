#include "actors/alerts/repeat_filter.hpp"

#include <algorithm>

namespace troupe::alerts {

namespace repeat_detail {

std::string fact(const event& e, const char* name) {
  auto found = e.facts.find(name);
  return found == e.facts.end() ? std::string() : found->second;
}

std::vector<std::string> subject_of(const event& e) {
  bool of_resource = e.kind == config::alert_event::resource; // it moves between nodes
  return {of_resource ? "" : e.node, fact(e, "rsc"),     fact(e, "device"),
          fact(e, "attribute_name"), fact(e, "finding"), fact(e, "name")};
}

// Leaves out the text and the duration, which differ between repeats of one failure.
std::vector<std::string> variant_of(const event& e) {
  std::vector<std::string> out{std::string(traits_of(e.type).name), e.node};
  for (const char* name : {"task", "rc", "status", "checked_from", "attribute_value"}) out.push_back(fact(e, name));
  return out;
}

} // namespace repeat_detail

repeat_filter::events repeat_filter::take(instant now, duration window, const event_ptr& e) {
  if (window == duration{}) return {e};
  auto about = repeat_detail::subject_of(*e);
  if (!subjects_.contains(about) && subjects_.size() == max_folded_subjects) return {e};
  auto& s = subjects_.try_emplace(about, subject{now}).first->second;
  auto variant = repeat_detail::variant_of(*e);
  if (auto seen = s.seen.find(variant); seen != s.seen.end()) {
    seen->second = {e, seen->second.count + 1};
    return {};
  }
  auto out = release(s);
  out.push_back(e);
  if (!traits_of(e->type).folds)
    subjects_.erase(about); // for example, the node was fenced: the next failure to fence it is a new incident
  else if (s.seen.size() < max_folded_variants)
    s.seen.emplace(std::move(variant), repeats{});
  return out;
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

std::optional<event_position> repeat_filter::first_held() const {
  std::optional<event_position> first;
  for (const auto& [about, s] : subjects_)
    for (const auto& [variant, held] : s.seen)
      if (held.last && (!first || held.last->position() < *first)) first = held.last->position();
  return first;
}

} // namespace troupe::alerts

#include "messages/events/filter.hpp"

namespace troupe::console {

static bool mentions_subject(const event_data& d, const std::string& subject) {
  const auto named = [&](const auto& name) { return name.text == subject; };
  return named(d.node) || named(d.resource) || std::ranges::any_of(d.nodes, named) ||
         std::ranges::any_of(d.devices, named) || (d.kind == event_kind::ticket_changed && d.name == subject);
}

static std::optional<event> about_subjects(const event& e, const std::vector<std::string>& subjects) {
  const auto matches = [&](const event_data& d) {
    return std::ranges::any_of(subjects, [&](const auto& subject) { return mentions_subject(d, subject); });
  };
  if (subjects.empty() || matches(e.data)) return e;
  if (std::ranges::none_of(e.parts, matches)) return std::nullopt;
  auto out = e;
  std::erase_if(out.parts, [&](const event_data& part) { return !matches(part); });
  out.parts_left_out = 0;
  return out;
}

static bool is_routine_event(const event_data& d) {
  using enum event_kind;
  return d.kind == notify_started || d.kind == notify_pre_done || d.kind == notify_actions_done ||
         d.kind == notify_post_done || d.kind == notify_result ||
         (d.kind == probe_result && d.result == event_result::stopped);
}

std::optional<event> filtered(const event& e, const event_filter& filter) {
  if ((filter.since && e.at < *filter.since) || (filter.until && e.at > *filter.until)) return std::nullopt;
  if (filter.before != log_index{} && e.index >= filter.before) return std::nullopt;
  auto out = about_subjects(e, filter.subjects);
  if (!out || !filter.without_routine) return out;
  // A part that was left out may be important.
  const bool emptied =
      std::erase_if(out->parts, is_routine_event) > 0 && out->parts.empty() && out->parts_left_out == 0;
  return emptied || is_routine_event(out->data) ? std::nullopt : out;
}

} // namespace troupe::console

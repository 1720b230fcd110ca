#include "messages/events/filter.hpp"

namespace troupe::console {

static bool mentions_subject(const event_data& d, const std::string& subject) {
  const auto named = [&](const auto& name) { return name.text == subject; };
  return named(d.node) || named(d.resource) || std::ranges::any_of(d.nodes, named) ||
         std::ranges::any_of(d.devices, named) || (d.kind == event_kind::ticket_changed && d.name == subject);
}

std::optional<event> filtered(const event& e, const event_filter& filter) {
  if (filter.since && e.at < *filter.since) return std::nullopt;
  const auto matches = [&](const event_data& d) {
    return std::ranges::any_of(filter.subjects, [&](const auto& subject) { return mentions_subject(d, subject); });
  };
  if (filter.subjects.empty() || matches(e.data)) return e;
  if (std::ranges::none_of(e.parts, matches)) return std::nullopt;
  auto out = e;
  std::erase_if(out.parts, [&](const event_data& part) { return !matches(part); });
  out.parts_left_out = 0;
  return out;
}

} // namespace troupe::console

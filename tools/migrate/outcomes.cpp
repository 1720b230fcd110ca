#include "tools/migrate/outcomes.hpp"

#include "actors/history/history_line.hpp"
#include "tools/migrate/old_history.hpp"

#include <ranges>

namespace troupe::migrate {

recorded_outcomes::recorded_outcomes(const std::vector<byte_buffer>& files) {
  std::optional<console::event> recovery;
  for (const auto& file : files) {
    const std::string_view text(reinterpret_cast<const char*>(file.data()), file.size());
    for (const auto part : std::views::split(text, '\n')) {
      auto event = history::parse_line(std::string_view(part), read_old_history);
      if (!event || history::is_carried(std::string_view(part))) continue;
      if (event->data.kind != console::event_kind::cluster_recovered) {
        lines_.try_emplace(event->index, event->refused, event->why, std::move(event->node));
      } else if (event != recovery) {                                 // its line also heads each later file
        lines_.erase(lines_.lower_bound(event->index), lines_.end()); // the new lineage uses these numbers again
        recovery = std::move(event);
      }
    }
  }
}

std::optional<refusal> recorded_outcomes::of(log_index at, const command::provenance& from) const {
  const auto found = lines_.find(at);
  if (found == lines_.end() || found->second.why != from.why || found->second.node != from.by.node.text)
    return std::nullopt;
  return found->second.refused;
}

bool recorded_outcomes::has_skipped(log_index at) const {
  const auto next = lines_.lower_bound(at);
  return next != lines_.end() && next->first != at;
}

} // namespace troupe::migrate

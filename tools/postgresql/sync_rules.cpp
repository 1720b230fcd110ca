#include "tools/postgresql/sync_rules.hpp"

#include "messages/types/digest.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::postgresql {

static node_set common(const node_set& a, const node_set& b) {
  node_set out;
  std::ranges::set_intersection(a, b, std::inserter(out, out.end()));
  return out;
}

sync_step next_step(const sync_view& view) {
  if (!view.recorded) return {view.named};
  const auto& recorded = *view.recorded;
  auto wanted = view.current;
  wanted.merge(common(view.recent, recorded.empty() && wanted.empty() ? view.named : recorded));
  if (recorded.empty()) return wanted.empty() ? sync_step{} : sync_step{wanted, wanted, true};
  const sync_step go_alone{view.named, node_set{}};
  if (view.is_void || view.named.empty() || !std::ranges::includes(recorded, view.named)) return go_alone;
  const auto staying = common(wanted, recorded);
  if (staying.empty()) return wanted.empty() && view.needs_replica ? sync_step{view.named} : go_alone;
  if (wanted == recorded) return {staying};
  return {staying, wanted, staying != recorded};
}

// The server cuts the name to 63 bytes, and compares it without regard to case.
std::string application_name(const std::string& promotion, const std::string& node) {
  constexpr std::size_t longest_node = 40;
  const bool fits = node.size() <= longest_node && node == lower_case(node);
  return promotion + "." + (fits ? node : to_hex(digest_of({view_of(node)})).substr(0, longest_node));
}

std::string standby_names(const std::string& promotion, const node_set& named, bool waits) {
  if (named.empty()) return waits ? "ANY 1 (troupe_nobody)" : "";
  std::vector<std::string> quoted;
  for (const auto& node : named) quoted.push_back('"' + application_name(promotion, node) + '"');
  return "ANY 1 (" + join_names(quoted) + ")";
}

} // namespace troupe::postgresql

#include "actors/console/inquiry/storage_view.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/storage_access.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::console {

std::optional<finding> storage_finding(const cluster::state& s, const node_name& node) {
  using cluster::access;
  auto a = cluster::access_of(s, node);
  if (a.is == access::needless || a.is == access::in) return std::nullopt;
  const auto& m = *cluster::member_of(s, node);
  if (a.is == access::out && !std::holds_alternative<cluster::down>(m.here))
    return finding{
        fmt::format("{} is shut out of the storage: nothing that accepts the proof 'storage' runs there", node.text),
        fmt::format("reboot {}; then it is let in again", node.text), severity::pending};
  if (!cluster::acting_session(s, node)) return std::nullopt;
  if (a.is == access::failed)
    return finding{cut(fmt::format("{} cannot be let in to the storage ({})", node.text, a.note), max_shown),
                   "mend that; it tries again by itself", severity::pending};
  return finding{fmt::format("{} has yet to be let in to the storage", node.text), {}, severity::pending};
}

std::string beyond_storage_text(const cluster::state& s, const node_name& node) {
  constexpr std::size_t most = 3;
  bool here = cluster::acting_session(s, node).has_value();
  std::set<resource_name> held;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!here || cluster::needs_death(h)) held.insert(key.resource);
  });
  if (const auto* unseen = s.find(cluster::inventory_key{node}); unseen != nullptr && !here)
    held.insert(unseen->value.pending.begin(), unseen->value.pending.end());
  std::string names;
  std::size_t named = 0;
  for (const auto& r : held)
    if (named++ < most) names += (names.empty() ? "" : ", ") + r.text;
  if (named > most) names += fmt::format(" and {} more", named - most);
  return fmt::format("{0} may still run {1}; {2}, and no device switches its power. If you know that it is off: "
                     "`troupe fence {0} --confirmed-off --reason TEXT`",
                     node.text, names,
                     cluster::freed_by_storage(s, node).empty() ? "the proof 'storage' does not free that"
                                                                : "it was never let in, so it cannot be shut out");
}

} // namespace troupe::console

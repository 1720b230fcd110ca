#include "actors/cluster/stop_order/earlier_orders.hpp"

#include <algorithm>
#include <functional>

namespace troupe::cluster {

namespace earlier_order_detail {

template <class Item, class Matches = std::equal_to<>>
bool is_subsequence(const std::vector<Item>& part, const std::vector<Item>& whole, Matches matches = {}) {
  auto missing = part.begin();
  for (const auto& item : whole)
    if (missing != part.end() && matches(*missing, item)) ++missing;
  return missing == part.end();
}

// Recognizes the common changes, which only add or do not concern orders, in linear time.
bool keeps_orders(const config::cluster& older, const config::cluster& newer) {
  const auto keeps_members = [](const config::group& was, const config::group& now) {
    return was.name == now.name && was.numbered == now.numbered && is_subsequence(was.members, now.members);
  };
  return is_subsequence(older.orders, newer.orders) && is_subsequence(older.groups, newer.groups, keeps_members);
}

} // namespace earlier_order_detail

std::vector<earlier_configuration> with_ended_orders(const table<kept_version_key>& kept,
                                                     const config::cluster& active) {
  std::vector<earlier_configuration> out;
  const auto* newer = &active;
  auto until = not_ended;
  for (auto at = kept.rbegin(); at != kept.rend(); ++at) {
    if (const auto& older = at->second.value.what) {
      if (!earlier_order_detail::keeps_orders(*older, *newer)) out.push_back({older, until});
      newer = older.get();
    }
    until = at->first.version;
  }
  return out;
}

log_index orders_apply_from(const holder& h, log_index version, const standing* configured) {
  const bool is_retired = configured == nullptr || configured->defined_at != h.definition;
  const bool was_redefined = version == h.definition; // the configuration changed the record, and restarted nothing
  return is_retired || was_redefined ? log_index{} : version;
}

} // namespace troupe::cluster

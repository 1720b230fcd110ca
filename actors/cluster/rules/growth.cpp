#include "actors/cluster/rules/growth.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "messages/public_limits.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace growth_detail {

constexpr std::size_t max_score_text = 16; // "-INFINITY" and every number within the range of a score fit

bool is_score_or_removal(const state& s, const command::attribute_item& item) {
  return !item.value || (item.value->size() <= max_score_text && promoted_by(s, item.name) != nullptr);
}

// By how many bytes the command may exceed the limits. Unset: it is never refused.
std::optional<std::size_t> allowance(const transaction& t, const command::command& c) {
  const auto& s = t.now();
  if (std::holds_alternative<command::secret_copies>(c.what) ||
      std::holds_alternative<command::attribute_delayed>(c.what))
    return public_limits::reserve_bytes;
  if (const auto* set = std::get_if<command::attributes>(&c.what)) {
    if (std::ranges::all_of(set->items, [&](const auto& item) { return is_score_or_removal(s, item); })) return {};
    return c.from.by.user ? 0 : public_limits::reserve_bytes;
  }
  // An operation can change the configuration as a side effect of a report, which must not be refused.
  const bool reconfigures = c.from.by.user && s.version_of(configuration_key{}) == t.at();
  if (reconfigures || std::holds_alternative<command::config_set>(c.what)) return 0;
  return {};
}

} // namespace growth_detail

refusal check_growth(transaction& t, const command::command& c, const state_bytes& before) {
  const auto extra = growth_detail::allowance(t, c);
  if (!extra) return refusal::none;
  const auto after = t.measure();
  if (after.attributes > before.attributes && after.attributes > public_limits::attribute_bytes + *extra)
    return refusal::attributes_full;
  if (after.total > before.total && after.total > public_limits::state_bytes + *extra) return refusal::state_full;
  return refusal::none;
}

} // namespace troupe::cluster::rules

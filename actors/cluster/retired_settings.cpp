#include "actors/cluster/retired_settings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/model.hpp"

namespace troupe::cluster {

namespace retirement {

// Unset: the resource is not configured.
std::optional<retired_settings> settings_in(const configuration& c, const config::model& names,
                                            const resource_name& resource, log_index version) {
  const auto configured = c.resources.find(resource);
  if (configured == c.resources.end()) return std::nullopt;
  const auto* clone = names.named(resource.text).clone;
  if (clone == nullptr) return retired_settings{version, not_cloned, false};
  return retired_settings{version, configured->second.may, clone->notify};
}

// `now`, with what it lacks of `had`. Unset: it lacks nothing.
std::optional<retired_settings> with_losses(const retired_settings& had, retired_settings now) {
  now.version = had.version;
  auto kept = now;
  if (now.may == not_cloned) kept.may = had.may;
  if (now.may.promoted_max == 0 && had.may.promoted_max > 0) {
    kept.may.promoted_max = had.may.promoted_max;
    kept.may.promoted_node_max = had.may.promoted_node_max;
  }
  kept.notify = now.notify || had.notify;
  return kept == now ? std::nullopt : std::optional(kept);
}

} // namespace retirement

bool is_replaced(const state& s, const resource_name& resource, const holder& h) {
  const auto* configured = standing_of(s, resource);
  if (configured == nullptr) return true;
  if (configured->defined_at == h.definition || awaits_reload(*configured, h)) return false;
  return !config::is_same_service(*definition_of(s, resource, h.definition),
                                  *definition_of(s, resource, configured->defined_at));
}

bool keeps_notifications(const holder& h) {
  return h.retired && h.retired->notify;
}

bool keeps_notifications(const state& s, const resource_name& resource) {
  bool any = false;
  for_each_holder_of(s, resource, [&](const holder_key&, const holder& h) { any = any || keeps_notifications(h); });
  return any;
}

void rules::retire_settings(transaction& t, const configuration& before, log_index replaced_version) {
  const auto& s = t.now();
  if (!s.has(feature::retired_settings) || s.all<holder_key>().empty()) return;
  const config::model old_names(before.value);
  std::map<holder_key, std::optional<retired_settings>> changed;
  for (const auto& [key, row] : s.all<holder_key>()) {
    const auto& h = row.value;
    auto kept = h.retired ? h.retired : retirement::settings_in(before, old_names, key.resource, replaced_version);
    const auto now = retirement::settings_in(s.config(), s.model(), key.resource, {});
    if (kept && now && !is_replaced(s, key.resource, h)) kept = retirement::with_losses(*kept, *now);
    if (kept != h.retired) changed.emplace(key, kept);
  }
  for (const auto& each : changed) t.update(each.first, [&](holder& h) { h.retired = each.second; });
}

void rules::end_kept_notifications(transaction& t, const resource_name& resource) {
  if (notifies(t.now(), resource)) return;
  t.erase(untold_key{resource});
  t.erase(succession_key{resource});
}

} // namespace troupe::cluster

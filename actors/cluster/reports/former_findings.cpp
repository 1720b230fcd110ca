#include "actors/cluster/reports/former_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/folded_findings.hpp"
#include "actors/cluster/reports/kept_news.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace former_findings_detail {

using command::finding_source;

// A node checks itself within 20 seconds. The check of a dead fence device takes its whole timeout.
std::chrono::seconds time_to_publish(finding_source source) {
  return std::chrono::seconds{source == finding_source::devices ? 300 : 30};
}

void remove_same(std::vector<command::published_finding>& items, const command::published_finding& f) {
  std::erase_if(items, [&](const auto& old) { return old.identity() == f.identity(); });
}

void forget_raised(transaction& t, const command::findings_changed& c) {
  const former_findings_key key{c.node, c.source};
  if (t.now().find(key) == nullptr) return;
  t.update(key, [&](former_findings& former) {
    for (const auto& f : c.raised)
      if (f.level != command::finding_level::notice) remove_same(former.items, f);
  });
  if (t.now().find(key)->value.items.empty()) t.erase(key);
}

// One record for each tick, because a log entry has room for one command in the news.
void announce_first_due(transaction& t, const command::command& c) {
  const auto& s = t.now();
  for (const auto& [key, stored] : s.all<former_findings_key>()) {
    if (stored.value.due == stamp{} || s.now() < stored.value.due) continue;
    command::findings_changed ended{key.node, {}, key.source, {}, stored.value.items};
    fold_findings(t, ended);
    if (!ended.cleared.empty()) keep_findings_news(t, c, std::move(ended));
    return t.erase(former_findings_key(key));
  }
}

} // namespace former_findings_detail

void remember_findings(transaction& t, const findings_key& key) {
  const auto& s = t.now();
  const auto* published = s.find(key);
  if (published == nullptr || !alerts_want(s, alert_kind_of(key.source))) return;
  const auto* before = s.find(former_findings_key{key.node, key.source});
  auto items = before != nullptr ? before->value.items : std::vector<command::published_finding>{};
  for (const auto& f : published->value.items) {
    former_findings_detail::remove_same(items, f);
    if (f.level != command::finding_level::notice && items.size() < command::max_published_findings) items.push_back(f);
  }
  if (!items.empty()) t.put(former_findings_key{key.node, key.source}, {std::move(items)});
}

void follow_former_findings(transaction& t, const command::command& c) {
  const auto& s = t.now();
  if (s.all<former_findings_key>().empty()) return;
  if (const auto* changed = std::get_if<command::findings_changed>(&c.what))
    former_findings_detail::forget_raised(t, *changed);
  std::map<former_findings_key, stamp> changed_timers; // a timer runs only while its node is online
  for (const auto& [key, stored] : s.all<former_findings_key>()) {
    const bool online = acting_session(s, key.node).has_value();
    if (online == (stored.value.due == stamp{}))
      changed_timers[key] = online ? s.now() + former_findings_detail::time_to_publish(key.source) : stamp{};
  }
  for (const auto& timer : changed_timers) t.update(timer.first, [&](former_findings& f) { f.due = timer.second; });
  if (std::holds_alternative<command::tick>(c.what)) former_findings_detail::announce_first_due(t, c);
}

std::optional<stamp> next_former_findings(const state& s) {
  std::optional<stamp> first;
  for (const auto& [key, stored] : s.all<former_findings_key>())
    if (stored.value.due != stamp{}) first = std::min(first.value_or(stamp::max()), stored.value.due);
  return first;
}

} // namespace troupe::cluster

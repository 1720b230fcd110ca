#include "actors/cluster/reports/folded_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/reports/kept_news.hpp"

#include <array>

namespace troupe::cluster {

namespace folding {

using command::findings_changed;
using command::published_finding;

// The list belongs to level 13. The first `general_kinds` need not name a node of the incident.
constexpr std::size_t general_kinds = 2;
constexpr auto kinds = std::to_array<std::string_view>({"failover-not-assured",
                                                        "no-failover-node",
                                                        "quorum-at-risk",
                                                        "node-unclean",
                                                        "node-lost",
                                                        "witness-lost",
                                                        "node-fenced",
                                                        "node-assumed-down",
                                                        "node-unreachable",
                                                        "fencing-failed",
                                                        "fence-call-failed",
                                                        "resources-blocked",
                                                        "resources-unknown",
                                                        "action-unknown",
                                                        "address-lease-expired",
                                                        "link-down",
                                                        "peer-unreachable",
                                                        "network-down",
                                                        "tcp-blocked",
                                                        "fence-device-unusable",
                                                        "fence-device-failing",
                                                        "fence-target-failing"});

bool belongs_to(const state& s, const incident& open, const published_finding& f) {
  const auto kind = static_cast<std::size_t>(std::ranges::find(kinds, f.kind) - kinds.begin());
  if (kind == kinds.size() || kind < general_kinds) return kind < general_kinds;
  const auto is_in = [&](const node_name& node) { return std::ranges::binary_search(open.nodes, node); };
  const auto& devices = s.config().value.devices;
  const auto device = std::ranges::find(devices, f.device, &config::fence_device::name);
  // A device that also serves other nodes is a fault of its own.
  if (device != devices.end() && f.kind.starts_with("fence-device")) return std::ranges::all_of(device->targets, is_in);
  return is_in(f.node) || is_in(node_name{f.name}) || std::ranges::any_of(f.nodes, is_in);
}

bool remove_same(std::vector<published_finding>& items, const published_finding& f) {
  return std::erase_if(items, [&](const auto& old) { return old.identity() == f.identity(); }) > 0;
}

const published_finding* published(const state& s, const findings_changed& by, const published_finding& f) {
  const auto* record = s.find(findings_key_of(by.node, by.source));
  if (record == nullptr) return nullptr;
  const auto& items = record->value.items;
  const auto found = std::ranges::find(items, f.identity(), &published_finding::identity);
  return found != items.end() && found->level != command::finding_level::notice ? &*found : nullptr;
}

std::set<node_name> struck_nodes(const state& s, const command::body& what) {
  if (const auto* c = std::get_if<command::node_lost>(&what)) return {c->node};
  if (const auto* c = std::get_if<command::fence_proof>(&what)) return {c->target};
  std::set<node_name> out;
  const auto* gap = std::get_if<command::quorum_regained>(&what);
  if (gap != nullptr && gap->missing > outage_rules::time_to_stop(s))
    for (const auto& v : s.constitution().voters) out.insert(v.node);
  return out;
}

bool is_awaited(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  const auto* absent = s.find(absence_key{node});
  return m != nullptr && m->configured &&
         (is_lost_or_dead(*m) || std::holds_alternative<under_suspicion>(m->here) || absent != nullptr);
}

// One author for each tick, because a log entry has room for one command in the news.
void release_first(transaction& t, const command::command& c, incident& open) {
  auto next = std::move(open.folded.front());
  open.folded.erase(open.folded.begin());
  for (const auto& f : std::exchange(next.raised, {}))
    if (const auto* current = published(t.now(), next, f)) next.raised.push_back(*current);
  if (!next.raised.empty()) keep_findings_news(t, c, std::move(next));
}

} // namespace folding

std::span<const std::string_view> folded_finding_kinds() {
  return folding::kinds;
}

void fold_findings(transaction& t, command::findings_changed& news) {
  using namespace folding;
  const auto& s = t.now();
  if (s.find(incident_key{}) == nullptr) return;
  t.update(incident_key{}, [&](incident& open) {
    const auto key = findings_key_of(news.node, news.source);
    auto own = std::ranges::find(open.folded, key, [](const auto& f) { return findings_key_of(f.node, f.source); });
    if (own == open.folded.end() && open.folded.size() == command::max_published_findings) return;
    if (own == open.folded.end()) own = open.folded.insert(own, {news.node, {}, news.source});
    std::erase_if(news.cleared, [&](const published_finding& f) { return remove_same(own->raised, f); });
    std::erase_if(news.raised, [&](const published_finding& f) {
      const bool was_sent = !remove_same(own->raised, f) && published(s, news, f) != nullptr;
      const bool folds = !was_sent && belongs_to(s, open, f) && own->raised.size() < command::max_published_findings;
      if (folds) own->raised.push_back(f);
      return folds;
    });
    if (own->raised.empty()) open.folded.erase(own);
  });
}

void follow_incident(transaction& t, const command::command& c) {
  using namespace folding;
  const auto& s = t.now();
  const auto* stored = s.find(incident_key{});
  auto struck = s.has(feature::folded_findings) ? struck_nodes(s, c.what) : std::set<node_name>{};
  if (stored == nullptr && struck.empty()) return;
  // An alert that gets no events about nodes has nothing to fold the findings into.
  const auto gets_nodes = [](const config::alert& a) { return a.events.contains(config::alert_event::node); };
  if (stored == nullptr && std::ranges::none_of(s.config().value.alerts, gets_nodes)) return;
  auto open = stored != nullptr ? stored->value : incident{};
  if (!struck.empty()) {
    struck.insert_range(open.nodes);
    std::erase_if(struck, [&](const node_name& node) { return !is_configured_node(s, node); });
    open = {{struck.begin(), struck.end()}, std::move(open.folded), s.now() + longest_incident};
  }
  const auto awaited = [&](const node_name& node) { return is_awaited(s, node); };
  if (!open.is_over && std::ranges::none_of(open.nodes, awaited)) {
    open.is_over = true;
    open.due = s.now() + incident_aftermath;
  }
  if (open.due <= s.now() && std::holds_alternative<command::tick>(c.what) && s.find(news_key{t.at()}) == nullptr) {
    const bool is_down = std::ranges::any_of(s.all<outage_key>(), [](const auto& row) {
      return !row.second.value.is_over() && outages::is_of_node(row.second.value.why.kind);
    });
    if (is_down && !open.is_over)
      open.due = s.now() + incident_aftermath;
    else if (open.folded.empty())
      return t.erase(incident_key{});
    else
      release_first(t, c, open);
  }
  t.put(incident_key{}, std::move(open));
}

} // namespace troupe::cluster

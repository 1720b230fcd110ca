#include "actors/attributes/finding_publisher.hpp"

#include "actors/cluster/followed_rows.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "messages/findings/catalog.hpp"
#include "messages/findings/published.hpp"

#include <algorithm>

namespace troupe::attributes {

void finding_publisher::take(const cluster::state& whole) {
  online_.clear();
  attributes_.clear();
  records_.clear();
  cluster::for_each_followed_row(whole, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = whole.index();
}

void finding_publisher::take(const cluster::delta& news) {
  cluster::for_each_followed_row(news, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = news.at;
}

void finding_publisher::row(const cluster::row_change<cluster::attribute_key>& c) {
  if (c.key.node != self_ || c.key.lasts != command::lifetime::reboot ||
      !c.key.name.starts_with(cluster::trouble_attribute))
    return;
  changed_ = true;
  if (c.now)
    attributes_.insert(c.key.name);
  else
    attributes_.erase(c.key.name);
}

void finding_publisher::row(const cluster::row_change<cluster::findings_key>& c) {
  if (c.key != cluster::findings_key_of(self_, c.key.source)) return;
  changed_ = true;
  records_[c.key.source] = c.now ? c.now->value.items : std::vector<command::published_finding>{};
}

void finding_publisher::row(const cluster::row_change<cluster::member_key>& c) {
  const bool online = c.now && std::holds_alternative<cluster::joined>(c.now->value.here);
  const auto before = online_.find(c.key.node);
  if (online && before != online_.end() && before->second == c.now->value.session) return;
  changed_ = true;
  paused_ = false;
  if (online)
    online_[c.key.node] = c.now->value.session;
  else
    online_.erase(c.key.node);
  std::erase_if(failed_checks_, [&](const auto& each) { return c.key.node == self_ || c.key.node == each.first; });
}

void finding_publisher::row(const cluster::row_change<cluster::charter_key>& c) {
  if (!c.now) return;
  changed_ = true;
  voters_.clear();
  for (const auto& v : c.now->value.voters) voters_.insert(v.node);
}

void finding_publisher::set(command::finding_source source, std::vector<console::finding> findings) {
  if (source == command::finding_source::links) {
    auto before = std::exchange(failed_checks_, {});
    for (const auto& f : findings)
      if (const node_name peer{f.name}; online_.contains(peer) && voters_.contains(peer))
        failed_checks_[peer] = std::min(before[peer] + 1, checks_to_report_peer);
  }
  observed_[source] = std::move(findings);
  changed_ = true;
  paused_ = false;
}

std::vector<console::finding> finding_publisher::relevant(command::finding_source source) const {
  auto findings = observed_.at(source);
  if (source == command::finding_source::links) {
    const auto is_cut = [&](const node_name& peer) {
      const auto checks = failed_checks_.find(peer);
      return checks != failed_checks_.end() && checks->second >= checks_to_report_peer;
    };
    std::erase_if(findings, [&](const console::finding& f) { return !is_cut(node_name{f.name}); });
    // Otherwise all non-voters of a site would report the witness of another.
    const auto is_reached = [&](const node_name& voter) { return online_.contains(voter) && !is_cut(voter); };
    if (!voters_.contains(self_) && std::ranges::count_if(voters_, is_reached) > 1) findings.clear();
  }
  if (findings.size() > command::max_published_findings) findings.resize(command::max_published_findings);
  return findings;
}

command::attributes finding_publisher::attribute_removals(command::finding_source source) const {
  command::attributes out;
  for (const auto& name : attributes_) {
    const auto kind = cluster::finding_from_attribute({self_, command::lifetime::reboot, name}, {}).kind;
    if (cluster::source_of(kind) == source) out.items.push_back({self_, command::lifetime::reboot, name, std::nullopt});
  }
  if (out.items.size() > command::max_attribute_items) out.items.resize(command::max_attribute_items);
  return out;
}

command::findings_changed finding_publisher::record_changes(command::finding_source source) const {
  command::findings_changed out{self_, online_.at(self_), source};
  const auto record = records_.find(source);
  const auto stored = record != records_.end() ? record->second : std::vector<command::published_finding>{};
  std::vector<command::published_finding> wanted;
  auto is_wanted = [&](const command::published_finding& f) {
    return std::ranges::any_of(wanted, [&](const auto& other) { return other.identity() == f.identity(); });
  };
  for (const auto& f : relevant(source))
    if (auto published = console::to_published(f); !is_wanted(published)) wanted.push_back(std::move(published));
  for (const auto& f : wanted)
    if (std::ranges::count(stored, f) == 0) out.raised.push_back(f);
  for (const auto& f : stored)
    if (!is_wanted(f)) out.cleared.push_back(f);
  return out;
}

// Records go first, so that no finding disappears while its attribute is removed.
std::optional<command::body> finding_publisher::next() {
  if (!changed_ || waiting_ || paused_ || !online_.contains(self_) || index_ < lands_at_) return std::nullopt;
  waiting_ = true;
  for (const auto& each : observed_) {
    if (auto c = record_changes(each.first); !c.raised.empty() || !c.cleared.empty())
      return command::body{std::move(c)};
    if (auto c = attribute_removals(each.first); !c.items.empty()) return command::body{std::move(c)};
  }
  waiting_ = changed_ = false;
  return std::nullopt;
}

void finding_publisher::answered(std::optional<outcome> result) {
  waiting_ = false;
  paused_ = !result || result->refused != refusal::none;
  if (result) lands_at_ = result->index;
}

} // namespace troupe::attributes

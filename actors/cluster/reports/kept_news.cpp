#include "actors/cluster/reports/kept_news.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/folded_findings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/rules/results.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/embedded/codec.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace news_detail {

using config::alert_event;

constexpr std::size_t small_news = max_kept_news_bytes / max_kept_news / 2; // so many of these are never too many bytes

// Both sides of a fork report it. Only the first report is sent as an alert.
bool is_new_fork(const state& s, const command::body& what) {
  const auto* report = std::get_if<command::fork_report>(&what);
  if (report == nullptr || !report->journal) return false;
  const auto* before = s.find(fork_key{report->node});
  return before == nullptr || before->value.journal != *report->journal;
}

std::optional<alert_event> kind_of(const state& s, const command::body& what) {
  if (std::holds_alternative<command::node_joined>(what) || std::holds_alternative<command::node_left>(what) ||
      std::holds_alternative<command::node_lost>(what) || is_new_fork(s, what))
    return alert_event::node;
  if (std::holds_alternative<command::fence_failed>(what) || std::holds_alternative<command::fence_proof>(what))
    return alert_event::fencing;
  if (const auto* found = std::get_if<command::findings_changed>(&what)) return alert_kind_of(found->source);
  if (std::holds_alternative<command::report>(what)) return alert_event::resource;
  if (std::holds_alternative<command::attributes>(what) || std::holds_alternative<command::ticket_set>(what))
    return alert_event::attribute;
  return std::nullopt;
}

bool is_own(const command::attribute_item& i) {
  const auto* reserved = find_reserved_attribute(i.name);
  return reserved != nullptr && !reserved->causes_alerts;
}

// The alert for a start or a promotion with a health check waits for that check.
bool is_check_news(const command::report_item& item) {
  const auto* c = std::get_if<command::checked>(&item);
  return c != nullptr && (c->result == command::check_result::failed ||
                          (c->result == command::check_result::passed && action_of(c->after)));
}

// Leaves of a report the ends of acts that were tried, and what monitors say.
std::vector<config::action> sift(const state& s, command::report& r) {
  std::vector<config::action> actions;
  std::vector<command::report_item> kept;
  for (auto& item : r.items) {
    const auto* done = std::get_if<command::act_done>(&item);
    if (done != nullptr &&
        is_failed_retry(s, {done->resource, done->ordinal, r.node, member_of(s, r.node)->boot}, *done))
      continue;
    bool has_run = done != nullptr && (done->end != command::act_end::not_run || done->exit_code != 0);
    if (has_run) { // it is open, or the report was refused
      const auto& h = s.find(holder_key{done->resource, done->ordinal, r.node, member_of(s, r.node)->boot})->value;
      if (done->end == command::act_end::ok && rules::needs_check_after_action(s, done->resource, h)) continue;
      actions.push_back(h.open->action);
    }
    if (has_run || std::holds_alternative<command::monitored>(item) || is_check_news(item))
      kept.push_back(std::move(item));
  }
  r.host.reset();
  r.items = std::move(kept);
  return actions;
}

bool has_unrecovered_failure(const state& s, const resource_name& resource, const node_name& node) {
  const auto* configured = standing_of(s, resource);
  const auto& all = s.all<failure_key>();
  for (auto at = all.lower_bound({resource, {}}); at != all.end() && at->first.resource == resource; ++at)
    if (at->second.value.unrecovered && (at->first.node == node || (configured != nullptr && configured->may.max == 1)))
      return true;
  return false;
}

bool is_in_announced_outage(const state& s, const resource_name& resource) {
  const auto* known = s.find(availability_key{resource});
  const auto* outage = known != nullptr ? s.find(outage_key{known->value.outage}) : nullptr;
  return outage != nullptr && outage->value.alert != outages::alert_state::none;
}

// The faults that a success in this report would end.
std::vector<outages::recovery> recoveries_of(const state& s, const command::report& r) {
  std::vector<outages::recovery> out;
  for (const auto& item : r.items) {
    const auto [resource, ordinal] = std::visit([](const auto& i) { return std::pair(i.resource, i.ordinal); }, item);
    const auto* held = s.find(holder_key{resource, ordinal, r.node, member_of(s, r.node)->boot});
    const bool unstopped = held != nullptr && std::holds_alternative<stop_failed>(held->value.now);
    if (unstopped || has_unrecovered_failure(s, resource, r.node))
      out.push_back({resource, unstopped, !unstopped && is_in_announced_outage(s, resource)});
  }
  return out;
}

// Before the effect of the command.
outages::news ended_faults(const state& s, const command::body& what) {
  outages::news out;
  if (const auto* r = std::get_if<command::report>(&what)) out.recoveries = recoveries_of(s, *r);
  if (const auto* joined = std::get_if<command::node_joined>(&what)) {
    const auto& m = *member_of(s, joined->node);
    const auto* attempt = s.find(attempt_key{joined->node});
    out.node_returned = is_lost_or_dead(m) || std::holds_alternative<under_suspicion>(m.here) ||
                        (attempt != nullptr && attempt->value.id.value > m.session.value);
  }
  return out;
}

std::size_t size_of(const kept_news& kept) {
  return kept.what.size() + kept.effects.size();
}

command::command dated(const state& s, const command::command& c, command::body what) {
  command::command out;
  out.from.level = c.from.level; // and not that of this program
  out.from.at = date_of(s, c.from.at);
  out.what = std::move(what);
  return out;
}

void drop_beyond_limits(transaction& t, bool count_bytes) {
  const auto& all = t.now().all<news_key>();
  std::size_t bytes = 0;
  if (count_bytes)
    for (const auto& [key, found] : all) bytes += size_of(found.value);
  while (all.size() > 1 && (all.size() > max_kept_news || bytes > max_kept_news_bytes / 2)) {
    auto oldest = all.begin()->first;
    bytes -= std::min(bytes, size_of(all.begin()->second.value));
    t.erase(oldest);
    t.update(all.begin()->first, [](kept_news& n) { n.after_gap = true; });
  }
}

void put(transaction& t, kept_news kept) {
  const bool large = size_of(kept) > small_news;
  t.put(news_key{t.at()}, std::move(kept));
  drop_beyond_limits(t, large);
}

} // namespace news_detail

bool alerts_want(const state& s, config::alert_event kind) {
  return std::ranges::any_of(s.config().value.alerts, [&](const config::alert& a) { return a.events.contains(kind); });
}

config::alert_event alert_kind_of(command::finding_source source) {
  return source == command::finding_source::devices ? config::alert_event::fencing : config::alert_event::node;
}

outages::news effects_of(const kept_news& kept) {
  if (kept.effects.empty()) return {};
  auto read = embedded::decode<outages::news>(kept.effects);
  TROUPE_ASSERT(read, "the kernel keeps only what it can read");
  return std::move(*read);
}

void keep_notices(transaction& t, const command::command& c, std::vector<outages::notice> notices) {
  if (notices.empty()) return;
  const auto& s = t.now();
  const auto* own = s.find(news_key{t.at()});
  auto kept = own != nullptr
                  ? own->value
                  : kept_news{config::alert_event::node, command::encode(news_detail::dated(s, c, command::tick{}))};
  auto effects = effects_of(kept);
  effects.notices = std::move(notices);
  kept.effects = embedded::encode(effects);
  news_detail::put(t, std::move(kept));
}

void keep_findings_news(transaction& t, const command::command& c, command::findings_changed news) {
  const auto kind = alert_kind_of(news.source);
  if (alerts_want(t.now(), kind))
    news_detail::put(t, {kind, command::encode(news_detail::dated(t.now(), c, std::move(news)))});
}

void keep_news(transaction& t, const command::command& c) {
  const auto& s = t.now();
  auto kind = news_detail::kind_of(s, c.what);
  if (!kind || !alerts_want(s, *kind)) return;
  auto told = news_detail::dated(s, c, c.what);
  kept_news kept{.kind = *kind};
  if (auto* r = std::get_if<command::report>(&told.what)) {
    kept.actions = news_detail::sift(s, *r);
    if (r->items.empty()) return;
  }
  if (auto* a = std::get_if<command::attributes>(&told.what)) {
    std::erase_if(a->items, news_detail::is_own);
    if (a->items.empty()) return;
  }
  if (auto* f = std::get_if<command::findings_changed>(&told.what)) {
    keep_transitions(s, *f);
    fold_findings(t, *f);
    if (f->raised.empty() && f->cleared.empty()) return;
  }
  kept.what = command::encode(told);
  if (const auto ended = news_detail::ended_faults(s, told.what); ended != outages::news{})
    kept.effects = embedded::encode(ended);
  news_detail::put(t, std::move(kept));
}

void note_rest(transaction& t, const command::command& c) {
  const auto* loss = std::get_if<command::node_lost>(&c.what);
  if (loss != nullptr && t.now().find(news_key{t.at()}) != nullptr && rests_until(t.now(), loss->node))
    t.update(news_key{t.at()}, [](kept_news& n) { n.rests = true; });
}

// Alert scripts know a failed monitor as the unplanned end of a resource, and the holder can no longer report one.
void keep_expiry_news(transaction& t, const command::command& c) {
  if (!std::holds_alternative<command::address_report>(c.what) || served_in(c.what) != nullptr) return;
  const auto released = released_addresses(t.now(), t.touched());
  if (released.empty()) return;
  const auto& node = released.front().node;
  command::report ended{node, member_of(t.now(), node)->session};
  constexpr auto not_running = static_cast<std::int32_t>(agents::ocf::code::not_running);
  for (const auto& key : released)
    if (ended.items.size() < command::max_report_items)
      ended.items.emplace_back(command::monitored{key.resource, 0, false, not_running, "the address lease expired"});
  keep_news(t, {c.from, std::move(ended)});
  if (t.now().find(news_key{t.at()}) != nullptr)
    t.update(news_key{t.at()},
             [](kept_news& n) { n.effects = embedded::encode(outages::news{.lease_expired = true}); });
}

void forget_told_news(transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto* noted = std::get_if<command::attributes>(&c.what);
  auto is_progress = [](const command::attribute_item& i) {
    return i.name.starts_with(attribute_forms::alert_progress_prefix);
  };
  bool concerns = noted != nullptr ? std::ranges::any_of(noted->items, is_progress)
                                   : std::holds_alternative<command::config_set>(c.what) ||
                                         std::holds_alternative<command::alert_progress>(c.what);
  if (!concerns || s.all<news_key>().empty()) return;
  std::map<config::alert_event, log_index> told; // by the slowest of those who want it
  for (const auto& a : s.config().value.alerts)
    for (auto up_to = delivered_up_to(s, a.name.text); auto kind : a.events) {
      auto& least = told.try_emplace(kind, up_to).first->second;
      least = std::min(least, up_to);
    }
  std::vector<news_key> gone;
  const auto is_told = [&](const news_key& key, config::alert_event kind) {
    return !told.contains(kind) || key.at <= told.at(kind);
  };
  for (const auto& [key, found] : s.all<news_key>()) // the notices of outages have the kind `node`
    if (is_told(key, found.value.kind) && (found.value.effects.empty() || is_told(key, config::alert_event::node) ||
                                           effects_of(found.value).notices.empty()))
      gone.push_back(key);
  for (const auto& key : gone) t.erase(key);
}

} // namespace troupe::cluster

#include "actors/cluster/outages/notices.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/outages/steps.hpp"
#include "actors/cluster/reports/kept_news.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

namespace notices_detail {

using outages::alert_state;
using outages::notice_kind;
using outages::record;

constexpr std::chrono::seconds check_progress_every{10};

bool awaits_notice(const record& o) {
  return o.is_over() ? o.alert != alert_state::none : o.alert != alert_state::raised;
}

// Each step is limited by its timeout, and fails after that.
bool makes_progress(const state& s, const record& o) {
  if (o.has_failures) return false;
  if (o.why.kind == outages::cause_kind::cluster_shutdown &&
      (s.find(directive_key{command::directive_kind::shutdown, ""}) != nullptr || !s.all<inventory_key>().empty()))
    return true;
  return s.now() < o.active_at + overdue_after ||
         std::ranges::any_of(
             o.steps,
             [&](const outages::step& each) {
               if (each.result != outages::step_result::in_progress) return false;
               const auto* fencing = s.find(attempt_key{each.node});
               return each.kind == outages::step_kind::action ||
                      (fencing != nullptr && fencing->value.ended == attempt::end::open);
             });
}

// A resource that has failed must stay up for a while, or each round of a crash loop would send two messages.
outages::span hold_of(const record& o) {
  if (o.is_planned() || outages::is_of_node(o.why.kind) || o.given_up == o.affected) return {};
  return std::clamp<outages::span>(2 * o.longest_uptime, shortest_hold, relapse_within);
}

// After a power cut, the resources of a node that boots late are still to enter the record.
bool awaits_nodes(const state& s, const record& o) {
  return outages::is_of_node(o.why.kind) && std::ranges::any_of(s.all<absence_key>(), [&](const auto& row) {
           return row.second.value.is_estimated && holds_anything(s, row.first.node);
         });
}

// An address lease often expires just before its node is declared lost, and one message then says both.
std::optional<notice_kind> end_deferral(const state& s, const command::command& c, record& o) {
  const bool with_loss = std::holds_alternative<command::node_lost>(c.what) && outages::is_of_node(o.why.kind);
  if (with_loss && o.why.kind != outages::cause_kind::lease_expired) return announce(s, c, o);
  if (s.now() < o.due_at) return std::nullopt;
  const auto rest = span(steady_time(s, s.now()), o.opened_at + tolerate_of(s));
  const bool may_change = (o.why.kind == outages::cause_kind::lease_expired && o.is_over()) || awaits_stand_in(s, o);
  if (may_change && rest > outages::span{}) {
    o.due_at = s.now() + rest;
    return std::nullopt;
  }
  if (!o.is_over() || o.relapses > 0 || o.downtime > brief) return announce(s, c, o);
  o.alert = alert_state::none;
  return notice_kind::passed;
}

outages::notice notice_of(const state& s, notice_kind kind, const record& o) {
  outages::notice out{kind, {o, date_for(s, o, s.now())}};
  update_places(s, out.about.what);
  out.about.what.counted = {};
  auto& steps = out.about.what.steps;
  const auto last_failure =
      std::ranges::find(steps.rbegin(), steps.rend(), outages::step_result::failed, &outages::step::result);
  const auto failure = last_failure != steps.rend() ? std::optional(*last_failure) : std::nullopt;
  std::erase_if(steps, [&](const outages::step& each) { return !each.resource.empty() && each != failure; });
  return out;
}

std::vector<outages::notice> decide_all(const state& s, const command::command& c, outage_book& book,
                                        notice_rule decide) {
  std::vector<outages::notice> out;
  if (!alerts_want(s, config::alert_event::node)) {
    if (s.version_of(configuration_key{}) != s.index()) return out;
    for (const auto& [key, stored] : s.all<outage_key>()) // the last alert may have been removed
      if (stored.value.alert != alert_state::none) book.edit(key.id).alert = {};
    return out;
  }
  for (const auto& [key, stored] : s.all<outage_key>())
    if (awaits_notice(stored.value) && stored.value.due_at <= s.now()) book.edit(key.id);
  for (auto& [id, o] : book.edited())
    if (const auto kind = decide(s, c, o)) out.push_back(notice_of(s, *kind, o));
  return out;
}

} // namespace notices_detail

using notices_detail::alert_state;
using notices_detail::notice_kind;

void restart_timer(const state& s, outages::record& o) {
  o.due_at = s.now() + (o.is_over() ? notices_detail::hold_of(o) : overdue_after);
}

notice_kind announce(const state& s, const command::command& c, outages::record& o) {
  const bool with_loss = std::holds_alternative<command::node_lost>(c.what) && outages::is_of_node(o.why.kind);
  o.alert = with_loss ? alert_state::node_loss : alert_state::raised;
  restart_timer(s, o);
  return notice_kind::began;
}

bool awaits_stand_in(const state& s, const outages::record& o) {
  return o.why.kind == outages::cause_kind::node_rebooted && !o.is_over() &&
         std::ranges::all_of(o.resources, [&](const auto& each) { return fails_over_in_pair(s, each.resource); });
}

std::optional<notice_kind> overdue_or_ended(const state& s, outages::record& o) {
  using namespace notices_detail;
  if (!awaits_notice(o) || s.now() < o.due_at) return std::nullopt;
  if (!o.is_over() && makes_progress(s, o)) {
    const auto quiet_from = o.active_at + overdue_after;
    o.due_at = quiet_from > s.now() ? quiet_from : s.now() + check_progress_every;
    return std::nullopt;
  }
  // No all-clear for a resource that is down again in a later outage.
  const auto is_down = [&](const auto& r) { return is_in_outage(s, r.resource); };
  if (o.is_over() && (std::ranges::any_of(o.resources, is_down) || awaits_nodes(s, o))) {
    o.due_at = s.now() + check_progress_every;
    return std::nullopt;
  }
  o.alert = o.is_over() ? alert_state::none : alert_state::raised;
  return o.is_over() ? notice_kind::ended : notice_kind::overdue;
}

std::optional<notice_kind> decide_notice(const state& s, const command::command& c, outages::record& o) {
  if (o.alert == alert_state::deferred) return notices_detail::end_deferral(s, c, o);
  const auto* stored = s.find(outage_key{o.id});
  const bool was_over = stored == nullptr || stored->value.is_over();
  const bool has_relapsed = stored != nullptr && o.relapses > stored->value.relapses;
  if (was_over != o.is_over() || has_relapsed) restart_timer(s, o);
  // A record can be over before it is made, and a brief outage can turn out to have been long.
  const bool is_news = stored == nullptr || has_relapsed || (was_over && !o.is_over()) ||
                       (stored->value.downtime <= brief && o.downtime > brief);
  if (!is_news || o.is_planned() || o.alert != alert_state::none) return overdue_or_ended(s, o);
  const bool is_settled = o.relapses > 0 || (o.downtime > brief && !outages::is_of_node(o.why.kind));
  o.alert = alert_state::deferred;
  o.due_at = s.now() + (is_settled ? outages::span{} : brief);
  return notices_detail::end_deferral(s, c, o);
}

void commit_with_notices(transaction& t, const command::command& c, outage_book& book, notice_rule decide) {
  auto notices = notices_detail::decide_all(t.now(), c, book, decide);
  for (const auto& dropped : book.commit())
    if (dropped.alert != alert_state::none && dropped.alert != alert_state::deferred)
      notices.push_back(notices_detail::notice_of(t.now(), notice_kind::ended, dropped));
  keep_notices(t, c, std::move(notices));
}

std::optional<stamp> next_notice(const state& s) {
  std::optional<stamp> first;
  if (!alerts_want(s, config::alert_event::node)) return first;
  for (const auto& [key, stored] : s.all<outage_key>())
    if (const auto& o = stored.value; notices_detail::awaits_notice(o))
      first = std::min(first.value_or(stamp::max()), std::max(o.due_at, s.now()));
  return first;
}

} // namespace troupe::cluster::outage_rules

#include "actors/cluster/outages/level12/outages.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/level12/grouping.hpp"
#include "actors/cluster/outages/level12/quorum_gap.hpp"
#include "actors/cluster/outages/level12/reported_gaps.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/scope.hpp"
#include "actors/cluster/outages/steps.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules::level12 {

namespace outages_detail {

using outages::availability;
using outages::cause_kind;
using outages::record;
using outages::service_state;

constexpr std::chrono::milliseconds noticeable{500}; // a later word about the begin differs by its own delay

class tracker {
public:
  tracker(transaction& t, const command::command& c)
    : t_(t)
    , s_(t.now())
    , c_(c)
    , book_(t)
    , onsets_(s_, c)
    , gaps_(s_, c)
    , grouping_(s_, book_, onsets_) {}

  void run() {
    const auto [resources, wishes_changed] = whole_scope_of(t_, c_);
    follow_fencing(s_, c_, book_);
    if (const auto* lost = std::get_if<command::node_lost>(&c_.what)) explain_expiry(lost->node);
    if (const auto* joined = std::get_if<command::node_joined>(&c_.what)) explain_expiry(joined->node);
    for (const auto& [resource, holders] : resources) enter_reported_gap(resource);
    std::vector<const decltype(scope::resources)::value_type*> in_order;
    for (const auto& each : resources) in_order.push_back(&each);
    // The outages in progress first, because the command may give them a new cause.
    std::stable_partition(in_order.begin(), in_order.end(),
                          [&](const auto* each) { return grouping_.outage_of(each->first) != nullptr; });
    for (const auto* each : in_order) follow(each->first, each->second, wishes_changed);
    commit_with_notices(t_, c_, book_, level12::decide_notice);
  }

private:
  void follow(const resource_name& resource, const std::set<holder_key>& holders, bool wishes_changed) {
    const auto* stored = s_.find(availability_key{resource});
    auto a = stored != nullptr ? stored->value : availability{resource};
    if (standing_of(s_, resource) == nullptr) {
      if (a.is == service_state::down) leave_outage(a, service_state::unwanted);
      return t_.erase(availability_key{resource});
    }
    const bool was_primary = std::exchange(a.as_primary, needs_primary(s_, resource));
    if (a.as_primary && !was_primary && a.is == service_state::serving) a.is = service_state::unwanted;
    auto node = serving_node(s_, a);
    if (node && a.is == service_state::down && was_primary == a.as_primary && !is_word_of(*node) &&
        !gaps_.has(resource))
      node.reset();
    if (a.outage != 0) begin_earlier(a, holders);
    if (node && a.is == service_state::serving) {
      const auto past =
          node == a.node ? onsets_.past_interruption(resource, a.node) : onsets_.before_replacement(resource, a.node);
      if (past && past->age > noticeable) enter_outage(a, *past);
    }
    if (a.is == service_state::down) gaps_.correct_begin(a, book_);
    const bool was_down = a.is == service_state::down;
    if (!node && !was_down) begin_if_wanted(a, holders);
    if (a.is == service_state::down) follow_steps(a, holders, was_down);
    if (node) a.node = *node;
    if (was_down && (node || (wishes_changed && !is_wanted(s_, resource))))
      leave_outage(a, node ? service_state::serving : service_state::unwanted);
    if (node && a.is != service_state::serving) {
      a.is = service_state::serving;
      a.since = date_of(s_, s_.now());
    }
    if (stored != nullptr || a.is != service_state::unwanted) t_.put(availability_key{resource}, std::move(a));
  }

  // All begin before the first one ends, so that the addresses of one report share an outage.
  void enter_reported_gap(const resource_name& resource) {
    const auto* stored = gaps_.has(resource) ? s_.find(availability_key{resource}) : nullptr;
    if (stored == nullptr || stored->value.is != service_state::serving) return;
    auto a = stored->value;
    if (!gaps_.reopen_guessed(a, book_))
      if (const auto missed = gaps_.missed_onset(a)) enter_outage(a, *missed);
    t_.put(availability_key{resource}, std::move(a));
  }

  // Only a node can end an outage. The end of maintenance resets a failed instance, before its next monitor.
  [[nodiscard]] bool is_word_of(const node_name& node) const {
    const auto* report = std::get_if<command::report>(&c_.what);
    return report != nullptr ? report->node == node : std::holds_alternative<command::suspected>(c_.what);
  }

  // The outage of an expired address lease gets the loss or reboot of its node as its cause.
  void explain_expiry(const node_name& node) {
    const auto fault = onsets_.of_node(node);
    auto* o = fault ? grouping_.claim_expiry(node) : nullptr;
    if (o == nullptr) return;
    o->why = fault->why;
    for (const auto& each : std::vector(o->resources)) follow(each.resource, {}, false);
  }

  // When quorum returns, the leader may stop or move a resource before it learns that it has long been down.
  void begin_earlier(availability& a, const std::set<holder_key>& holders) {
    const auto* before = book_.find(a.outage);
    if (before == nullptr || (a.is != service_state::down && (before->relapses > 0 || !grouping_.is_recent(*before))))
      return;
    const auto listed = std::ranges::find(before->resources, a.resource, &outages::affected_resource::resource);
    const bool is_down = a.is == service_state::down;
    // Once the resource is back on its node, the evidence may concern the new instance.
    if (!is_down && (listed == before->resources.end() || listed->from == a.node)) return;
    const auto node = is_down ? a.node : listed->from;
    const auto first = node.empty() ? std::nullopt : onsets_.evidence_about(a.resource, node);
    const auto* stored = s_.find(outage_key{a.outage});
    if (!first || stored == nullptr) return;
    // The loss has dated it, with a measured silence. The fencing that follows knows no more.
    if (first->why.kind == cause_kind::node_fenced && before->why.kind == cause_kind::node_lost &&
        names_node(*before, node))
      return;
    const auto since = book_.now(*before) - first->age;
    const auto gain = (is_down ? a.since : counted_from(stored->value, a, node, holders)) - since;
    if (gain <= noticeable || (!is_down && first->doubt == outages::uncertainty::estimated_begin)) return;
    auto& o = book_.edit(a.outage);
    if (o.is_planned()) make_unplanned(o, a, first->why);
    o.doubt = is_down ? std::max(o.doubt, first->doubt) : o.doubt;
    if (is_down) add_onset_steps(s_, o, *first, book_.now(o));
    if (is_down)
      a.since = since;
    else
      a.unplanned.downtime += gain;
    if (o.relapses > 0) o.changed = std::max(o.began, std::min(o.changed, since)); // only the current interruption
    if (since >= o.began || o.relapses > 0) return;
    if (o.downtime == outages::span{} && !o.is_over())
      o.changed = since;
    else
      o.downtime += o.began - since;
    o.began = since;
  }

  // A resource that is back may have joined its outage late. Only the probe that frees its old instance corrects that,
  // so that nothing is counted twice.
  [[nodiscard]] stamp counted_from(const record& o, const availability& a, const node_name& node,
                                   const std::set<holder_key>& touched) const {
    if (!std::holds_alternative<command::report>(c_.what) || std::ranges::count(touched, node, &holder_key::node) == 0)
      return o.began;
    const auto first = std::ranges::find(o.steps, a.resource, &outages::step::resource);
    return first != o.steps.end() ? first->from : a.since;
  }

  // The downtime of resources that are back already stays in their planned totals.
  void make_unplanned(record& o, availability& own, const outages::cause& why) {
    o.why = why;
    const auto recount = [](availability& a) { --a.planned.count, ++a.unplanned.count; };
    std::vector<availability_key> others;
    for (const auto& [key, known] : s_.all<availability_key>())
      if (known.value.outage == o.id && key.resource != own.resource) others.push_back(key);
    for (const auto& key : others) t_.update(key, recount);
    recount(own);
  }

  // A start that is rejected at once, as with "not installed", leaves only a failure record.
  [[nodiscard]] bool has_failed_now(const holder_key& key) const {
    if (const auto* held = s_.find(key)) return has_failed(held->value);
    const auto* recorded = s_.find(failure_key{key.resource, key.node});
    return recorded != nullptr && recorded->version == s_.index() &&
           recorded->value.operation == failed_operation::start;
  }

  void begin_if_wanted(availability& a, const std::set<holder_key>& holders) {
    const auto failure = std::ranges::find_if(holders, [&](const holder_key& key) { return has_failed_now(key); });
    const bool has_served = std::exchange(a.is, service_state::unwanted) == service_state::serving;
    if ((!has_served && failure == holders.end()) || !is_wanted(s_, a.resource)) return;
    if (has_served) return enter_outage(a, onsets_.of(a));
    const auto* recorded = s_.find(failure_key{a.resource, failure->node});
    a.node = {};
    enter_outage(a, {{cause_kind::first_start, failure->node, a.resource,
                      recorded != nullptr ? short_error(recorded->value.note) : ""}});
    book_.edit(a.outage).has_failures = true;
  }

  void follow_steps(availability& a, const std::set<holder_key>& holders, bool was_down) {
    for (const auto& key : holders) {
      follow_action(s_, c_, book_, a.outage, key);
      if (!was_down) continue;
      if (std::holds_alternative<command::address_report>(c_.what)) follow_lease(s_, book_, a.outage, key.node);
      if (!std::holds_alternative<command::node_lost>(c_.what)) continue;
      auto& o = book_.edit(a.outage); // the recovery now waits for this node too
      const auto loss = onsets_.of_node(key.node);
      if (!loss) continue;
      if (o.is_planned()) make_unplanned(o, a, loss->why);
      add_onset_steps(s_, o, *loss, book_.now(o));
    }
  }

  void enter_outage(availability& a, onset first) {
    auto& o = grouping_.outage_for(a, first);
    const auto now = book_.now(o);
    // It cannot have failed before it served. That date says nothing after the clocks were set back.
    // If they disagree, the dates may also omit a time without quorum.
    if (const auto served = span(a.since, date_of(s_, s_.now())); !a.node.empty() && served >= outages::span{})
      first.age = std::min(first.age, std::max(served, since_first_gap(s_, served)));
    const auto since = now - first.age;
    interrupt(o, since, !outages::is_planned(first.why.kind) && !outages::is_of_node(first.why.kind));
    o.active_at = s_.now();
    o.doubt = std::max(o.doubt, first.doubt);
    if (outages::is_of_node(first.why.kind) && outages::is_of_node(o.why.kind) &&
        first.why.kind != cause_kind::no_quorum && !names_node(o, first.why.node) &&
        o.other_nodes.size() < outages::max_listed_nodes)
      o.other_nodes.push_back(first.why.node);
    add_onset_steps(s_, o, first, now);
    if (a.outage != o.id) {
      ++o.affected;
      ++(o.is_planned() ? a.planned : a.unplanned).count;
    }
    const auto listed = std::ranges::find(o.resources, a.resource, &outages::affected_resource::resource);
    if (listed != o.resources.end() && listed->is == service_state::unwanted && o.given_up > 0) --o.given_up;
    if (listed != o.resources.end())
      *listed = {a.resource, listed->from};
    else if (o.resources.size() < outages::max_listed_resources)
      o.resources.push_back({a.resource, a.node});
    a.is = service_state::down;
    a.since = since;
    a.outage = o.id;
  }

  // One more resource is down. Interruptions do not overlap, so the downtime counts no moment twice.
  static void interrupt(record& o, stamp since, bool is_failure) {
    if (o.down++ > 0 || o.affected == 0) {
      if (o.downtime == outages::span{}) o.began = o.changed = std::min(o.began, since);
      return;
    }
    since = std::max(since, o.changed);
    o.longest_uptime = std::max(o.longest_uptime, since - o.changed);
    o.changed = since;
    if (is_failure) ++o.relapses;
  }

  void leave_outage(availability& a, service_state next) {
    auto& o = book_.edit(a.outage);
    const auto now = std::max(book_.now(o) - gaps_.served_for(a.resource), o.changed);
    (o.is_planned() ? a.planned : a.unplanned).downtime += std::max(now - a.since, outages::span{});
    a.is = next;
    a.since = date_of(s_, s_.now());
    const auto listed = std::ranges::find(o.resources, a.resource, &outages::affected_resource::resource);
    if (listed != o.resources.end()) {
      listed->is = next;
      if (next == service_state::serving) listed->to = a.node;
    }
    if (next == service_state::unwanted) o.given_up = std::min(o.given_up + 1, o.affected);
    o.active_at = s_.now();
    TROUPE_ASSERT(o.down > 0, "a resource that is down is counted in its outage");
    if (--o.down > 0) return;
    o.downtime += now - o.changed;
    o.changed = now;
    drop_open_steps(o);
    update_places(s_, o, a.resource);
  }

  transaction& t_;
  const state& s_;
  const command::command& c_;
  outage_book book_;
  onset_finder onsets_;
  reported_gaps gaps_;
  outage_grouping grouping_;
};

} // namespace outages_detail

void follow_outages(transaction& t, const command::command& c) {
  outages_detail::tracker(t, c).run();
}

// Steady time begins at cluster time.
void hand_over(transaction& t) {
  const auto& s = t.now();
  const auto today = date_of(s, s.now());
  for (auto [key, stored] : table<availability_key>(s.all<availability_key>())) {
    auto& a = stored.value;
    if (a.is == outages::service_state::serving) {
      const auto served = std::clamp(span(a.since, today), {}, longest_age);
      a.terms = {{a.node, s.now() - served, outages::term::open, outages::term::open}};
    } else if (a.is == outages::service_state::down) {
      const auto& o = s.find(outage_key{a.outage})->value;
      (o.is_planned() ? a.planned : a.unplanned).downtime += std::max(date_for(s, o, s.now()) - a.since, {});
    }
    a.since = s.now();
    t.put(key, std::move(a));
  }
  for (auto [key, stored] : table<outage_key>(s.all<outage_key>())) {
    auto& o = stored.value;
    const auto now = std::max(date_for(s, o, s.now()), o.changed);
    if (!o.is_over()) o.downtime += now - std::exchange(o.changed, now);
    o.opened = now;
    o.opened_at = s.now();
    t.put(key, std::move(o));
  }
  while (!s.all<absence_key>().empty()) t.erase(absence_key(s.all<absence_key>().begin()->first));
  while (!s.all<quorum_gap_key>().empty()) t.erase(quorum_gap_key(s.all<quorum_gap_key>().begin()->first));
}

} // namespace troupe::cluster::outage_rules::level12

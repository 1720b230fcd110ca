#include "actors/cluster/outages/outages.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/kept_news.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/steps.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

namespace outages_detail {

using outages::availability;
using outages::cause_kind;
using outages::record;
using outages::service_state;

// An outage without a step for so long explains only the outages of its dependents.
constexpr std::chrono::seconds recently{60};
// Nodes that lose power together report last contacts that differ by the pause between idle writes.
constexpr std::chrono::seconds contact_spread{15};

constexpr std::chrono::milliseconds noticeable{500}; // a later word about the begin differs by its own delay

// The resources that a command may concern, each with the holders that it has touched.
struct scope {
  std::map<resource_name, std::set<holder_key>> resources{};
  bool wishes_changed = false;
};

scope scope_of(const transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto* report = std::get_if<command::report>(&c.what);
  scope out{.wishes_changed = std::holds_alternative<command::level_set>(c.what)};
  std::set<node_name> nodes;
  for (const auto& key : t.touched()) {
    if (const auto* held = std::get_if<holder_key>(&key)) out.resources[held->resource].insert(*held);
    if (const auto* m = std::get_if<member_key>(&key); m != nullptr && report == nullptr) nodes.insert(m->node);
    const auto* request = std::get_if<directive_key>(&key);
    if (std::holds_alternative<configuration_key>(key) || std::holds_alternative<ticket_key>(key) ||
        (request != nullptr && request->kind == command::directive_kind::target_role))
      out.wishes_changed = true;
  }
  std::vector<resource_name> companions;
  for (const auto& [resource, holders] : out.resources)
    std::ranges::move(companions_of(s, resource), std::back_inserter(companions));
  for (const auto& each : companions) out.resources.try_emplace(each);
  if (!nodes.empty())
    for (const auto& [key, held] : s.all<holder_key>())
      if (nodes.contains(key.node)) out.resources[key.resource].insert(key);
  if (report != nullptr) // a probe or monitor that confirms an instance changes no holder
    for (const auto& item : report->items) {
      const auto* p = std::get_if<command::probed>(&item);
      if (p != nullptr && (p->found != command::finding::not_held || p->call.served_until != stamp{}))
        out.resources.try_emplace(p->resource);
      if (const auto* m = std::get_if<command::monitored>(&item)) out.resources.try_emplace(m->resource);
    }
  if (report != nullptr && !s.all<absence_key>().empty()) // after a gap, any report shows that the node's clones count
    for (const auto& [key, stored] : s.all<outage_key>()) {
      if (stored.value.is_over() || !outages::is_of_node(stored.value.why.kind)) continue;
      for (const auto& each : stored.value.resources)
        if (each.is == service_state::down && s.model().named(each.resource.text).clone != nullptr)
          out.resources.try_emplace(each.resource);
    }
  if (!out.wishes_changed) return out;
  for (const auto& [name, configured] : s.config().resources) out.resources.try_emplace(name);
  for (const auto& [key, known] : s.all<availability_key>()) out.resources.try_emplace(key.resource);
  return out;
}

bool is_same_request(const outages::cause& a, const outages::cause& b) {
  return a.kind == b.kind && a.request == b.request && a.request != log_index{};
}

bool names_node(const record& o, const node_name& node) {
  return o.why.node == node || std::ranges::count(o.other_nodes, node) > 0;
}

class tracker {
public:
  tracker(transaction& t, const command::command& c)
    : t_(t)
    , s_(t.now())
    , c_(c)
    , book_(t)
    , onsets_(s_, c) {}

  void run() {
    const auto [resources, wishes_changed] = scope_of(t_, c_);
    follow_fencing(s_, c_, book_);
    if (const auto* lost = std::get_if<command::node_lost>(&c_.what)) explain_expiry(lost->node);
    std::vector<const decltype(scope::resources)::value_type*> in_order;
    for (const auto& each : resources) in_order.push_back(&each);
    // The outages in progress first, because the command may give them a new cause.
    std::stable_partition(in_order.begin(), in_order.end(),
                          [&](const auto* each) { return outage_of(each->first) != nullptr; });
    for (const auto* each : in_order) follow(each->first, each->second, wishes_changed);
    auto notices = decide_notices(s_, c_, book_);
    for (const auto& dropped : book_.commit())
      if (dropped.alert != outages::alert_state::none && dropped.alert != outages::alert_state::deferred)
        notices.push_back(notice_of(s_, outages::notice_kind::ended, dropped));
    keep_notices(t_, c_, std::move(notices));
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
    if (node && a.is == service_state::down && was_primary == a.as_primary && !is_word_of(*node)) node.reset();
    if (a.outage != 0) begin_earlier(a);
    if (node == a.node && a.is == service_state::serving && std::holds_alternative<command::report>(c_.what))
      if (const auto past = onsets_.evidence_about(resource, a.node); past && past->age > noticeable)
        enter_outage(a, *past);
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

  // Only a node can end an outage. The end of maintenance resets a failed instance, before its next monitor.
  [[nodiscard]] bool is_word_of(const node_name& node) const {
    const auto* report = std::get_if<command::report>(&c_.what);
    return report != nullptr ? report->node == node : std::holds_alternative<command::suspected>(c_.what);
  }

  // An address lease often expires just before its node is declared lost. Both have one cause.
  void explain_expiry(const node_name& node) {
    for (const auto& [key, stored] : s_.all<outage_key>()) {
      const auto& before = stored.value;
      if (before.why.kind != cause_kind::lease_expired || before.why.node != node || !is_recent(before) ||
          before.entry.value < member_of(s_, node)->session.value)
        continue;
      expired_ = key.id;
    }
    if (expired_ == 0) return;
    auto& o = book_.edit(expired_);
    o.why = onsets_.of_node(node)->why;
    for (const auto& each : std::vector(o.resources)) follow(each.resource, {}, false);
  }

  // When quorum returns, the leader may stop or move a resource before it learns that it has long been down.
  void begin_earlier(availability& a) {
    const auto* before = book_.find(a.outage);
    if (before == nullptr || before->relapses > 0 || (a.is != service_state::down && !is_recent(*before))) return;
    const auto listed = std::ranges::find(before->resources, a.resource, &outages::affected_resource::resource);
    const bool is_down = a.is == service_state::down;
    // Once the resource is back on its node, the evidence may concern the new instance.
    if (!is_down && (listed == before->resources.end() || listed->from == a.node)) return;
    const auto node = is_down ? a.node : listed->from;
    const auto first = node.empty() ? std::nullopt : onsets_.evidence_about(a.resource, node);
    const auto* stored = s_.find(outage_key{a.outage});
    if (!first || stored == nullptr) return;
    const auto since = book_.now(*before) - first->age;
    const auto gain = (is_down ? a.since : stored->value.began) - since;
    if (gain <= noticeable || (!is_down && first->doubt == outages::uncertainty::estimated_begin)) return;
    auto& o = book_.edit(a.outage);
    if (o.is_planned()) make_unplanned(o, a, first->why);
    o.doubt = is_down ? std::max(o.doubt, first->doubt) : o.doubt;
    if (is_down) add_onset_steps(s_, o, *first, book_.now(o));
    if (is_down)
      a.since = since;
    else
      a.unplanned.downtime += gain;
    if (since >= o.began) return;
    if (o.downtime == outages::span{} && !o.is_over())
      o.changed = since;
    else
      o.downtime += o.began - since;
    o.began = since;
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

  void begin_if_wanted(availability& a, const std::set<holder_key>& holders) {
    const auto failure = std::ranges::find_if(
        holders, [&](const holder_key& key) { return s_.find(key) != nullptr && has_failed(s_.find(key)->value); });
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

  // --- which outage ---

  [[nodiscard]] bool is_recent(const record& o) const { return s_.now() <= o.active_at + recently; }

  [[nodiscard]] const record* outage_of(const resource_name& resource) const {
    const auto* known = s_.find(availability_key{resource});
    return known != nullptr && known->value.is == service_state::down ? book_.find(known->value.outage) : nullptr;
  }

  [[nodiscard]] const record* with_same_node(const onset& first) const {
    if (expired_ != 0) return book_.find(expired_);
    const auto* configured = config::find_node(s_.config().value, first.why.node);
    if (const auto* of_host = configured != nullptr ? outage_of(configured->runs_in) : nullptr) return of_host;
    const auto tolerate = std::chrono::ceil<outages::span>(s_.config().value.tolerate);
    for (const auto* o : book_.ongoing()) {
      if (o->is_planned()) continue;
      const auto is_silence = [](cause_kind kind, outages::uncertainty doubt) {
        return kind == cause_kind::node_lost && doubt != outages::uncertainty::estimated_begin;
      };
      const bool is_exact = is_silence(o->why.kind, o->doubt) && is_silence(first.why.kind, first.doubt);
      const auto spread = is_exact ? tolerate : 3 * tolerate + contact_spread;
      const bool together =
          outages::is_of_node(o->why.kind) && std::chrono::abs(span(o->began, book_.now(*o) - first.age)) <= spread;
      // The failure of a resource explains the fencing of its node, but not a power loss.
      const bool follows = outages::is_of_node(o->why.kind) || first.why.kind == cause_kind::node_fenced;
      if (together || (follows && names_node(*o, first.why.node) && is_recent(*o))) return o;
    }
    return nullptr;
  }

  [[nodiscard]] const record* with_same_request(const outages::cause& why) const {
    const auto& all = s_.all<outage_key>();
    for (auto at = all.rbegin(); at != all.rend() && at->second.value.entry > why.request; ++at)
      if (const auto* o = book_.find(at->first.id); is_same_request(o->why, why) && (!o->is_over() || is_recent(*o)))
        return o;
    return nullptr;
  }

  const record* of_relative(const resource_name& resource, const onset& first) {
    const auto& related = onsets_.relatives_of(resource);
    for (const auto& each : related.all) {
      const auto* o = outage_of(each);
      if (o == nullptr || (o->is_planned() && !outages::is_planned(first.why.kind))) continue;
      if (is_recent(*o) || related.dependencies.contains(each)) return o;
    }
    return nullptr;
  }

  [[nodiscard]] const record* relapse_of(const availability& a, const outages::cause& why) const {
    const auto* failed = s_.find(availability_key{why.resource});
    const auto* o = book_.find(failed != nullptr && why.resource != a.resource ? failed->value.outage : a.outage);
    if (o == nullptr || o->is_planned() || outages::is_of_node(o->why.kind)) o = book_.find(a.outage);
    if (o == nullptr || o->is_planned() || outages::is_of_node(o->why.kind)) return nullptr;
    return s_.now() <= o->active_at + relapse_within ? o : nullptr;
  }

  const record* outage_to_join(const availability& a, const onset& first) {
    const auto kind = first.why.kind;
    if (outages::is_of_node(kind) && first.is_own_fault) return with_same_node(first);
    if (outages::is_planned(kind) && first.why.request != log_index{})
      if (const auto* same = with_same_request(first.why)) return same;
    // A request explains a stop better than the outage of a neighbour.
    if (!outages::is_planned(kind) || kind == cause_kind::placement || first.is_own_fault)
      if (const auto* related = of_relative(a.resource, first)) return related;
    if (outages::is_planned(kind)) return nullptr;
    for (const auto* o : book_.ongoing())
      if (o->why.kind == kind && o->why.node == first.why.node && o->why.resource == first.why.resource &&
          is_recent(*o))
        return o;
    return outages::is_of_node(kind) ? nullptr : relapse_of(a, first.why);
  }

  record& outage_for(const availability& a, const onset& first) {
    if (const auto* same = outage_to_join(a, first)) return book_.edit(same->id);
    auto alike = book_.ongoing();
    std::erase_if(alike, [&](const record* o) { return o->is_planned() != outages::is_planned(first.why.kind); });
    if (alike.size() < outages::max_ongoing) return book_.add(first.why);
    auto& newest = book_.edit(alike.front()->id);
    newest.has_other_causes = true;
    return newest;
  }

  // --- entering and leaving ---

  void enter_outage(availability& a, onset first) {
    auto& o = outage_for(a, first);
    const auto now = book_.now(o);
    if (!a.node.empty()) first.age = std::clamp(span(a.since, date_of(s_, s_.now())), outages::span{}, first.age);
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
    const auto now = std::max(book_.now(o), o.changed);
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
  std::uint64_t expired_ = 0; // see explain_expiry()
};

} // namespace outages_detail

void note_absence(transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto* joined = std::get_if<command::node_joined>(&c.what);
  if (joined == nullptr || !s.has(feature::outages)) return;
  t.erase(absence_key{joined->node}); // so that its version is always that of the session
  // If the log has the node's departure, the others had quorum without it.
  if (!is_present(*member_of(s, joined->node))) return;
  if (joined->last_contact == stamp{} || joined->last_contact > s.now()) return;
  const auto today = date_of(s, s.now());
  t.put(absence_key{joined->node}, {joined->node, today - span(joined->last_contact, s.now()), today});
}

void follow_outages(transaction& t, const command::command& c) {
  if (!t.now().has(feature::outages)) return;
  outages_detail::tracker(t, c).run();
}

} // namespace troupe::cluster::outage_rules

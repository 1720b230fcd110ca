#include "actors/cluster/outages/bookkeeper.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/grouping.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "actors/cluster/outages/steps.hpp"
#include "actors/cluster/outages/terms.hpp"

namespace troupe::cluster::outage_rules {

using outages::service_state;

// Two observations of one moment differ by the delays of their commands.
static constexpr outages::span report_delay{100};

// The log can hear of the end of an action long after the service was back.
static void fit_steps(outages::record& o) {
  for (auto& step : o.steps)
    for (auto* at : {&step.from, &step.to}) *at = std::clamp(*at, o.began, std::max(o.began, o.changed));
}

static bool touches(const outages::record& o, const outages::periods& more) {
  return united(o.counted.possible, more).size() < o.counted.possible.size() + more.size();
}

// A peer may yet report that it has served the address of a pair, and totals never decrease. So they count only what is
// certain there.
void bookkeeper::add(outages::availability& a, const outages::downtime& more) {
  if (book_.find(a.outage) != nullptr && more != outages::downtime{}) add(a, book_.edit(a.outage), more);
}

void bookkeeper::add(outages::availability& a, outages::record& o, const outages::downtime& more) {
  count(o, more);
  const auto possible = length_of(more.possible), certain = length_of(more.certain);
  const auto counted = fails_over_in_pair(s_, a.resource) ? certain : possible;
  (o.is_planned() ? a.planned : a.unplanned).downtime += counted;
  a.correction += possible - counted;
  a.uncertain = std::max(a.uncertain + possible - certain, {});
  logs_.count(a.subject, more, o);
}

void bookkeeper::settle(outages::availability& a) {
  if (a.is != service_state::down) return;
  const auto since = outages::merged({{std::exchange(a.since, now_), now_}});
  catch_up(book_.edit(a.outage), now_, false);
  add(a, {since, without(since, maybe_served(a.terms, now_))});
}

bool bookkeeper::extends_outage(const outages::availability& a, const outages::periods& more) const {
  const auto* o = book_.find(a.outage);
  if (o == nullptr || more.empty()) return false;
  return (!o->is_planned() || length_of(more) <= report_delay) && touches(*o, more);
}

// A node that returns late can report more of an outage that another one has already followed.
bool bookkeeper::add_to_earlier_outage(outages::availability& a, const outages::downtime& more) {
  const auto* latest = book_.find(a.outage);
  if (latest == nullptr || more.possible.empty() || date_in(*latest, more.possible.back().to) >= latest->began)
    return false;
  const auto all = book_.all();
  const auto found = std::ranges::find_if(all, [&](const outages::record* o) {
    return o->is_over() && !o->is_planned() && touches(*o, more.possible) &&
           std::ranges::contains(o->resources, a.resource, &outages::affected_resource::resource);
  });
  if (found == all.end()) return false;
  auto& o = book_.edit((*found)->id);
  add(a, o, more);
  o.changed = std::max(o.changed, date_in(o, more.possible.back().to));
  return true;
}

void bookkeeper::cut(outages::availability& a, const node_name& node, const onset& first) {
  const auto ago = [&](std::optional<outages::span> age) { return age ? now_ - *age : outages::term::open; };
  const bool had_served = has_open_term(a.terms, node);
  settle(a);
  const auto lost = cut_terms(a.terms, node, now_ - first.age, ago(first.certain_for), ago(first.back_for), now_);
  const bool serves = has_open_term(a.terms);
  if (a.is == service_state::unwanted) return;
  if ((serves || a.is == service_state::down) && add_to_earlier_outage(a, lost)) return;
  if (a.is == service_state::down) {
    if (lost.possible.empty() || length_of(lost.possible) <= report_delay) return add(a, lost);
    if (book_.find(a.outage)->is_planned() && !outages::is_planned(first.why.kind))
      return turn_unplanned(a, first, lost);
    describe(book_.edit(a.outage), first, lost);
    return add(a, lost);
  }
  if (!serves && !is_wanted(s_, a.resource)) {
    a.is = service_state::unwanted;
    return;
  }
  const bool extends = (!had_served || first.back_for) && extends_outage(a, lost.possible);
  if (serves && (lost.possible.empty() || (extends && length_of(lost.possible) <= report_delay))) return add(a, lost);
  if (!serves) a.node = node;
  enter(a, first, lost, extends ? a.outage : 0);
  if (serves) leave(a, service_state::serving);
}

outages::periods bookkeeper::add_service(outages::availability& a, const node_name& node, outages::period when) {
  settle(a);
  const auto is_new = without(outages::merged({when}), served(a.terms, now_));
  outages::periods counted;
  for (const auto* o : book_.all())
    if (o->id == a.outage || std::ranges::contains(o->resources, a.resource, &outages::affected_resource::resource))
      counted = united(std::move(counted), common(is_new, o->counted.possible));
  a.correction -= length_of(counted);
  a.uncertain = std::max(a.uncertain - length_of(common(counted, maybe_served(a.terms, now_))), {});
  if (when.from < when.to) a.terms.push_back({node, when.from, when.to, when.to});
  return counted;
}

void bookkeeper::uncount_shared(const resource_name& resource, const outages::periods& taken_back) {
  const auto narrow = [&](outages::periods& all_served, const resource_name& other) {
    const auto* known = s_.find(availability_key{other});
    if (known != nullptr && known->value.is != service_state::unwanted)
      all_served = common(all_served, served(known->value.terms, now_));
  };
  for (const auto* o : book_.all()) {
    auto all_served = common(taken_back, o->counted.possible);
    if (all_served.empty() || !std::ranges::contains(o->resources, resource, &outages::affected_resource::resource))
      continue;
    for (const auto& each : o->resources) narrow(all_served, each.resource);
    auto& own = book_.edit(o->id);
    uncount(own, all_served);
    fit_steps(own);
  }
  const auto* known = s_.find(availability_key{resource});
  if (known == nullptr) return;
  auto all_served = taken_back;
  for (const auto* member : s_.model().named(known->value.subject).members)
    narrow(all_served, member->as_resource->name);
  logs_.uncount(known->value.subject, all_served);
}

// The steps show only the part of the range in which no other instance served.
void bookkeeper::describe(outages::record& o, const onset& first, const outages::downtime& past) {
  o.active_at = s_.now();
  o.doubt = std::max(o.doubt, first.doubt);
  if (outages::is_of_node(first.why.kind) && outages::is_of_node(o.why.kind) && first.is_own_fault &&
      first.why.kind != outages::cause_kind::no_quorum && !names_node(o, first.why.node) &&
      o.other_nodes.size() < outages::max_listed_nodes)
    o.other_nodes.push_back(first.why.node);
  auto shown = first;
  const auto end = now_ - first.back_for.value_or(outages::span{});
  shown.age = past.possible.empty() ? outages::span{} : std::max(end - past.possible.front().from, {});
  add_onset_steps(s_, o, shown, date_in(o, end));
}

void bookkeeper::enter(outages::availability& a, const onset& first, const outages::downtime& past, std::uint64_t id) {
  auto& o = id != 0 ? book_.edit(id) : outage_for(s_, book_, a, first);
  catch_up(o, now_, o.doubt != outages::uncertainty::served_until_fenced);
  if (o.is_over() && o.affected > 0 && id == 0) {
    const auto since = date_in(o, past.possible.empty() ? now_ : past.possible.front().from);
    o.longest_uptime = std::max(o.longest_uptime, since - o.changed);
    if (first.is_own_fault && !outages::is_planned(first.why.kind) && !outages::is_of_node(first.why.kind))
      ++o.relapses;
  }
  ++o.down;
  o.changed = date_in(o, now_);
  describe(o, first, past);
  const auto listed = std::ranges::find(o.resources, a.resource, &outages::affected_resource::resource);
  if (std::exchange(a.outage, o.id) != o.id && listed == o.resources.end()) {
    ++o.affected;
    ++(o.is_planned() ? a.planned : a.unplanned).count;
  }
  if (listed != o.resources.end() && listed->is == service_state::unwanted && o.given_up > 0) --o.given_up;
  if (listed != o.resources.end())
    *listed = {a.resource, listed->from};
  else if (o.resources.size() < outages::max_listed_resources)
    o.resources.push_back({a.resource, a.node});
  a.is = service_state::down;
  a.since = now_;
  add(a, past);
}

void follow_open_term(outages::availability& a) {
  if (!has_open_term(a.terms, a.node))
    a.node = std::ranges::find(a.terms, outages::term::open, &outages::term::until)->node;
}

void bookkeeper::leave(outages::availability& a, service_state next) {
  settle(a);
  auto& o = book_.edit(a.outage);
  a.is = next;
  if (next == service_state::serving) follow_open_term(a);
  const auto listed = std::ranges::find(o.resources, a.resource, &outages::affected_resource::resource);
  if (listed != o.resources.end()) {
    listed->is = next;
    if (next == service_state::serving) listed->to = a.node;
  }
  if (next == service_state::unwanted) o.given_up = std::min(o.given_up + 1, o.affected);
  o.active_at = s_.now();
  TROUPE_ASSERT(o.down > 0, "a resource that is down is counted in its outage");
  if (--o.down > 0) return;
  if (!o.counted.possible.empty()) o.changed = date_in(o, o.counted.possible.back().to);
  drop_open_steps(o);
  if (fails_over_in_pair(s_, a.resource)) fit_steps(o);
  update_places(s_, o, a.resource);
}

void bookkeeper::turn_unplanned(outages::availability& a, const onset& first, const outages::downtime& past) {
  const auto planned = a.outage;
  leave(a, service_state::down);
  enter(a, first, past);
  book_.edit(planned).continued_in = a.outage;
  book_.edit(a.outage).has_failures = true;
  turns_.push_back({a.resource, planned, a.outage});
}

void bookkeeper::commit() {
  for (const auto& [resource, from, to] : turns_) {
    if (book_.find(from)->is_over() || standing_of(s_, resource) == nullptr) continue;
    for (const auto& other : relatives_of(s_, resource).all) {
      const auto* known = s_.find(availability_key{other});
      if (known == nullptr || known->value.is != service_state::down || known->value.outage != from) continue;
      t_.update(availability_key{other}, [&](outages::availability& a) {
        leave(a, service_state::down);
        enter(a, {.why = book_.find(to)->why, .is_own_fault = false}, {}, to);
      });
    }
  }
  logs_.commit();
}

} // namespace troupe::cluster::outage_rules

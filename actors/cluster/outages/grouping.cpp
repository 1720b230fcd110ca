#include "actors/cluster/outages/grouping.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster::outage_rules {

namespace grouping_detail {

using outages::cause_kind;
using outages::record;

// An outage without a step for so long explains only the outages of its dependents.
bool is_recent(const state& s, const record& o) {
  return s.now() <= o.active_at + std::chrono::seconds{60};
}

class search {
public:
  search(const state& s, const outage_book& book, const outages::availability& a, const onset& first)
    : s_(s)
    , book_(book)
    , a_(a)
    , first_(first)
    , why_(first.why) {}

  [[nodiscard]] const record* run() const {
    if (outages::is_of_node(why_.kind) && first_.is_own_fault) return with_same_node();
    const bool is_planned = outages::is_planned(why_.kind);
    const auto is_same_request = [&](const record& o) {
      return o.why.kind == why_.kind && o.why.request == why_.request && (!o.is_over() || is_recent(s_, o));
    };
    if (const auto* same = is_planned && why_.request != log_index{} ? newest(is_same_request) : nullptr) return same;
    // A request explains a stop better than the outage of a neighbour.
    if (!is_planned || why_.kind == cause_kind::placement || first_.is_own_fault)
      if (const auto* related = of_relative()) return related;
    if (const auto* related = !is_planned && first_.back_for ? past_of_relative() : nullptr) return related;
    if (is_planned) return nullptr;
    const auto* same = newest([&](const record& o) {
      return !o.is_planned() && o.why.node == why_.node && o.why.resource == why_.resource && is_recent(s_, o) &&
             (first_.is_own_fault ? o.why.kind == why_.kind && !o.is_over() : true);
    });
    return same != nullptr || outages::is_of_node(why_.kind) ? same : relapse();
  }

private:
  template <class Test>
  [[nodiscard]] const record* newest(Test test) const {
    const auto all = book_.all();
    const auto found = std::ranges::find_if(all, [&](const record* o) { return test(*o); });
    return found != all.end() ? *found : nullptr;
  }

  [[nodiscard]] const record* outage_of(const resource_name& resource) const {
    const auto* known = resource != a_.resource ? s_.find(availability_key{resource}) : nullptr;
    return known != nullptr && known->value.is == outages::service_state::down ? book_.find(known->value.outage)
                                                                               : nullptr;
  }

  // The ranges of the two begins meet. Nodes without quorum stop their resources one after the other.
  [[nodiscard]] bool began_together(const record& o) const {
    const bool is_silence = o.why.kind == cause_kind::node_lost && why_.kind == cause_kind::node_lost;
    const auto slack = tolerate_of(s_) + (is_silence ? outages::span{} : time_to_stop(s_));
    const auto now = book_.now(o);
    return now - first_.age <= o.began + o.begin_range + slack &&
           o.began - slack <= now - first_.certain_for.value_or(first_.age);
  }

  [[nodiscard]] const record* with_same_node() const {
    const auto* configured = config::find_node(s_.config().value, why_.node);
    const auto* of_host = configured != nullptr ? outage_of(configured->runs_in) : nullptr;
    if (of_host != nullptr && !of_host->is_planned()) return of_host;
    return newest([&](const record& o) {
      // A resource that has served since has had a second outage.
      if (o.is_planned() || (o.id == a_.outage && o.is_over())) return false;
      // The failure of a resource explains the fencing of its node, but not a power loss.
      const bool follows = outages::is_of_node(o.why.kind) || why_.kind == cause_kind::node_fenced;
      return (outages::is_of_node(o.why.kind) && began_together(o)) ||
             (follows && !o.is_over() && names_node(o, why_.node) && is_recent(s_, o));
    });
  }

  [[nodiscard]] const record* of_relative() const {
    if (book_.ongoing().empty()) return nullptr;
    const auto related = relatives_of(s_, a_.resource);
    for (const auto& each : related.all) {
      const auto* o = outage_of(each);
      if (o == nullptr || (o->is_planned() && !outages::is_planned(why_.kind))) continue;
      if (is_recent(s_, *o) || related.dependencies.contains(each)) return o;
    }
    return nullptr;
  }

  // The log hears of an interruption that is over, so the outage of a relative at that time may be over too.
  [[nodiscard]] const record* past_of_relative() const {
    const auto related = relatives_of(s_, a_.resource).all;
    return newest([&](const record& o) {
      const auto now = book_.now(o);
      return !o.is_planned() && now - first_.age < o.changed && o.began < now - *first_.back_for &&
             std::ranges::any_of(
                 o.resources,
                 [&](const auto& each) {
                   return each.resource != a_.resource && std::ranges::contains(related, each.resource);
                 });
    });
  }

  [[nodiscard]] const record* relapse() const {
    const auto is_failure = [](const record* o) {
      return o != nullptr && !o->is_planned() && !outages::is_of_node(o->why.kind);
    };
    const auto* failed = why_.resource != a_.resource ? s_.find(availability_key{why_.resource}) : nullptr;
    const auto* o = failed != nullptr ? book_.find(failed->value.outage) : nullptr;
    if (!is_failure(o)) o = book_.find(a_.outage);
    // What the survivor of a pair reports of itself is no relapse of its peer's fault.
    if (o != nullptr && first_.back_for && o->why.node != why_.node) return nullptr;
    return is_failure(o) && s_.now() <= o->active_at + relapse_within ? o : nullptr;
  }

  const state& s_;
  const outage_book& book_;
  const outages::availability& a_;
  const onset& first_;
  const outages::cause& why_;
};

} // namespace grouping_detail

outages::record& outage_for(const state& s, outage_book& book, const outages::availability& a, const onset& first) {
  if (const auto* same = grouping_detail::search(s, book, a, first).run()) return book.edit(same->id);
  auto alike = book.ongoing();
  std::erase_if(alike,
                [&](const outages::record* o) { return o->is_planned() != outages::is_planned(first.why.kind); });
  if (alike.size() < outages::max_ongoing) return book.add(first.why);
  auto& newest = book.edit(alike.front()->id);
  newest.has_other_causes = true;
  return newest;
}

// A reboot shows only in a new session.
const outages::record* expiry_before_loss(const state& s, const outage_book& book, const node_name& lost) {
  const auto& m = *member_of(s, lost);
  for (const auto* o : book.all()) {
    const bool is_of_session = m.boot == s.index() ? !o->is_over() : o->entry.value >= m.session.value;
    if (o->why.kind == outages::cause_kind::lease_expired && o->why.node == lost && grouping_detail::is_recent(s, *o) &&
        is_of_session)
      return o;
  }
  return nullptr;
}

} // namespace troupe::cluster::outage_rules

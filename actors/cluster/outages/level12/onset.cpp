#include "actors/cluster/outages/level12/onset.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/outages/level12/quorum_gap.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules::level12 {

namespace onset_detail {

using command::directive_kind;
using outages::cause;
using outages::cause_kind;
using outages::uncertainty;

outages::span tolerate(const state& s) {
  return std::chrono::ceil<outages::span>(s.config().value.tolerate);
}

outages::span lost_alone(const state& s) {
  return 3 * tolerate(s);
}

outages::span boot_grace(const state& s) {
  return std::chrono::ceil<outages::span>(s.config().value.boot_grace);
}

// To the begin of a time without quorum. An ordinary election changes nothing.
void move_begin(onset& first, const std::optional<past_moment>& gap) {
  constexpr std::chrono::seconds negligible{1};
  if (!gap) return;
  const bool is_earlier = gap->age > first.age + negligible;
  if (is_earlier) first.age = gap->age;
  if (is_earlier || gap->is_estimated) first.doubt = uncertainty::estimated_begin;
}

bool maintenance_began_after(const state& s, std::optional<log_index> entry) {
  return entry && std::ranges::any_of(s.all<directive_key>(), [&](const auto& each) {
           return each.first.kind == directive_kind::maintenance && each.second.version > *entry;
         });
}

cause requested(cause_kind kind, const node_name& node, const resource_name& resource, const entry<directive>& by) {
  return {kind, node, resource, {}, by.value.owner, by.version};
}

std::optional<cause> drain_of(const state& s, const node_name& node) {
  if (const auto* all = s.find(directive_key{directive_kind::shutdown, ""}))
    return requested(cause_kind::cluster_shutdown, {}, {}, *all);
  if (is_drained_for_test(s, node)) return requested(cause_kind::standby, node, {}, *fencing_ordered(s, node));
  const auto* standby = s.find(directive_key{directive_kind::standby, node.text});
  if (standby == nullptr || standby->value.origin.kind == command::origin_kind::failure_policy) return std::nullopt;
  const auto* operation = find_operation(s, standby->value.origin.operation);
  const bool leaves = standby->value.origin.kind == command::origin_kind::node_shutdown ||
                      (operation != nullptr && std::holds_alternative<operations::leave>(operation->what));
  return requested(leaves ? cause_kind::node_shutdown : cause_kind::standby, node, {}, *standby);
}

// Collects what could explain a stop. The newest explanation wins, because requests and failures can be old.
class explanations {
public:
  explanations(const state& s, const node_name& node)
    : s_(s)
    , node_(node) {}

  void add_failures(const resource_name& r) {
    for_each_holder_of(s_, r, [&](const holder_key& key, const holder& h) {
      if (has_failed(h)) add_failure({r, key.node}, s_.version_of(key));
      if (const auto* m = member_of(s_, key.node); m != nullptr && !is_trusted(*m))
        add(s_.version_of(member_key{key.node}), {cause_kind::node_lost, key.node});
    });
    if (is_unfit(s_, r, node_)) add(s_.version_of(tracking_key{node_}), {cause_kind::address_unfit, node_, r});
  }

  // `on-fail = "standby"` stops resources that are not related to the failed one.
  void add_failure_policy() {
    const auto* standby = s_.find(directive_key{directive_kind::standby, node_.text});
    if (standby == nullptr) return;
    for (const auto& [key, found] : s_.all<failure_key>())
      if (key.node == node_) add_failure(key, found.version);
  }

  void add_requests(const resource_name& r) {
    for (const auto& subject : {r.text, group_of(s_, r)}) {
      if (subject.empty()) continue;
      const auto* move = s_.find(directive_key{directive_kind::move, subject});
      if (move != nullptr && move->value.to != node_) add_request(cause_kind::move, subject, *move);
      if (const auto* ban = s_.find(directive_key{directive_kind::ban, subject, node_}))
        add_request(cause_kind::move, subject, *ban);
    }
    if (const auto due = restart_due(s_, r, node_)) add(*due, {cause_kind::restart, node_, r, {}, {}, *due});
    const auto version = s_.version_of(configuration_key{});
    const auto* assigned = s_.find(assignment_key{r});
    bool reconfigured = assigned != nullptr && assigned->origin.cause == version;
    for_each_holder_of(s_, r, [&](const holder_key&, const holder& h) {
      reconfigured = reconfigured || h.definition != standing_of(s_, r)->defined_at;
    });
    const auto* kept = s_.find(kept_version_key{version});
    if (reconfigured)
      add(version, {cause_kind::configuration, {}, {}, {}, kept != nullptr ? kept->value.user : "", version});
  }

  void add_operations(const std::set<resource_name>& related) {
    for (const auto* open : open_operations(s_)) {
      const auto* restart = std::get_if<operations::restart>(&open->what);
      const auto* switchover = std::get_if<operations::switchover>(&open->what);
      if ((restart == nullptr && switchover == nullptr) || !open->admitted) continue;
      const auto& subject = restart != nullptr ? restart->subject : switchover->subject;
      if (std::ranges::none_of(s_.model().members(subject), [&](const auto& r) { return related.contains(r); }))
        continue;
      add(s_.version_of(operation_key{open->id}), {restart != nullptr ? cause_kind::restart : cause_kind::switchover,
                                                   node_,
                                                   resource_name{subject},
                                                   {},
                                                   open->owner,
                                                   open->id});
    }
  }

  [[nodiscard]] const std::optional<cause>& newest() const { return newest_; }

private:
  void add(log_index at, cause why) {
    if (newest_ && at < at_) return;
    at_ = at;
    newest_ = std::move(why);
  }
  void add_request(cause_kind kind, const std::string& subject, const entry<directive>& by) {
    if (by.value.origin.kind != command::origin_kind::operation)
      add(by.version, requested(kind, node_, resource_name{subject}, by));
  }
  void add_failure(const failure_key& key, log_index at) {
    const auto* found = s_.find(key);
    add(found != nullptr ? found->version : at,
        {cause_kind::resource_failed, key.node, key.resource, found != nullptr ? short_error(found->value.note) : ""});
  }

  const state& s_;
  const node_name& node_;
  log_index at_{};
  std::optional<cause> newest_;
};

} // namespace onset_detail

using onset_detail::cause_kind;
using onset_detail::uncertainty;

const relatives& onset_finder::relatives_of(const resource_name& resource) {
  if (!relatives_ || relatives_->first != resource)
    relatives_.emplace(resource, outage_rules::relatives_of(s_, resource));
  return relatives_->second;
}

outages::span onset_finder::age_of(stamp cluster_time) const {
  return std::clamp(span(cluster_time, s_.now()), outages::span{}, longest_age);
}

std::optional<outages::span> onset_finder::age_of_absence(const node_name& node) const {
  const auto* found = s_.find(absence_key{node});
  if (found == nullptr) return std::nullopt;
  return std::clamp(span(found->value.from, date_of(s_, s_.now())), outages::span{}, longest_age);
}

onset onset_finder::of_loss(const command::node_lost& c) const {
  const bool only_daemon = c_.from.why == reason::daemon_away;
  onset out{{only_daemon ? cause_kind::daemon_lost : cause_kind::node_lost, c.node},
            std::clamp(c.silence, outages::span{}, longest_age),
            only_daemon ? uncertainty::served_until_fenced : uncertainty::not_fenced};
  return since_quorum_gap(std::move(out));
}

// The leader knows a node's silence only since it has listened, and a lease lapses only with quorum. After a power
// cut, a node that stays off is lost or fenced as late as the end of boot-grace.
onset onset_finder::since_quorum_gap(onset first) const {
  const auto node = first.why.node;
  // A loss comes with a measured silence, and hides whether the node has reported in its session.
  auto slack = is_trusted(*member_of(s_, node)) ? time_to_stop(s_) : onset_detail::tolerate(s_);
  if (unheard_since_gap(s_, node)) slack = time_to_stop(s_) + onset_detail::boot_grace(s_);
  // If a lease was not renewed after the gap, later entries of its node are reports that waited for quorum.
  const bool is_unrenewed = first.why.kind == cause_kind::lease_expired && begin_of_gap(s_, first.age);
  const auto gap = begin_of_gap(s_, first.age, slack, is_unrenewed ? log_index{} : last_word_of(s_, node));
  if (!gap || gap->age <= first.age) return first;
  auto begin = is_unrenewed ? gap : begin_of_gap(s_, first.age, slack, last_report_of(s_, node));
  // A daemon that has restarted has forgotten for how long the node had been silent.
  if (begin && begin->is_estimated && first.why.kind != cause_kind::no_quorum)
    begin->age +=
        first.why.kind == cause_kind::lease_expired ? onset_detail::tolerate(s_) : onset_detail::lost_alone(s_);
  onset_detail::move_begin(first, begin);
  return first;
}

std::optional<onset> onset_finder::of_node(const node_name& node) const {
  if (const auto* c = std::get_if<command::node_lost>(&c_.what); c != nullptr && c->node == node) return of_loss(*c);
  if (const auto* c = std::get_if<command::suspected>(&c_.what); c != nullptr && c->node == node && !c->lifted)
    return since_quorum_gap({{cause_kind::node_lost, node}, onset_detail::tolerate(s_), uncertainty::not_fenced});
  if (const auto* c = std::get_if<command::fence_proof>(&c_.what); c != nullptr && c->target == node) {
    const auto* attempt = s_.find(attempt_key{node});
    const bool timed = attempt != nullptr && attempt->value.id == c->attempt;
    return since_quorum_gap({{cause_kind::node_fenced, node},
                             timed ? age_of(attempt->value.opened_at) : outages::span{},
                             timed ? uncertainty::none : uncertainty::estimated_begin});
  }
  const auto* c = std::get_if<command::node_joined>(&c_.what);
  if (c == nullptr || c->node != node || member_of(s_, node)->boot != s_.index()) return std::nullopt;
  onset out{{cause_kind::node_rebooted, node},
            age_of_absence(node).value_or(onset_detail::tolerate(s_)),
            uncertainty::estimated_begin};
  // A light node writes no log, and a daemon that has restarted without quorum has written since.
  onset_detail::move_begin(
      out, begin_of_gap(s_, out.age, age_of_absence(node) ? time_to_stop(s_) : onset_detail::boot_grace(s_)));
  return out;
}

// An instance that was not probed after the node's absence may have been down since.
std::optional<onset> onset_finder::of_instance(const resource_name& resource, const node_name& node) const {
  auto whole = of_node(node);
  if (whole && !std::holds_alternative<command::node_joined>(c_.what) && not_inventoried(s_, resource, node) &&
      unprobed_absence(s_, node))
    onset_detail::move_begin(*whole, past_moment{*age_of_absence(node), true});
  return whole;
}

onset onset_finder::of_probe(const node_name& node, const command::probed& p) const {
  const auto absent_for = age_of_absence(node);
  if (p.call.served_until == stamp{}) {
    onset out{{cause_kind::found_stopped, node, p.resource},
              absent_for.value_or(outages::span{}),
              uncertainty::estimated_begin};
    // The previous daemon may have ended after the gap, but before it could report its stops.
    if (absent_for) onset_detail::move_begin(out, begin_of_gap(s_, out.age, time_to_stop(s_)));
    return out;
  }
  const auto age = age_of(p.call.served_until);
  const bool lacked_quorum = (absent_for && age <= *absent_for + onset_detail::tolerate(s_)) || begin_of_gap(s_, age);
  if (lacked_quorum && p.found == command::finding::not_held) return {{cause_kind::no_quorum, node}, age};
  return {{cause_kind::found_stopped, node, p.resource}, age};
}

const command::report_item* onset_finder::item_about(const command::report& r, const resource_name& resource) {
  if (items_.empty())
    for (const auto& item : r.items)
      if (command::details_in(item) != nullptr)
        items_[std::visit([](const auto& i) { return i.resource; }, item)] = &item;
  return items_.contains(resource) ? items_.at(resource) : nullptr;
}

// The node's daemon has restarted during a long time without quorum, so it cannot report what its predecessor saw.
std::optional<onset> onset_finder::of_restart(const resource_name& resource, const node_name& node) const {
  const auto* c = std::get_if<command::node_joined>(&c_.what);
  if (c == nullptr || c->node != node || c_.from.why != reason::daemon_away) return std::nullopt;
  if (fails_over_in_pair(s_, resource)) return std::nullopt; // the node that serves it reports the gap
  const auto absent_for = age_of_absence(node);
  const auto gap = absent_for ? begin_of_gap(s_, *absent_for) : std::nullopt;
  const auto age = gap ? gap->age : absent_for.value_or(outages::span{});
  const auto* lease = s_.find(address_lease_key{node});
  // Only the node's daemon can remove the gate for a maintenance that has begun meanwhile.
  const bool is_leased = std::ranges::count(guarded_addresses(s_, node), resource, &holder_key::resource) > 0 ||
                         (lease != nullptr && is_address(s_, resource) &&
                          onset_detail::maintenance_began_after(s_, first_gap_within(s_, age)));
  // A daemon renews no lease before it has joined.
  const bool has_ended =
      is_leased
          ? std::max(lacked_quorum_for(s_, age), since_first_gap(s_, age)) > onset_detail::tolerate(s_)
          : lacked_quorum_for(s_, age) > time_to_stop(s_) && !is_address(s_, resource) && stops_without_quorum(s_);
  if (!has_ended) return std::nullopt;
  // A lone holder serves its addresses for as long as its daemon runs.
  const bool was_alone = is_leased && served_without_quorum(s_.model(), node, lease->value).contains(resource);
  return onset{{cause_kind::no_quorum, node}, was_alone ? *absent_for : age, uncertainty::estimated_begin};
}

std::optional<onset> onset_finder::past_interruption(const resource_name& resource, const node_name& node) {
  if (std::holds_alternative<command::report>(c_.what)) return evidence_about(resource, node);
  return is_address(s_, resource) ? of_restart(resource, node) : std::nullopt; // of others, the probe tells
}

std::optional<onset> onset_finder::before_replacement(const resource_name& resource, const node_name& node) {
  auto first = of_instance(resource, node);
  if (const auto* r = std::get_if<command::report>(&c_.what); r != nullptr && r->node == node)
    if (const auto* probe = std::get_if<command::probed>(item_about(*r, resource))) first = of_probe(node, *probe);
  const auto gap = first ? first_gap_within(s_, first->age) : std::nullopt;
  bool are_all_new = gap.has_value();
  const bool as_primary = needs_primary(s_, resource);
  for_each_holder_of(s_, resource, [&](const holder_key& key, const holder& h) {
    const bool is_replica = as_primary && h.role != config::role::promoted;
    are_all_new = are_all_new && (key.node == node || is_replica || s_.version_of(key) > *gap);
  });
  if (!are_all_new) return std::nullopt;
  first->doubt = uncertainty::estimated_begin;
  return first;
}

std::optional<onset> onset_finder::evidence_about(const resource_name& resource, const node_name& node) {
  if (auto whole = of_node(node)) return whole;
  const auto* r = std::get_if<command::report>(&c_.what);
  if (r == nullptr) return of_restart(resource, node);
  const auto* probe = r->node == node ? std::get_if<command::probed>(item_about(*r, resource)) : nullptr;
  if (probe == nullptr || probe->call.served_until == stamp{}) return std::nullopt;
  if (probe->found == command::finding::not_held) return of_probe(node, *probe);
  if (probe->found != command::finding::started || !is_address(s_, resource)) return std::nullopt;
  return onset{{cause_kind::no_quorum, node}, age_of(probe->call.served_until)};
}

onset onset_finder::of_report(const command::report& r, const resource_name& resource) {
  const auto* item = item_about(r, resource);
  onset out{{cause_kind::resource_failed, r.node, resource}};
  const auto take = [&](const auto& result) {
    out.why.error = short_error(result.note);
    out.age = result.call.served_until != stamp{} ? age_of(result.call.served_until) : result.call.elapsed;
  };
  if (const auto* probe = std::get_if<command::probed>(item)) out = of_probe(r.node, *probe);
  if (const auto* monitor = std::get_if<command::monitored>(item)) take(*monitor);
  if (const auto* done = std::get_if<command::act_done>(item)) take(*done);
  if (const auto* reload = std::get_if<command::reloaded>(item)) take(*reload);
  if (const auto* check = std::get_if<command::checked>(item)) {
    take(*check);
    if (check->result == command::check_result::pending) out.why.kind = cause_kind::unit_restarted;
  }
  if (!outages::is_of_node(out.why.kind) && in_maintenance(s_, resource, r.node, group_of(s_, resource)))
    out.why.kind = cause_kind::maintenance;
  return out;
}

outages::cause onset_finder::of_stop(const resource_name& resource, const node_name& node) {
  if (auto drain = onset_detail::drain_of(s_, node)) return std::move(*drain);
  const auto& related = relatives_of(resource).all;
  onset_detail::explanations found(s_, node);
  found.add_failure_policy();
  for (const auto& each : related) {
    found.add_failures(each);
    found.add_requests(each);
  }
  found.add_operations(related);
  return found.newest().value_or(
      outages::cause{.kind = cause_kind::placement, .request = s_.version_of(assignment_key{resource})});
}

onset onset_finder::of(const outages::availability& before) {
  if (auto whole = of_instance(before.resource, before.node)) return std::move(*whole);
  if (const auto target = arrival_of(s_, before.resource)) // of a live migration
    if (auto whole = of_instance(before.resource, target->node)) return std::move(*whole);
  if (served_in(c_.what) != nullptr) return {{cause_kind::lease_expired, before.node}, onset_detail::tolerate(s_)};
  if (const auto gap = unheard_since_gap(s_, before.node); gap && !std::holds_alternative<command::act>(c_.what))
    return since_quorum_gap({{cause_kind::no_quorum, before.node}});
  if (const auto* r = std::get_if<command::report>(&c_.what))
    return of_report(*r, failed_companion(s_, before.resource, before.node).value_or(before.resource));
  if (std::holds_alternative<command::address_report>(c_.what)) {
    const auto* lease = s_.find(address_lease_key{before.node});
    const auto lapsed = lease != nullptr && lease->value.lapsed_since != stamp{} ? lease->value.lapsed_since : s_.now();
    return since_quorum_gap({{cause_kind::lease_expired, before.node}, age_of(lapsed) + onset_detail::tolerate(s_)});
  }
  return {.why = of_stop(before.resource, before.node), .is_own_fault = false};
}

} // namespace troupe::cluster::outage_rules::level12

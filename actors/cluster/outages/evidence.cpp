#include "actors/cluster/outages/evidence.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/absences.hpp"
#include "actors/cluster/outages/outage_book.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "conf/stall_limit.hpp"

namespace troupe::cluster::outage_rules {

using outages::cause_kind;
using outages::uncertainty;

outages::span evidence::age_of(stamp cluster_time) const {
  return std::clamp(span(cluster_time, s_.now()), outages::span{}, longest_age);
}

// An operator may stop a service during maintenance, and the cluster cannot tell that from a failure.
outages::cause evidence::fault(cause_kind kind, const resource_name& resource, const node_name& node,
                               const std::string& note) const {
  const bool is_maintained = in_maintenance(s_, resource, node, group_of(s_, resource));
  return {is_maintained ? cause_kind::maintenance : kind, node, resource, short_error(note)};
}

// A node that nobody reaches counts as down. One whose host answers may serve until it is fenced.
std::optional<onset> evidence::of_node(const node_name& node) const {
  if (const auto* c = std::get_if<command::node_lost>(&c_.what); c != nullptr && c->node == node) {
    const bool only_daemon = c_.from.why == reason::daemon_away;
    const auto silence = std::clamp(c->silence, outages::span{}, longest_age);
    return onset{.why = {only_daemon ? cause_kind::daemon_lost : cause_kind::node_lost, node},
                 .age = silence,
                 .doubt = only_daemon ? uncertainty::served_until_fenced : uncertainty::not_fenced,
                 .certain_for = only_daemon || c->is_stalled ? std::nullopt : std::optional(silence)};
  }
  if (const auto* c = std::get_if<command::suspected>(&c_.what); c != nullptr && c->node == node && !c->lifted)
    return onset{{cause_kind::node_lost, node}, time_to_stop(s_), uncertainty::not_fenced};
  if (const auto* c = std::get_if<command::fence_proof>(&c_.what); c != nullptr && c->target == node) {
    const auto* attempt = s_.find(attempt_key{node});
    if (attempt != nullptr && attempt->value.id == c->attempt)
      return onset{{cause_kind::node_fenced, node}, age_of(attempt->value.opened_at)};
    return onset{{cause_kind::node_fenced, node}, time_to_stop(s_), uncertainty::estimated_begin};
  }
  const auto* c = std::get_if<command::node_joined>(&c_.what);
  if (c == nullptr || c->node != node || member_of(s_, node)->boot != s_.index()) return std::nullopt;
  return onset{.why = {cause_kind::node_rebooted, node},
               .doubt = uncertainty::estimated_begin,
               .certain_for = c->ended_by != stamp{} ? age_of(c->ended_by) : outages::span{}};
}

const command::report_item* evidence::item_about(const resource_name& resource, const node_name& node) {
  const auto* r = std::get_if<command::report>(&c_.what);
  if (r == nullptr || r->node != node) return nullptr;
  if (items_.empty())
    for (const auto& item : r->items) {
      const auto* call = command::details_in(item);
      if (call == nullptr) continue;
      auto& best = items_[std::visit([](const auto& i) { return i.resource; }, item)];
      if (best == nullptr || command::details_in(*best)->served_until == stamp{}) best = &item;
    }
  return items_.contains(resource) ? items_.at(resource) : nullptr;
}

std::optional<onset> evidence::of_item(const command::report_item& item, const node_name& node) const {
  const auto& resource = *std::visit([](const auto& i) { return &i.resource; }, item);
  const auto& call = *command::details_in(item);
  const bool is_dated = call.served_until != stamp{};
  onset out{.age = is_dated ? age_of(call.served_until) : call.elapsed,
            .certain_for = call.down_by != stamp{} ? age_of(call.down_by) : outages::span{}};
  const auto because = [&](cause_kind kind, const std::string& note = {}) {
    out.why = fault(kind, resource, node, note);
    return out;
  };
  const auto* probe = std::get_if<command::probed>(&item);
  const auto* done = std::get_if<command::act_done>(&item);
  // A node knows the very moment only if it has stopped the instance itself, or if its lease has run out.
  if ((probe != nullptr || done != nullptr) && is_dated && call.down_by == call.served_until) {
    out.why = {cause_kind::no_quorum, node};
    return out;
  }
  if (probe != nullptr) {
    because(cause_kind::found_stopped);
    return is_dated ? out : with_absence(s_, out, resource, node, true);
  }
  if (done != nullptr && done->end != command::act_end::ok) return because(cause_kind::resource_failed, done->note);
  if (const auto* m = std::get_if<command::monitored>(&item); m != nullptr && !m->healthy)
    return because(cause_kind::resource_failed, m->note);
  if (const auto* r = std::get_if<command::reloaded>(&item); r != nullptr && !r->ok)
    return because(cause_kind::resource_failed, r->note);
  const auto* check = std::get_if<command::checked>(&item);
  if (check == nullptr || check->result == command::check_result::passed) return std::nullopt;
  const bool is_pending = check->result == command::check_result::pending;
  return because(is_pending ? cause_kind::unit_restarted : cause_kind::resource_failed, check->note);
}

// How long ago the first voter's grant ran out. A majority may go on renewing the gate. So that lapse says nothing if
// no other voter has followed it, or was lost, in the time that a stalled one may take.
outages::span evidence::lapsed_for(const node_name& node) const {
  const auto* lease = s_.find(address_lease_key{node});
  if (lease == nullptr || lease->value.lapsed_since == stamp{}) return {};
  const auto* absent = s_.find(absence_key{node});
  const auto observed_until = absent != nullptr ? absent->value.from : steady_time(s_, s_.now());
  const auto alone_for = span(steady_time(s_, lease->value.lapsed_since), observed_until);
  return alone_for > conf::tolerated_freeze + 2 * time_to_stop(s_) ? outages::span{}
                                                                   : age_of(lease->value.lapsed_since);
}

// The gate was renewed until one lease before the first lapse, and has closed by the lapse that proves the expiry.
std::optional<onset> evidence::of_lease(const resource_name& resource, const node_name& node) const {
  const auto* c = std::get_if<command::address_report>(&c_.what);
  if (c == nullptr || std::holds_alternative<address::tracking_results>(c->what) ||
      (served_in(c_.what) == nullptr && holder_on(s_, resource, node) != nullptr))
    return std::nullopt;
  const auto lapsed = served_in(c_.what) == nullptr ? lapsed_for(node) : outages::span{};
  auto out = with_absence(s_, {{cause_kind::lease_expired, node}, lapsed + tolerate_of(s_)}, resource, node, false);
  // The voter of a pair has not observed its peer while it was absent itself.
  return served_in(c_.what) != nullptr ? with_absence(s_, std::move(out), resource, c->node, false) : out;
}

std::optional<onset> evidence::about(const resource_name& resource, const node_name& node) {
  if (auto whole = of_node(node))
    return with_absence(s_, std::move(*whole), resource, node, std::holds_alternative<command::node_lost>(c_.what));
  const auto* item = item_about(resource, node);
  if (item != nullptr) return of_item(*item, node);
  return served_in(c_.what) == nullptr ? of_lease(resource, node) : std::nullopt;
}

// A track with a weight is downtime only now that it moves the address. It may be a mere preference, so that time is
// not certain.
onset evidence::of_stop(const command::act& stop) const {
  onset out{.why = stop.why.value_or(outages::cause{cause_kind::placement}), .is_own_fault = false};
  const auto* configured = configured_definition(s_, stop.at.resource);
  if (out.why.kind != cause_kind::address_unfit || out.why.resource != stop.at.resource || configured == nullptr)
    return out;
  for (const auto& c : conditions_of(*configured)) {
    const auto* found = result_of(s_, stop.at.node, c.id);
    if (found == nullptr || found->is != address::verdict::failed || found->spells.empty()) continue;
    const auto& spell = found->spells.back();
    if (spell.passed_at == stamp{}) continue;
    out.age = std::max(out.age, age_of(spell.passed_at));
    out.is_own_fault = true;
  }
  return out;
}

// The target of a live migration has failed. It had no instance before the migration, and the source may still have it.
std::optional<onset> evidence::of_migration(const resource_name& resource, const node_name& source) {
  const auto target = arrival_of(s_, resource);
  auto out = target ? about(resource, target->node) : std::nullopt;
  if (const auto* held = holder_on(s_, resource, source); out && held != nullptr && held->open) {
    out->age = std::min(out->age, age_of(held->open->since));
    out->certain_for.reset();
  }
  return out;
}

onset evidence::of_end(const outages::availability& a, const node_name& node) {
  if (const auto* stop = std::get_if<command::act>(&c_.what)) return of_stop(*stop);
  if (auto own = about(a.resource, node).or_else([&] { return of_lease(a.resource, node); })) return std::move(*own);
  if (auto lost = of_migration(a.resource, node)) return std::move(*lost);
  if (const auto companion = failed_companion(s_, a.resource, node))
    return about(*companion, node).value_or(onset{fault(cause_kind::resource_failed, *companion, node)});
  if (const auto* failed = failed_condition(s_, a, node))
    return {fault(cause_kind::address_unfit, a.resource, node, failed->cause)};
  return {.why = {cause_kind::placement}, .is_own_fault = false};
}

// A new daemon cannot report that the gate of an address was closed. With quorum, a voter has logged the lapse.
std::optional<onset> evidence::of_restart(const resource_name& resource, const command::node_joined& joins) const {
  const auto& node = joins.node;
  const auto* absent = s_.find(absence_key{node});
  if (c_.from.why != reason::daemon_away || absent == nullptr) return std::nullopt;
  const auto* lease = s_.find(address_lease_key{node});
  const bool has_lapsed = lease != nullptr && !lease->value.lapsed_at.empty();
  const bool is_guarded = std::ranges::contains(guarded_addresses(s_, node), resource, &holder_key::resource);
  if (!absent->value.of_cluster) {
    if (!has_lapsed || !is_guarded || fails_over_in_pair(s_, resource)) return std::nullopt;
    const auto absent_for = span(absent->value.from, steady_time(s_, s_.now()));
    return onset{{cause_kind::lease_expired, node},
                 std::min(age_of(lease->value.lapsed_since) + tolerate_of(s_), absent_for)};
  }
  // Only the node's daemon can remove the gate for a maintenance that has begun meanwhile.
  const auto is_new_maintenance = [&](const auto& each) {
    return each.first.kind == command::directive_kind::maintenance && each.second.version > absent->value.entry;
  };
  if (!is_guarded && !has_lapsed && std::ranges::none_of(s_.all<directive_key>(), is_new_maintenance))
    return std::nullopt;
  auto out = with_absence(s_, {{cause_kind::no_quorum, node}}, resource, node, true);
  if (out.age <= tolerate_of(s_)) return std::nullopt;
  if (joins.ended_by != stamp{} && !fails_over_in_pair(s_, resource))
    out.certain_for = std::max(*out.certain_for, age_of(joins.ended_by + tolerate_of(s_)));
  return out;
}

std::optional<onset> evidence::of_interruption(const resource_name& resource, const node_name& node) {
  if (!is_address(s_, resource)) return std::nullopt;
  std::optional<onset> out;
  const auto* joins = std::get_if<command::node_joined>(&c_.what);
  if (const auto* probe = std::get_if<command::probed>(item_about(resource, node))) {
    if (probe->call.served_until != stamp{}) out = about(resource, node);
  } else if (joins != nullptr && joins->node == node) {
    out = of_restart(resource, *joins);
  }
  if (out) out->back_for = outages::span{};
  return out;
}

std::vector<onset> evidence::of_conditions(const outages::availability& a, const node_name& node,
                                           const address::tracking_results& results) const {
  std::vector<onset> out;
  for (const auto& c : vital_conditions(s_, a.resource)) {
    const auto found = std::ranges::find(results.conditions, c.id, &address::condition_result::id);
    if (found == results.conditions.end() || !c.applies_to(node) || !std::ranges::binary_search(a.passed, c.id))
      continue;
    for (const auto& spell : found->spells) {
      const bool lasts = spell.recovered_at == stamp{};
      if (lasts && found->is != address::verdict::failed) continue;
      const bool has_passed = spell.passed_at != stamp{};
      const onset first{.why = fault(cause_kind::address_unfit, a.resource, node, found->cause),
                        .age = age_of(has_passed ? spell.passed_at : spell.failed_at),
                        .doubt = has_passed ? uncertainty::none : uncertainty::estimated_begin,
                        .certain_for = age_of(spell.failed_at),
                        .back_for = lasts ? std::nullopt : std::optional(age_of(spell.recovered_at))};
      out.push_back(first);
    }
  }
  std::ranges::stable_sort(out, std::greater{}, &onset::age);
  return out;
}

// A start that is rejected at once, as with "not installed", leaves only a failure record.
std::optional<onset> evidence::of_setback(const outages::availability& a, const holder_key& key) const {
  if (std::holds_alternative<command::node_lost>(c_.what) || std::holds_alternative<command::node_joined>(c_.what)) {
    const auto lost = of_node(key.node);
    return lost && a.is == outages::service_state::down ? lost : std::nullopt;
  }
  const auto* held = s_.find(key);
  const auto* recorded = s_.find(failure_key{key.resource, key.node});
  const auto* report = std::get_if<command::report>(&c_.what);
  const bool has_failed_now = report != nullptr && report->node == key.node &&
                              (held != nullptr ? has_failed(held->value)
                                               : recorded != nullptr && recorded->version == s_.index() &&
                                                     recorded->value.operation == failed_operation::start);
  if (has_failed_now)
    return onset{
        fault(cause_kind::resource_failed, key.resource, key.node, recorded != nullptr ? recorded->value.note : "")};
  const auto* failed = held != nullptr && serves(s_, key, held->value, a) ? failed_condition(s_, a, key.node) : nullptr;
  if (failed == nullptr) return std::nullopt;
  return onset{fault(cause_kind::address_unfit, key.resource, key.node, failed->cause)};
}

} // namespace troupe::cluster::outage_rules

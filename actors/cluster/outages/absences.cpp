#include "actors/cluster/outages/absences.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/level12/quorum_gap.hpp"
#include "actors/cluster/outages/outage_book.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/consensus/options.hpp"
#include "messages/config/even_split.hpp"

namespace troupe::cluster::rules {

refusal check(const state&, const provenance& from, const command::quorum_regained& c) {
  const bool is_valid = !from.by.user && c.uncounted >= outages::span{} && c.uncounted <= c.missing &&
                        c.missing <= outage_rules::longest_age;
  return is_valid ? refusal::none : refusal::not_its_own;
}

void effect(transaction& t, const provenance&, const command::quorum_regained& c) {
  if (!t.now().has(feature::outage_ranges)) outage_rules::level12::note_quorum_gap(t, c);
}

} // namespace troupe::cluster::rules

namespace troupe::cluster::outage_rules {

namespace absence_detail {

using outages::absence;

// The last contact of one node precedes the end of quorum by the pause between idle writes, and by the time in which
// the others would have declared that node lost.
void set_alone_from(const state& s, absence& a, stamp last_contact, stamp gap_end) {
  const auto idle = a.is_estimated ? std::chrono::ceil<outages::span>(consensus::longest_idle_pause) : outages::span{};
  const auto alone_from = last_contact + idle + time_to_stop(s);
  if (a.alone_from == stamp{} && alone_from + time_to_stop(s) < gap_end) a.alone_from = alone_from;
}

// A node that was online knows better than a leader that was away.
void correct_guesses(transaction& t, stamp last_contact) {
  const auto& s = t.now();
  if (last_contact == stamp{}) return;
  const auto contact = steady_time(s, last_contact);
  for (auto [key, stored] : table<absence_key>(s.all<absence_key>())) {
    auto& a = stored.value;
    if (!a.is_guess || contact > a.to) continue;
    a.is_guess = false;
    a.from = std::max(a.from, contact);
    set_alone_from(s, a, a.from, a.to);
    t.put(key, std::move(a));
  }
}

// The log does not show how an even number of voters was split.
bool must_stop_without_quorum(const state& s, const resource_name& resource, const node_name& node) {
  const auto voters = s.constitution().voters.size();
  if (s.config().value.no_quorum != config::no_quorum_policy::stop || standing_of(s, resource) == nullptr ||
      left_alone(s, resource, node, group_of(s, resource)) || (is_address(s, resource) && voters < 3))
    return false;
  return voters % 2 == 1 || config::stopped_in_even_split(s.model()).contains(resource);
}

// The survivor of two voters has taken the other's vote away by now.
bool is_needed_for_quorum(const state& s, const node_name& node) {
  const auto voters = config::electors(s.config().value);
  return voters.size() <= 2 && std::ranges::contains(voters, node);
}

} // namespace absence_detail

void note_absence(transaction& t, const command::command& c) {
  const auto& s = t.now();
  if (!s.has(feature::outage_ranges)) return level12::note_absence(t, c);
  const auto* joins = std::get_if<command::node_joined>(&c.what);
  if (joins == nullptr || !is_present(*member_of(s, joins->node))) return;
  const auto now = steady_time(s, s.now());
  const bool has_rebooted = member_of(s, joins->node)->boot_mark != joins->boot;
  const bool knows_contact = joins->last_contact != stamp{} && joins->last_contact <= s.now();
  if (knows_contact && acting_session(s, joins->node)) absence_detail::correct_guesses(t, joins->last_contact);
  const auto* before = s.find(absence_key{joins->node});
  if (!knows_contact && !has_rebooted && c.from.why != reason::daemon_away) return;
  // A new daemon on a light node knows only that it was not declared lost.
  const auto unnoticed =
      has_rebooted ? time_to_stop(s) : std::chrono::ceil<outages::span>(s.config().value.restart_grace);
  auto a = before != nullptr ? before->value : outages::absence{joins->node, now, now, t.at()};
  if (knows_contact)
    a.from = std::min(a.from, std::max(steady_time(s, joins->last_contact), now - longest_age));
  else if (before == nullptr || a.is_estimated)
    a.from -= unnoticed;
  a.is_estimated = false;
  t.put(absence_key{joins->node}, std::move(a));
}

// An ordinary election is too short for a lease to run out, or for a node to stop anything.
void note_quorum_gap(transaction& t, const command::quorum_regained& c) {
  const auto& s = t.now();
  if (!c.is_estimated && c.missing <= tolerate_of(s)) return;
  const auto now = steady_time(s, s.now());
  std::set<node_name> nodes;
  for (const auto& [key, held] : s.all<holder_key>()) nodes.insert(key.node);
  for (const auto& node : nodes) {
    const auto* m = member_of(s, node);
    const auto* before = s.find(absence_key{node});
    // The leader still follows the host of a daemon that has announced its absence.
    if (m == nullptr || !is_present(*m) || (std::holds_alternative<detached>(m->here) && !c.is_estimated)) continue;
    auto a = before != nullptr ? before->value
                               : outages::absence{.node = node, .from = now - c.missing, .is_guess = c.was_away};
    if (before == nullptr || !a.is_guess) a.to = now;
    a.entry = t.at();
    a.of_cluster = true;
    a.is_estimated = a.is_estimated || c.is_estimated;
    if (!c.was_away && acting_session(s, node)) absence_detail::set_alone_from(s, a, now - c.missing, now);
    t.put(absence_key{node}, std::move(a));
  }
}

void end_absences(transaction& t, const command::command& c) {
  const auto& s = t.now();
  if (s.all<absence_key>().empty()) return;
  const auto* report = std::get_if<command::report>(&c.what);
  if (report != nullptr && report->confirms != log_index{}) absence_detail::correct_guesses(t, report->last_contact);
  std::vector<absence_key> ended;
  for (const auto& [key, stored] : s.all<absence_key>()) {
    const auto* m = member_of(s, key.node);
    const bool confirms = report != nullptr && report->node == key.node && report->confirms == stored.value.entry;
    if (confirms || m == nullptr || !is_present(*m)) ended.push_back(key);
  }
  for (const auto& key : ended) t.erase(key);
}

onset with_absence(const state& s, onset first, const resource_name& resource, const node_name& node, bool is_timed) {
  const auto* stored = s.find(absence_key{node});
  if (stored == nullptr) return first;
  const auto& a = stored->value;
  const auto now = steady_time(s, s.now());
  // The node may have ended before quorum did, too late to be missed.
  const bool has_joined = member_of(s, node)->session.value >= a.entry.value;
  const auto unnoticed = has_joined || (is_timed && !a.is_estimated)     ? outages::span{}
                         : is_address(s, resource)                       ? tolerate_of(s)
                         : absence_detail::is_needed_for_quorum(s, node) ? outages::span{}
                                                                         : time_to_stop(s);
  const auto age = std::min(span(a.from, now) + unnoticed, longest_age);
  if (age > first.age + std::chrono::seconds{1}) first.doubt = outages::uncertainty::estimated_begin;
  first.age = std::max(first.age, age);
  if (!first.certain_for) return first;
  if (fails_over_in_pair(s, resource))
    first.certain_for = outages::span{}; // the peer may have served it
  else if (a.alone_from != stamp{} && absence_detail::must_stop_without_quorum(s, resource, node))
    first.certain_for = std::max(*first.certain_for, span(a.alone_from + time_to_stop(s), now));
  return first;
}

} // namespace troupe::cluster::outage_rules

#include "actors/supervisor/node_loss/departures.hpp"

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/requests/resources_to_stop.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"
#include "messages/level.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace departure_detail {

bool is_online(const cluster::state& s, const node_name& node) {
  return cluster::acting_session(s, node).has_value();
}

// Half of the voters need a new proof for each other voter, also for one that is long dead.
bool is_gone_without_proof(const cluster::state& s, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  return m != nullptr && cluster::is_lost_or_dead(*m) && !cluster::death_can_be_proved_again(s, node);
}

// The node has returned from a shutdown, and is about to lift the standby of that shutdown.
bool has_old_standby(const cluster::state& s, const node_name& node) {
  const cluster::directive_key standby{command::directive_kind::standby, node.text};
  return cluster::has_own_standby(s, node) && s.version_of(standby).value < cluster::member_of(s, node)->session.value;
}

} // namespace departure_detail

bool is_leaving(const cluster::state& s, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  // The standby of a detached node may have been lifted in its last moment.
  return cluster::leaves_alone(s, node) || (m != nullptr && std::holds_alternative<cluster::detached>(m->here));
}

bool can_lead(const cluster::state& s, const node_name& node) {
  const auto& c = s.config().value;
  return departure_detail::is_online(s, node) && !config::is_restricted(c, node) && !config::is_witness(c, node);
}

bool departures::shuts_down(const node_name& node) const {
  if (node == drained_) return true;
  return is_leaving(s_, node) && !(departure_detail::is_online(s_, node) && cluster::has_resources_to_stop(s_, node));
}

// A voter counts only if quorum depends on it. The request can fail for days, and a pair needs both votes meanwhile.
bool departures::is_fenced_next(const node_name& node) const {
  if (std::ranges::count(s_.constitution().voters, node, &voter::node) > 0) return cluster::gives_up_vote(s_, node);
  return cluster::fencing_ordered(s_, node) != nullptr;
}

bool departures::departs(const node_name& node) const {
  return shuts_down(node) || is_fenced_next(node) || departure_detail::is_gone_without_proof(s_, node);
}

bool departures::remains(const node_name& node) const {
  return departure_detail::is_online(s_, node) && !departs(node);
}

bool departures::may_end_quorum(const node_name& node) const {
  using namespace departure_detail;
  return is_online(s_, node) && (is_fenced_next(node) || (shuts_down(node) && !has_old_standby(s_, node)));
}

bool departures::has_majority(const std::vector<voter>& all) const {
  return 2 * std::ranges::count_if(all, [&](const voter& v) { return remains(v.node); }) > std::ssize(all);
}

bool departures::leave_a_leader(const std::vector<voter>& all) const {
  return std::ranges::any_of(
      all, [&](const voter& v) { return can_lead(s_, v.node) && remains(v.node) && !is_leaving(s_, v.node); });
}

bool departures::end_quorum_of(const std::vector<voter>& all) const {
  return std::ranges::any_of(all, [&](const voter& v) { return may_end_quorum(v.node); }) && !has_majority(all);
}

std::vector<voter> departures::remove_from(std::vector<voter> all) const {
  const auto remove_first = [&](const auto& test) {
    const auto found = std::ranges::find_if(all, test, &voter::node);
    if (found == all.end()) return false;
    all.erase(found);
    return true;
  };
  const auto is_departing = [&](const node_name& node) { return departs(node); };
  const auto is_offline = [&](const node_name& node) { return !departure_detail::is_online(s_, node); };
  // If all nodes shut down or are to be fenced, they keep their votes, so that any majority can start again.
  auto unfenced = all;
  std::erase_if(unfenced, [&](const voter& v) { return cluster::fencing_ordered(s_, v.node) != nullptr; });
  if (end_quorum_of(all) && leave_a_leader(unfenced)) {
    // Offline voters go first. A departing voter is the more likely one to return soon.
    while (!has_majority(all)) {
      const bool removed = remove_first(is_offline) || remove_first(is_departing);
      TROUPE_ASSERT(removed, "the voters that remain are a majority of themselves");
    }
  }
  if (all.size() % 2 == 0) remove_first(is_departing);
  return all;
}

bool departures::must_wait(const std::vector<voter>& next) const {
  const auto& present = s_.constitution().voters;
  const auto is_waiting = [&](const voter& v) { return departure_detail::is_online(s_, v.node) && shuts_down(v.node); };
  const auto may_lose_power = [&](const voter& v) {
    return remains(v.node) &&
           (s_.now() < cluster::member_of(s_, v.node)->acts_from || cluster::is_being_fenced(s_, v.node));
  };
  const auto is_safe = [&](const voter& v) { return remains(v.node) && !may_lose_power(v); };
  return std::ranges::any_of(present, is_waiting) && std::ranges::any_of(next, may_lose_power) &&
         2 * std::ranges::count_if(next, is_safe) <= std::ssize(next);
}

} // namespace troupe::supervisor

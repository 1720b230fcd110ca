#include "actors/supervisor/node_loss/fence_queue.hpp"

#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/fencing/last_resort.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "messages/config/sites.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

using namespace cluster;

std::string obstacle_text(const cluster::fence_obstacle& obstacle, const node_name& target) {
  using cause = cluster::fence_obstacle::kind;
  const auto& other = obstacle.node.text;
  auto postponed = fmt::format("fencing of {} is postponed: ", target.text);
  switch (obstacle.why) {
  case cause::executor_is_target: return postponed + fmt::format("{} is being fenced, and cannot fence", other);
  case cause::target_is_executor: return postponed + fmt::format("{} is fencing {}", target.text, other);
  case cause::other_fencing: return postponed + fmt::format("{} is being fenced, and quorum needs one of them", other);
  case cause::late_off: return postponed + fmt::format("an earlier fence action may still power off {}", other);
  case cause::powering_on: return postponed + fmt::format("{} has just fenced {}", target.text, other);
  case cause::voter_rebooting: return postponed + fmt::format("waiting up to boot-grace for {} to rejoin", other);
  case cause::giving_up_vote: return postponed + fmt::format("{} first gives up its vote, so that quorum holds", other);
  }
  return postponed;
}

std::string quorum_loss_text(const node_name& target) {
  return fmt::format("{0} is not fenced after a failed stop: it would stay off, and the cluster would lose quorum. "
                     "Start the offline nodes, or fix the cause and run `troupe cleanup --node {0}`",
                     target.text);
}

// The log keeps such a node as `left`, so fence_conflict_or_delay() does not see that it is rebooting.
static bool was_fenced_after_leaving(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  const auto* last = s.find(attempt_key{node});
  if (m == nullptr || last == nullptr || last->value.boot != m->boot) return false;
  return std::holds_alternative<cluster::left>(m->here) &&
         (last->value.ended == attempt::end::open || s.now() < m->acts_from + s.config().value.boot_grace);
}

std::optional<node_name> missing_vote(const cluster::state& s, const command::fence_attempt& wanted,
                                      const std::vector<node_name>& silent) {
  if (!cluster::costs_a_vote(s, wanted)) return std::nullopt;
  auto voting = cluster::other_online_voters(s, wanted.target);
  std::erase_if(voting, [&](const node_name& node) { return std::ranges::count(silent, node) > 0; });
  if (2 * voting.size() > s.constitution().voters.size()) return std::nullopt;
  for (const auto& node : config::electors(s.config().value))
    if (node != wanted.target && cluster::acting_session(s, node) && std::ranges::count(voting, node) == 0) return node;
  for (const auto& each : s.constitution().voters)
    if (was_fenced_after_leaving(s, each.node)) return each.node;
  return std::nullopt;
}

// For a lost voter that is known to be alive: an offline voter without which quorum holds only by the target's vote.
static std::optional<node_name> vote_replaced_by(const state& s, const node_name& target) {
  const auto& voters = s.constitution().voters;
  if (!std::ranges::contains(voters, target, &voter::node) ||
      2 * other_online_voters(s, target).size() >= voters.size())
    return std::nullopt;
  for (const auto& each : voters)
    if (each.node != target && !acting_session(s, each.node)) return each.node;
  return std::nullopt;
}

static bool awaits_proof(const state& s, const node_name& node) {
  const auto* row = s.find(attempt_key{node});
  return (row != nullptr && row->value.ended == attempt::end::open) || needs_proof(s, node);
}

// Each node makes one call at a time to a device, so a second target is better served by another node.
static bool is_busy(const state& s, const fencing::route& way, const node_name& target,
                    const std::vector<command::fence_attempt>& proposed) {
  std::vector<std::pair<node_name, std::uint32_t>> calls; // target and level
  for (const auto& a : proposed)
    if (a.executor == way.executor) calls.emplace_back(a.target, a.level);
  for (const auto& [key, a] : s.all<attempt_key>())
    if (a.value.executor == way.executor && a.value.ended == attempt::end::open)
      calls.emplace_back(key.target, a.value.level);
  for (const auto& [key, plug] : s.all<plug_key>())
    if (const auto& pending = plug.value.power_on;
        pending && pending->executor == way.executor && !acting_session(s, key.target))
      if (const auto* device = power_device_of(s.config().value, key)) calls.emplace_back(key.target, device->level);
  std::erase_if(calls, [&](const auto& call) { return call.first == target || call.second != way.level; });
  return !calls.empty() && std::ranges::any_of(s.config().value.devices, [&](const config::fence_device& d) {
    const auto covers = [&](const node_name& node) { return std::ranges::binary_search(d.targets, node); };
    return d.level == way.level && covers(target) &&
           std::ranges::any_of(calls, [&](const auto& call) { return covers(call.first); });
  });
}

// The leader comes first, because it surely hears of the attempt.
static std::vector<node_name> executors_of(const state& s, const node_name& leader, const node_name& target) {
  std::vector<node_name> all;
  for (const auto& [key, m] : s.all<member_key>())
    if (key.node != target && can_execute_fencing(s, key.node)) all.push_back(key.node);
  std::stable_partition(all.begin(), all.end(), [&](auto& n) { return n == leader; });
  std::stable_partition(all.begin(), all.end(), [&](auto& n) { return !is_being_fenced(s, n); });
  if (worth_shutting_out(s, target)) // to take a key away one needs a key
    std::stable_partition(all.begin(), all.end(), [&](auto& n) { return access_of(s, n).is == access::in; });
  return all;
}

bool fence_plan::is_silent(const view& v, const node_name& node) const {
  return responding_ && node != v.self && std::ranges::count(*responding_, node) == 0;
}

// The routes that may be used now. If there are none, the reason is recorded.
std::vector<fencing::route_option> fence_plan::open_routes(const view& v, const std::set<std::uint32_t>& levels,
                                                           instant now) {
  std::vector<command::fence_attempt> proposed;
  for (const auto& [target, p] : paces_)
    if (p.pending && target != v.target) proposed.push_back(*p.pending);
  // Only the winner of an even split reports a loss as a result, and its proofs make it the leader. Any other node
  // would power the target off again. A failed attempt rewrites the record, so it is read only before the first one.
  auto& proved = paces_[v.target].proved_by_leader;
  proved = v.lost && (proved || (v.last == nullptr && v.s.find(member_key{v.target})->origin.why == reason::result));
  auto time = cluster_time(now);
  // A last resort harms other machines. A fence test or the reboot of an empty node is not worth that.
  const bool is_needed = needs_proof(v.s, v.target) || (v.order != nullptr && !acting_session(v.s, v.target));
  std::vector<fencing::route_option> able;
  std::optional<fence_obstacle> shortest;
  for (const auto& node : executors_of(v.s, v.self, v.target)) {
    if (bugs_.keeps_executor && !able.empty()) break;
    const bool dropped_out =
        v.last != nullptr && v.last->value.executor == node && v.last->value.ended == attempt::end::executor_lost;
    const bool doubtful = dropped_out || awaits_proof(v.s, node) || is_silent(v, node);
    for (auto level : levels) {
      const bool last_resort = fencing::is_last_resort(v.s.config().value.devices, v.target, level);
      if (last_resort && !is_needed) continue;
      auto obstacle = fence_conflict_or_delay(v.s, {v.target, v.node.boot, node, *acting_session(v.s, node), level},
                                              time, proposed);
      if (!obstacle || bugs_.ignores_conflicts) {
        const fencing::route way{level, node};
        // An operator's test of a distrusted plug must not go to another level.
        const bool fails = fencing::is_known_to_fail(v.s, way, v.target) && !would_test_plugs(v.s, v.target, level);
        able.push_back(
            {way, doubtful, fails, is_busy(v.s, way, v.target, proposed), proved && node == v.self, last_resort});
      } else if (!shortest || obstacle->until.value_or(stamp::max()) < shortest->until.value_or(stamp::max())) {
        shortest = obstacle;
      }
    }
  }
  if (!able.empty()) return able;
  if (!shortest) {
    wait(v, fence_wait::no_executor, "no online node can fence it");
    return able;
  }
  if (shortest->until) wake_at(now + (*shortest->until - time));
  if (!proposed.empty()) wake_at(now + propose_fencing_again); // a proposal may be dropped without a change of state
  wait(v, shortest->until ? fence_wait::pausing : fence_wait::queued, obstacle_text(*shortest, v.target));
  return able;
}

// Of a lost node that holds nothing. If its whole site is unreachable, a retry could succeed only when the link
// returns, and would then power off a healthy node that is about to rejoin.
void fence_plan::consider_reboot(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  const auto& c = v.s.config().value;
  const auto site = config::nodes_in(c, config::site_of(c, v.target));
  count_end(v, p, now);
  bool offline = p.rounds > 0 && site.size() > 1 &&
                 std::ranges::none_of(site, [&](const node_name& n) { return is_trusted(*member_of(v.s, n)); });
  if (std::exchange(p.site_offline, offline)) p.not_before = now + c.boot_grace;
  if (!offline) consider_attempt(v, p, now, out);
}

// An open attempt blocks all actions on its target. So the retries of a request for a healthy node leave room for them.
bool fence_plan::waits_for_actions(const view& v, pace& p, instant now) {
  if (v.order == nullptr || v.last == nullptr) return false;
  if (has_test_gate(v.s, v.target)) return false;
  if (!acting_session(v.s, v.target) || needs_proof(v.s, v.target) || cluster_time(now) < v.node.acts_from)
    return false;
  const bool is_acting = any_holder_on(
      v.s, v.target, [&](const holder_key&, const holder& h) { return h.open && h.open->id > v.last->value.id; });
  if (std::exchange(p.target_acts, is_acting)) p.idle_since = now;
  const auto limit = p.not_before + longest_wait_for_actions;
  const auto until = is_acting ? limit : std::min(limit, p.idle_since + idle_before_retry);
  if (now >= until) return false;
  wake_at(until);
  wait(v, fence_wait::pausing, fmt::format("the next attempt begins when no action is running on {}", v.target.text));
  return true;
}

bool fence_plan::waits_for_quorum(const view& v, pace& p, const command::fence_attempt& wanted, instant now) {
  if (bugs_.ignores_conflicts) return false;
  if (v.order == nullptr && costs_a_vote(v.s, wanted) && fencing_would_end_quorum(v.s, v.target)) {
    wait(v, fence_wait::costs_quorum, quorum_loss_text(v.target));
    return true;
  }
  std::vector<node_name> silent;
  for (const auto& each : v.s.constitution().voters)
    if (is_silent(v, each.node)) silent.push_back(each.node);
  const bool is_back = v.lost && (v.target == v.self || (responding_ && !is_silent(v, v.target)));
  auto missing = is_back ? vote_replaced_by(v.s, v.target) : missing_vote(v.s, wanted, silent);
  if (!missing) {
    p.vote_missing_since.reset();
    return false;
  }
  // A power cycle never risks quorum, and only an operator ends it for good.
  const bool ends_quorum = is_back && stays_off_when_fenced(v.s, v.target);
  const bool urgent = v.order != nullptr || (needs_proof(v.s, v.target) && !ends_quorum);
  if (urgent) {
    if (!p.vote_missing_since) p.vote_missing_since = now;
    auto until = *p.vote_missing_since + v.s.config().value.boot_grace;
    if (now >= until) return false;
    wake_at(until);
  }
  wait(v, urgent ? fence_wait::pausing : fence_wait::queued,
       fmt::format("fencing of {} is postponed: quorum needs the vote of {}", v.target.text, missing->text));
  return true;
}

} // namespace troupe::supervisor

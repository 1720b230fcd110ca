#include "actors/supervisor/node_loss/election.hpp"

#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/supervisor/node_loss/departures.hpp"
#include "actors/supervisor/node_loss/site_votes.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/trust.hpp"
#include "messages/level.hpp"

#include <algorithm>

namespace troupe::supervisor {

static const voter* find(std::span<const voter> among, const node_name& node) {
  auto it = std::ranges::find(among, node, &voter::node);
  return it == among.end() ? nullptr : &*it;
}

static bool takes_part(const cluster::state& s, const node_name& node) {
  auto* m = cluster::member_of(s, node);
  return m && m->configured && cluster::is_trusted(*m);
}

static bool all_can_be_fenced(const config::cluster& c, const std::vector<voter>& voters) {
  return std::ranges::all_of(voters, [&](const voter& v) { return config::can_be_proved_dead(c, v.node); });
}

// Half of these voters can continue after the loss of the others.
static bool need_no_witness(const config::cluster& c, const std::vector<voter>& voters) {
  // A lost site takes its devices along in any case. The other site then needs half of the votes for a confirmation.
  bool by_confirmation = config::has_several_sites(c) && c.fencing != config::fencing_policy::off && !voters.empty();
  return by_confirmation || all_can_be_fenced(c, voters);
}

// `even` is a part of the odd number `wanted`. A cluster also shrinks to these sets, so refusing them would let a reboot
// cost a vote: all voters but the witness, and a pair.
static bool is_useful_even_number(const cluster::state& s, const std::vector<node_name>& wanted,
                                  const std::vector<voter>& even) {
  auto& c = s.config().value;
  auto is_witness = [&](const node_name& node) { return config::is_witness(c, node); };
  if (std::ranges::any_of(even, is_witness, &voter::node)) return false;
  bool lacks_only_witness = even.size() + 1 == wanted.size() && std::ranges::any_of(wanted, is_witness);
  return lacks_only_witness ? need_no_witness(c, even) : even.size() == 2 && all_can_be_fenced(c, even);
}

// Silence is no proof of death, and nothing else proves a witness dead. So while there is a majority it goes, where half of
// the others may go on alone once the rest is proved dead. It votes again when it is back.
static void let_witness_go(const cluster::state& s, std::vector<voter>& next) {
  auto& c = s.config().value;
  auto gone = std::ranges::find_if(next, [&](const voter& v) {
    auto* m = cluster::member_of(s, v.node);
    return config::is_witness(c, v.node) && m && cluster::is_written_off(*m);
  });
  if (gone == next.end() || next.size() % 2 == 0) return;
  auto others = next;
  std::erase(others, *gone);
  if (need_no_witness(c, others)) next = std::move(others);
}

// The voters before any of them departs.
static std::vector<voter> seated_voters(const cluster::state& s, std::span<const voter> candidates,
                                        const departures& leaving) {
  auto& present = s.constitution().voters;
  auto& c = s.config().value;
  auto wanted = config::electors(c);
  bool stretched = config::has_several_sites(c);
  if (stretched) wanted = with_substitutes(s, std::move(wanted), candidates);
  std::vector<voter> next, newcomers;
  // With a voter offline, quorum could depend on a newcomer that is about to lose its power.
  bool is_degraded = !std::ranges::all_of(present, [&](const voter& v) { return takes_part(s, v.node); });
  for (auto& node : wanted) {
    auto* votes = find(present, node);
    auto* could = takes_part(s, node) ? find(candidates, node) : nullptr;
    if (could && votes)
      next.push_back(*could); // with another journal
    else if (votes)
      next.push_back(*votes);
    else if (could && !is_leaving(s, node) && !(is_degraded && cluster::off_may_arrive(s, node)))
      newcomers.push_back(*could);
  }
  // The last of an even number raises the majority, which helps only where half of the voters can continue, or where
  // it takes over from a departing voter.
  auto all = next;
  all.insert(all.end(), newcomers.begin(), newcomers.end());
  bool takes_over = leaving.end_quorum() && leaving.leave_a_leader(all);
  if (wanted.size() % 2 == 1 && all.size() % 2 == 0 && !newcomers.empty() && all.size() > present.size() &&
      !takes_over && !is_useful_even_number(s, wanted, all))
    stretched ? postpone_one_newcomer(c, next, newcomers) : newcomers.pop_back();
  next.insert(next.end(), newcomers.begin(), newcomers.end());
  // Of those who are to go the ones that are here stay first, with the journals that they have.
  for (bool here : {true, false})
    for (auto& v : present) {
      if (next.size() >= std::min(present.size(), wanted.size())) break;
      if (find(next, v.node) || takes_part(s, v.node) != here) continue;
      // A removed node never votes again. Without it, half of the others can continue after fencing the rest.
      if (cluster::member_of(s, v.node) == nullptr) continue;
      auto* could = here ? find(candidates, v.node) : nullptr;
      next.push_back(could ? *could : v);
    }
  std::ranges::sort(next);
  let_witness_go(s, next);
  return next;
}

static bool is_usable(const config::cluster& c, const std::vector<voter>& voters) {
  return fault_of(voters).empty() &&
         !std::ranges::all_of(voters, [&](const voter& v) { return config::is_restricted(c, v.node); });
}

std::vector<voter> wanted_voters(const cluster::state& s, std::span<const voter> candidates) {
  auto& present = s.constitution().voters;
  const departures leaving(s);
  auto seated = seated_voters(s, candidates, leaving);
  auto next = leaving.remove_from(seated);
  bool waits = next != seated && leaving.must_wait(next);
  return !waits && is_usable(s.config().value, next) ? next : present;
}

bool shutdown_needs_election(const cluster::state& s, const node_name& node) {
  auto& present = s.constitution().voters;
  if (find(present, node) == nullptr) return false;
  // Only the leader knows the journals of the other nodes. Any unused number serves here.
  std::vector<voter> candidates;
  journal_id journal{};
  for (auto& n : s.config().value.nodes) {
    if (find(present, n.name) != nullptr) continue;
    do ++journal.value;
    while (std::ranges::count(present, journal, &voter::journal) > 0);
    candidates.push_back({n.name, journal});
  }
  const departures leaving(s, node);
  auto seated = seated_voters(s, candidates, leaving);
  auto next = leaving.remove_from(seated);
  // A newcomer's vote helps only once it is elected.
  const bool costs_quorum = next != seated || leaving.end_quorum();
  return costs_quorum && next != present && leaving.leave_a_leader(next) && is_usable(s.config().value, next);
}

// How many of them may be lost before they are no majority; below 0: they are none.
static std::ptrdiff_t to_spare(const std::vector<voter>& voters, const std::vector<voter>& present, const following& f,
                               duration quiet) {
  auto is_well = [&](const voter& v) {
    if (v.node == f.leader) return true;
    auto m = std::ranges::find(f.members, v.node, &consensus::member_contact::node);
    bool has_it = m != f.members.end() && (!m->learner || std::ranges::find(present, v) == present.end());
    return has_it && m->heard && f.now < *m->heard + quiet;
  };
  return std::ranges::count_if(voters, is_well) - std::ssize(voters) / 2 - 1;
}

bool may_be_elected(const std::vector<voter>& next, const std::vector<voter>& present, const following& f,
                    duration quiet) {
  for (auto& v : next) {
    if (std::ranges::find(present, v) != present.end()) continue;
    auto m = std::ranges::find(f.members, v.node, &consensus::member_contact::node);
    bool heard = m != f.members.end() && m->heard && f.now < *m->heard + quiet;
    if (!heard || m->applied.value + newcomer_may_lag < f.chosen.value) return false;
  }
  auto spare = to_spare(next, present, f, quiet);
  auto spare_at_best = (std::ssize(next) - 1) / 2;
  return spare >= std::min(to_spare(present, present, f, quiet), spare_at_best) && spare >= 0;
}

} // namespace troupe::supervisor

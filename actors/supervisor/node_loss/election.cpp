#include "actors/supervisor/node_loss/election.hpp"

#include "actors/cluster/device_reach.hpp"
#include "actors/cluster/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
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

static bool is_detached(const cluster::state& s, const node_name& node) {
  auto* m = cluster::member_of(s, node);
  return m && std::holds_alternative<cluster::detached>(m->here);
}

// Of an even number one may go and no fewer losses can be borne afterwards: who leaves takes that vote along, and the
// others can do without it, whatever becomes of them. Of several who leave only one: first who has no vote any more.
static void let_one_go(const cluster::state& s, const std::vector<voter>& present, std::vector<voter>& next) {
  if (next.size() % 2 != 0) return;
  auto gone = next.end();
  for (auto v = next.begin(); v != next.end(); ++v) {
    // Its standby may have been lifted in its last moment.
    bool leaves = cluster::leaves_alone(s, v->node) || is_detached(s, v->node);
    if (leaves && (gone == next.end() || find(present, v->node) == nullptr)) gone = v;
  }
  if (gone == next.end()) return;
  // Not to one alone who may still be shot [K7]: nobody would be left to switch him on. Who is here waits for that.
  auto is_gated = [&](const voter& v) {
    return &v != &*gone && (s.now() < cluster::member_of(s, v.node)->acts_from || cluster::is_being_fenced(s, v.node));
  };
  if (next.size() == 2 && next == present && !is_detached(s, gone->node) && std::ranges::any_of(next, is_gated)) return;
  next.erase(gone);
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
  if (!s.has(feature::even_split) || std::ranges::any_of(even, is_witness, &voter::node)) return false;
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

// Half of the voters needs a fresh proof for each other one, also for one that is long dead. Where none is to be had,
// that vote only raises the majority: without it the others bear one more loss.
static void let_unprovable_go(const cluster::state& s, std::vector<voter>& next) {
  if (next.size() % 2 != 0 || next.size() < 4) return;
  auto gone = std::ranges::find_if(next, [&](const voter& v) {
    auto* m = cluster::member_of(s, v.node);
    return m && cluster::is_lost_or_dead(*m) && !cluster::death_can_be_proved_again(s, v.node);
  });
  if (gone != next.end()) next.erase(gone);
}

// A requested fencing must not end quorum. The target gives up its vote, and so do enough offline voters. It is not
// elected again while the others would need it for a majority.
static void let_fence_target_go(const cluster::state& s, const std::vector<voter>& present, std::vector<voter>& next) {
  auto is_online = [&](const voter& v) { return cluster::acting_session(s, v.node).has_value(); };
  auto online = [&] { return static_cast<std::size_t>(std::ranges::count_if(next, is_online)); };
  auto target = std::ranges::find_if(next, [&](const voter& v) {
    if (find(present, v.node)) return cluster::gives_up_vote(s, v.node);
    return is_online(v) && cluster::fencing_ordered(s, v.node) && 2 * (online() - 1) <= next.size();
  });
  if (target == next.end()) return;
  bool has_vote = find(present, target->node) != nullptr;
  next.erase(target);
  while (has_vote && online() > 0 && 2 * online() <= next.size()) next.erase(std::ranges::find_if_not(next, is_online));
}

std::vector<voter> wanted_voters(const cluster::state& s, std::span<const voter> candidates) {
  auto& present = s.constitution().voters;
  if (!s.has(feature::voter_changes)) return present;
  auto& c = s.config().value;
  auto wanted = !s.has(feature::even_split) ? config::voters(c) : config::electors(c);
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
    else if (could && !(is_degraded && cluster::off_may_arrive(s, node)))
      newcomers.push_back(*could);
  }
  // The last of an even number raises the majority, which helps only where half of the voters can continue.
  auto all = next;
  all.insert(all.end(), newcomers.begin(), newcomers.end());
  if (wanted.size() % 2 == 1 && all.size() % 2 == 0 && !newcomers.empty() && all.size() > present.size() &&
      !is_useful_even_number(s, wanted, all))
    stretched ? postpone_one_newcomer(c, next, newcomers) : newcomers.pop_back();
  next.insert(next.end(), newcomers.begin(), newcomers.end());
  // Of those who are to go the ones that are here stay first, with the journals that they have.
  for (bool here : {true, false})
    for (auto& v : present) {
      if (next.size() >= std::min(present.size(), wanted.size())) break;
      if (find(next, v.node) || takes_part(s, v.node) != here) continue;
      // A removed node never votes again. Without it, half of the others can continue after fencing the rest.
      if (s.has(feature::even_split) && cluster::member_of(s, v.node) == nullptr) continue;
      auto* could = here ? find(candidates, v.node) : nullptr;
      next.push_back(could ? *could : v);
    }
  std::ranges::sort(next);
  if (s.has(feature::witnesses)) let_witness_go(s, next);
  if (s.has(feature::even_split)) let_one_go(s, present, next);
  if (s.has(feature::unfenceable_voter_removal)) let_unprovable_go(s, next);
  if (s.has(feature::fence_tests)) let_fence_target_go(s, present, next);
  if (std::ranges::all_of(next, [&](const voter& v) { return config::is_restricted(c, v.node); })) return present;
  return fault_of(next).empty() ? next : present;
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

#include "actors/consensus/tie.hpp"

#include <algorithm>
#include <utility>

namespace troupe::consensus {

void tie::stands(bool does) {
  if (std::exchange(stands_, does) && !does) reset();
}

void tie::reset() {
  notes_.clear();
  number_ = 0;
}

bool tie::has_given_up(const voter& v) const {
  auto its = journals_.find(v.node);
  return its != journals_.end() && its->second.votes == v.journal && its->second.gone;
}

// A word with a new journal gives up the vote that its node has then, and none that it gets later.
void tie::note_journal(const voter& v, const message& m) {
  auto& its = journals_[v.node];
  if (its.votes != v.journal) its = {v.journal, its.votes, false};
  const auto* ask = std::get_if<pre_vote>(&m.body);
  if (m.sender == its.votes)
    its.gone = false;
  else if (ask != nullptr && ask->lasting && m.sender != its.voted_before)
    its.gone = true;
}

void tie::heard(const node_name& from, const message& m, instant now) {
  const auto& all = voters_.voters();
  if (const auto* relayed = std::get_if<tick>(&m.body); relayed != nullptr && relayed->number.proposer != m.sender)
    if (const auto* leader = voters_.proposer(relayed->number); leader != nullptr && leader->node != from)
      heard(leader->node, {leader->journal, *relayed}, now);
  auto v = std::ranges::find(all, from, &voter::node);
  if (v == all.end()) return void(spoke_[from].at = now); // it may be elected, and never speak again
  note_journal(*v, m);
  if (m.sender != v->journal && has_given_up(*v)) return;
  spoke_[from] = {++events_, now};
  if (!answered_.has(v->journal) && found() && !planted_.has(plant::keep_old_proof)) begin_anew();
}

void tie::noted(const node_name& asker, std::uint64_t round) {
  auto& n = notes_[asker];
  if (n.round != round) n = {round, ++events_};
}

bool tie::holds(const node_name& asker, std::uint64_t round, const std::vector<journal_id>& half) const {
  auto n = notes_.find(asker);
  if (!stands() || n == notes_.end() || n->second.round != round) return false;
  if (2 * half.size() != voters_.voters().size()) return false;
  return std::ranges::all_of(voters_.voters(), [&](const voter& v) {
    if (std::ranges::find(half, v.journal) != half.end()) return true;
    auto spoke = spoke_.find(v.node);
    return spoke == spoke_.end() || spoke->second.event < n->second.at;
  });
}

std::uint64_t tie::ask(std::uint64_t fresh, journal_id ours) {
  if (!stands() || voters_.voters().size() % 2 != 0) return 0;
  if (number_ != 0) return number_;
  number_ = fresh;
  answered_ = {};
  answered_.add(ours);
  dead_.clear();
  return number_;
}

void tie::answered(std::uint64_t round, journal_id voter) {
  if (number_ != 0 && round == number_) answered_.add(voter);
}

std::optional<tie::sides> tie::found() const {
  if (number_ == 0 || 2 * answered_.size() != voters_.voters().size()) return std::nullopt;
  sides h{number_, {}, {}, {}};
  for (const auto& v : voters_.voters()) {
    if (answered_.has(v.journal))
      h.ours.push_back(v.journal);
    else if (!has_given_up(v))
      h.others.push_back(v.node);
    if (auto spoke = spoke_.find(v.node); spoke != spoke_.end() && !answered_.has(v.journal))
      h.heard = std::max(h.heard, spoke->second.at);
  }
  std::ranges::sort(h.ours);
  return h;
}

void tie::mind_fellows(journal_id ours, instant silent_since) {
  auto is_gone = [&](const voter& v) {
    auto spoke = spoke_.find(v.node);
    return v.journal != ours && answered_.has(v.journal) && spoke != spoke_.end() && spoke->second.at < silent_since;
  };
  if (found() && std::ranges::any_of(voters_.voters(), is_gone)) begin_anew();
}

void tie::proved_dead(std::uint64_t round, const node_name& who) {
  if (number_ != 0 && round == number_) dead_.push_back(who);
}

bool tie::has_proof(const node_name& who) const {
  return number_ != 0 && std::ranges::count(dead_, who) > 0;
}

bool tie::won() const {
  auto h = found();
  auto is_dead = [&](const node_name& n) { return std::ranges::find(dead_, n) != dead_.end(); };
  if (h && planted_.has(plant::one_proof_for_all) && !dead_.empty()) return true;
  return h && (planted_.has(plant::silence_is_proof) || std::ranges::all_of(h->others, is_dead));
}

} // namespace troupe::consensus

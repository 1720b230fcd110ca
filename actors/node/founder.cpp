#include "actors/node/founder.hpp"

#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::node {

founder::founder(config::cluster c, lineage_id lineage, std::uint64_t round, stamp at, instant now, founding_options o)
  : round_(round)
  , options_(o)
  , genesis_{lineage, at, std::move(c), {}, o.level}
  , voters_(config::voters(genesis_.configuration))
  , give_up_(now + o.patience)
  , ask_again_(now) {
  for (const auto& n : genesis_.configuration.nodes)
    if (std::ranges::count(voters_, n.name) == 0 && !o.skips_non_voters) silent_non_voters_.insert(n.name);
  if (voters_.empty()) fail("the configuration has no voting node");
  else ask_missing(now);
}

void founder::fail(std::string why) { outcome_ = failed{std::move(why)}; }

void founder::ask_missing(instant now) {
  bool asks_all = reserved_.contains(voters_.front()) || now + options_.patience / 2 >= give_up_; // to name who is away
  for (auto& v : voters_) {
    if (!fixed_ && (asks_all || v == voters_.front())) orders_.push_back({v, formation::reserve{round_}});
    if (fixed_ && !formed_.contains(v)) orders_.push_back({v, formation::form{genesis_}});
  }
  if (!fixed_ && asks_all) {
    for (const auto& n : silent_non_voters_) orders_.push_back({n, formation::reserve{round_}});
    if (!non_voters_until_) non_voters_until_ = std::min(now + options_.non_voter_patience, give_up_);
  }
  ask_again_ = now + options_.retry;
}

void founder::fix_genesis_if_ready(instant now) {
  if (fixed_ || reserved_.size() < voters_.size()) return;
  if (!silent_non_voters_.empty() && (!non_voters_until_ || now < *non_voters_until_)) return;
  for (auto& [node, journal] : reserved_) genesis_.voters.push_back({node, journal});
  fixed_ = true;
  give_up_ = now + options_.patience;
  ask_missing(now);
}

void founder::receive(const node_name& from, const formation::message& m, instant now) {
  bool votes = std::ranges::count(voters_, from) > 0;
  if (outcome_ || (!votes && (fixed_ || !silent_non_voters_.contains(from)))) return;
  if (auto* r = std::get_if<formation::reserved>(&m); r && r->round == round_ && !fixed_) {
    bool news = votes && reserved_.insert_or_assign(from, r->journal).second;
    silent_non_voters_.erase(from);
    fix_genesis_if_ready(now);
    if (!fixed_ && news && from == voters_.front()) ask_missing(now);
  } else if (auto* t = std::get_if<formation::taken>(&m); t && t->round == round_ && !fixed_) {
    fail(from.text + " already belongs to a cluster. To add this node to that cluster, run `troupe token create` "
                     "there. To discard that cluster, stop trouped there and empty its data directory.");
  } else if (auto* f = std::get_if<formation::formed>(&m); f && fixed_ && f->lineage == genesis_.lineage) {
    formed_.insert(from);
    if (formed_.size() == voters_.size()) outcome_ = success{genesis_.lineage};
  } else if (auto* no = std::get_if<formation::refused>(&m); no && fixed_ && no->lineage == genesis_.lineage) {
    fail(from.text + " refused to join: " + no->why);
  }
}

void founder::on_time(instant now) {
  if (outcome_) return;
  fix_genesis_if_ready(now);
  if (now >= give_up_) {
    std::vector<node_name> missing;
    for (auto& v : voters_)
      if (fixed_ ? !formed_.contains(v) : !reserved_.contains(v)) missing.push_back(v);
    return fail(fixed_ ? "the cluster may have been created, but " + join_names(missing) +
                             " did not confirm. Check `troupe status` on the other nodes. A missing node joins as "
                             "soon as it is reachable."
                       : "no answer from " + join_names(missing) +
                             "; no cluster was created. Start trouped there and try "
                             "again.");
  }
  if (now >= ask_again_) ask_missing(now);
}

std::optional<instant> founder::next_deadline() const {
  if (outcome_) return std::nullopt;
  return std::min(give_up_, ask_again_);
}

} // namespace troupe::node

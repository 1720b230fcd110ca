#include "actors/scheduler/native/standing_placement.hpp"

#include "actors/cluster/addresses/failback_delay.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/attributes/health.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "messages/config/model.hpp"
#include "messages/config/ticket.hpp"
#include "messages/promotion.hpp"

#include <algorithm>
#include <utility>

namespace troupe::scheduler {

standing_placement::knowledge::knowledge(const cluster::state& s)
  : version(s.version_of(cluster::configuration_key{}))
  , split(s.model(), configuration_parts::orders::connect)
  , parts(split.size()) {
  auto& c = s.config().value;
  for (std::size_t i = 0; i < c.resources.size(); ++i) part_named.emplace(c.resources[i].name.text, split.part_of(i));
  for (auto& g : c.groups) part_named.emplace(g.name.text, part_named.at(g.members.front().text));
  for (auto& l : c.locations)
    if (l.node.empty())
      for (auto& attribute : cluster::spoken_of({l})) spoken_of[attribute].insert(part_named.at(l.what));
  for (auto& t : c.tickets) spoken_of[config::ticket_attribute(t.name)].insert(part_named.at(t.what));
  for (auto& l : s.model().colocations())
    if (!l.rule.by.empty()) spoken_of[l.rule.by].insert(part_named.at(l.rule.what));
  for (std::size_t i = 0; i < c.resources.size(); ++i)
    if (config::is_address(c.resources[i])) with_addresses.insert(split.part_of(i));
  turns_at = cluster::locations_change_at(s);
}

void standing_placement::mark(const std::string& name) {
  if (!known_) return;
  if (auto at = known_->part_named.find(name); at != known_->part_named.end()) known_->parts[at->second].stale = true;
}

void standing_placement::mark_all() {
  if (!known_) return;
  for (auto& p : known_->parts) p.stale = true;
}

void standing_placement::mark_addresses() {
  if (!known_) return;
  for (auto p : known_->with_addresses) known_->parts[p].stale = true;
}

void standing_placement::note(const cluster::delta& changed) {
  struct visitor {
    standing_placement& to;
    void operator()(const cluster::row_change<cluster::configuration_key>&) { to.forget(); }
    void operator()(const cluster::row_change<cluster::assignment_key>& row) { to.mark(row.key.resource.text); }
    void operator()(const cluster::row_change<cluster::holder_key>& row) { to.mark(row.key.resource.text); }
    void operator()(const cluster::row_change<cluster::failure_key>& row) { to.mark(row.key.resource.text); }
    void operator()(const cluster::row_change<cluster::sync_set_key>& row) { to.mark(row.key.resource.text); }
    void operator()(const cluster::row_change<cluster::replica_scores_key>& row) { to.mark(row.key.resource.text); }
    void operator()(const cluster::row_change<cluster::directive_key>& row) {
      bool one = to.known_ && to.known_->part_named.contains(row.key.subject);
      one ? to.mark(row.key.subject) : to.mark_all(); // of a node, or of everything
    }
    // Of the attributes promotion scores are in the input, and what locations speak of.
    void operator()(const cluster::row_change<cluster::attribute_key>& row) {
      if (row.key.name.starts_with(cluster::health_prefix)) return to.mark_all();
      to.mark(std::string(promoted_resource(row.key.name)));
      if (!to.known_) return;
      if (auto at = to.known_->spoken_of.find(row.key.name); at != to.known_->spoken_of.end())
        for (auto part : at->second) to.known_->parts[part].stale = true;
    }
    void operator()(const cluster::row_change<cluster::storage_key>&) { to.mark_all(); }
    void operator()(const cluster::row_change<cluster::ticket_key>&) { to.mark_all(); }
    void operator()(const cluster::row_change<cluster::evacuation_key>&) { to.mark_all(); }
    void operator()(const cluster::row_change<cluster::address_lease_key>&) { to.mark_addresses(); }
    void operator()(const cluster::row_change<cluster::tracking_key>&) { to.mark_addresses(); }
    // Only the reports of online nodes count.
    void operator()(const cluster::row_change<cluster::member_key>&) { to.mark_addresses(); }
    // What they mean for placing shows in what a node is good for.
    void operator()(const cluster::row_change<cluster::attempt_key>&) {}
    void operator()(const cluster::row_change<cluster::plug_key>&) {}
    // Not in place()'s input.
    void operator()(const cluster::row_change<cluster::inventory_key>&) {}
    void operator()(const cluster::row_change<cluster::definition_key>&) {}
    void operator()(const cluster::row_change<cluster::client_key>&) {}
    void operator()(const cluster::row_change<cluster::token_key>&) {}
    void operator()(const cluster::row_change<cluster::operation_key>&) {}
    void operator()(const cluster::row_change<cluster::charter_key>&) {} // place() compares the level
    void operator()(const cluster::row_change<cluster::notices_key>&) {}
    void operator()(const cluster::row_change<cluster::calendars_key>&) { // people's clocks show something else
      if (to.known_ && to.known_->turns_at) to.known_->turns_at = stamp{};
    }
    void operator()(const cluster::row_change<cluster::lease_key>&) {}
    void operator()(const cluster::row_change<cluster::untold_key>&) {}
    void operator()(const cluster::row_change<cluster::succession_key>&) {}
    void operator()(const cluster::row_change<cluster::double_run_key>&) {}
    void operator()(const cluster::row_change<cluster::kept_version_key>&) {}
    void operator()(const cluster::row_change<cluster::news_key>&) {}
    void operator()(const cluster::row_change<cluster::outage_key>&) {}
    void operator()(const cluster::row_change<cluster::availability_key>&) {}
    void operator()(const cluster::row_change<cluster::absence_key>&) {}
    void operator()(const cluster::row_change<cluster::quorum_gap_key>&) {}
    void operator()(const cluster::row_change<cluster::steady_clock_key>&) {}
    void operator()(const cluster::row_change<cluster::availability_log_key>&) {}
    void operator()(const cluster::row_change<cluster::incident_key>&) {}
    void operator()(const cluster::row_change<cluster::former_findings_key>&) {}
    void operator()(const cluster::row_change<cluster::findings_key>&) {}
    void operator()(const cluster::row_change<cluster::delayed_key>&) {}
    void operator()(const cluster::row_change<cluster::fork_key>&) {}
    void operator()(const cluster::row_change<cluster::alert_progress_key>&) {}
    void operator()(const cluster::row_change<cluster::cleanup_key>&) {}
    void operator()(const cluster::row_change<cluster::recovery_key>&) {}
    void operator()(const cluster::row_change<cluster::clock_history_key>&) {}
  };
  for (auto& one : changed.changes) std::visit(visitor{*this}, one);
}

void standing_placement::judge_nodes(const cluster::state& s) {
  auto nodes_only = known_->split.only(s.config().value, {});
  situation now{s, nodes_only};
  std::vector<node_use> uses;
  for (std::size_t n = 0; n < nodes_only.nodes.size(); ++n) uses.push_back(now.use_of(n));
  if (uses != known_->uses) mark_all();
  known_->uses = std::move(uses);
}

std::vector<command::assignment> standing_placement::place(const cluster::state& s) {
  if (!known_ || known_->version != s.version_of(cluster::configuration_key{})) known_.emplace(s);
  judge_nodes(s);
  if (known_->turns_at && *known_->turns_at <= s.now()) {
    known_->turns_at = cluster::locations_change_at(s);
    mark_all();
  }
  if (std::exchange(known_->level, s.constitution().level) != s.constitution().level) mark_all();
  const auto pause_end = std::exchange(known_->pause_ends_at, cluster::next_pause_end(s));
  if (pause_end && *pause_end <= s.now()) mark_all();
  std::vector<std::size_t> stale;
  for (std::size_t p = 0; p < known_->parts.size(); ++p)
    if (known_->parts[p].stale) stale.push_back(p);
  last_ = {known_->parts.size(), stale.size()};
  if (stale.empty()) return {};
  auto& whole = s.config().value;
  if (stale.size() == known_->parts.size()) {
    auto result = place_part(s, whole, {}, outlook::as_it_is, plants_);
    learn_turns(result);
    learn(s, whole, result);
    return changed(result.items, s);
  }
  auto less = known_->split.only(whole, stale);
  auto result = place_part(s, less, others_than(stale), outlook::as_it_is, plants_);
  learn(s, less, result);
  return changed(result.items, s);
}

// Walks through all turns; what stays and has its turn between two that are placed counts from the second on.
std::vector<placed_elsewhere> standing_placement::others_than(const std::vector<std::size_t>& parts) const {
  std::vector<bool> placed(known_->parts.size(), false);
  for (auto p : parts) placed[p] = true;
  std::vector<placed_elsewhere> others;
  std::vector<std::int32_t> count(known_->uses.size(), 0);
  for (std::size_t turn = 0; turn < known_->whose_turn.size(); ++turn)
    for (auto& one : known_->settled_at[turn])
      if (one.counted_early && !placed[known_->whose_turn[turn]]) ++count[one.where.at()];
  std::size_t position = 0; // among those that are placed
  for (std::size_t turn = 0; turn < known_->whose_turn.size(); ++turn) {
    if (!placed[known_->whose_turn[turn]]) {
      for (auto& one : known_->settled_at[turn]) count[one.where.at()] += one.counted_early ? 0 : 1;
      continue;
    }
    for (std::size_t n = 0; n < count.size(); ++n)
      if (auto more = std::exchange(count[n], 0); more > 0) others.push_back({position, node_id{n}, more});
    ++position;
  }
  return others;
}

// The order of placing, of the whole.
void standing_placement::learn_turns(const placement_result& r) {
  auto& k = *known_;
  k.turn_named.clear();
  k.whose_turn.clear();
  k.settled_at.assign(r.known.top.size(), {});
  for (auto& p : k.parts) p.turns.clear();
  for (std::size_t turn = 0; turn < r.known.top.size(); ++turn) {
    auto& name = r.known.resources[r.known.units[r.known.top[turn]].what].name;
    auto p = k.part_named.find(name)->second;
    k.turn_named.emplace(name, turn);
    k.whose_turn.push_back(p);
    k.parts[p].turns.push_back(turn);
  }
}

void standing_placement::learn(const cluster::state& s, const config::cluster& placed, const placement_result& r) {
  auto& k = *known_;
  std::vector<std::size_t> turn_of; // of each position in this run's order
  for (auto top : r.known.top)
    turn_of.push_back(k.turn_named.find(r.known.resources[r.known.units[top].what].name)->second);
  std::vector<std::size_t> part_of; // by position in what was placed
  for (auto& resource : placed.resources) {
    part_of.push_back(k.part_named.find(resource.name.text)->second);
    auto& p = k.parts[part_of.back()];
    p.stale = false;
    for (auto turn : p.turns) k.settled_at[turn].clear();
  }
  for (auto& one : r.settlements) {
    if (one.where.valid()) k.settled_at[turn_of[one.turn]].push_back(one);
    if (one.by_count) k.parts[part_of[one.resource]].stale = true;
  }
  auto says = [&](const command::assignment& item) {
    auto* a = s.find(cluster::assignment_key{item.resource});
    return a && a->value.places == item.places;
  };
  for (std::size_t i = 0; i < placed.resources.size(); ++i) {
    auto& name = placed.resources[i].name;
    auto item = std::lower_bound(r.items.begin(), r.items.end(), name,
                                 [](auto& one, const resource_name& sought) { return one.resource < sought; });
    if (!r.confirmed[i] || !says(*item)) k.parts[part_of[i]].stale = true;
  }
}

} // namespace troupe::scheduler

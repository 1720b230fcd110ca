#include "actors/scheduler/native/explain.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::scheduler {

namespace {

class explainer {
public:
  explainer(const placement_result& r, resource_id what)
    : r_(r)
    , what_(what) {
    units_.push_back(r.known.unit_of[what]);
    TROUPE_ASSERT(units_.front().valid(), "each resource has a unit");
    clone_ = r.known.units[units_.front()].clone;
    if (auto found = r.repairs.changed.find(what.at()); found != r.repairs.changed.end()) repaired_ = &found->second;
  }

  [[nodiscard]] decided_by rule_alone(const command::assignment& item) const { return rule(item); }

  placement_reasons make(const command::assignment& item) {
    for (auto u : ids_of(r_.known.units))
      if (r_.known.units[u].what == what_ && u != units_.front()) units_.push_back(u);
    placement_reasons why{.resource = item.resource, .places = item.places, .rule = rule(item), .nodes = {}};
    if (why.rule == decided_by::repair) why.gained = repaired_->gained;
    for (auto n : ids_of(r_.known.nodes)) why.nodes.push_back(reasons_of(n, item));
    std::sort(why.nodes.begin(), why.nodes.end(), [](auto& a, auto& b) { return a.node < b.node; });
    return why;
  }

private:
  [[nodiscard]] std::int32_t score_at(unit_id u, node_id n) const {
    return repaired_ ? repaired_->scores[n.at()] : r_.chosen.considered.scores[u.at()][n.at()];
  }
  [[nodiscard]] std::uint32_t avoided_at(unit_id u, node_id n) const {
    auto& row = r_.chosen.considered.avoided[u.at()];
    return row.empty() ? 0u : row[n.at()];
  }
  [[nodiscard]] bool usable(unit_id u, node_id n) const { return r_.chosen.nodes[n].usable() && score_at(u, n) >= 0; }

  // The instance that speaks for a node: the one that is placed there, else one that is placed nowhere.
  [[nodiscard]] unit_id speaker(node_id n) const {
    for (auto u : units_)
      if (r_.chosen.units[u].node == n) return u;
    for (auto u : units_)
      if (!r_.chosen.units[u].node.valid()) return u;
    return units_.front();
  }

  [[nodiscard]] decided_by rule(const command::assignment& item) const {
    auto u = units_.front();
    if (r_.unmanaged[what_.at()]) return decided_by::unmanaged;
    if (r_.known.now[u].next == role::stopped) return decided_by::told_to_stop;
    if (item.places.empty()) return decided_by::no_node;
    if (repaired_) return decided_by::repair;
    if (clone_.valid() && !r_.known.units[clone_].unique) return decided_by::instances;
    auto here = r_.chosen.units[u].node;
    if (!usable(u, here)) return decided_by::unmanaged; // its node is in maintenance
    std::vector<node_id> others;
    for (auto n : ids_of(r_.known.nodes))
      if (n != here && usable(u, n)) others.push_back(n);
    if (others.empty()) return decided_by::only_node;
    auto all = [&](auto better) { return std::all_of(others.begin(), others.end(), better); };
    auto as_avoided = [&](node_id n) { return avoided_at(u, n) == avoided_at(u, here); };
    if (all([&](node_id n) { return !as_avoided(n) && avoided_at(u, n) > avoided_at(u, here); })) {
      auto drawbacks = [&](node_id n) { return avoided_at(u, n) / (most_starts + 1u); };
      bool by_starts =
          std::any_of(others.begin(), others.end(), [&](node_id n) { return drawbacks(n) == drawbacks(here); });
      return by_starts ? decided_by::failed_starts : decided_by::drawback;
    }
    if (all([&](node_id n) { return !as_avoided(n) || score_at(u, n) < score_at(u, here); })) return decided_by::score;
    auto& at = r_.known.now[u].running_on;
    if (!at.empty() && at.front() == here) return decided_by::staying;
    if (r_.known.how.strategy == placement::balanced) return decided_by::most_capacity;
    return r_.known.how.strategy == placement::minimal ? decided_by::first_fit : decided_by::fewest;
  }

  [[nodiscard]] std::string text_of(constraint_id origin, const char* otherwise) const {
    return origin.valid() ? r_.known.constraint_names[origin.at()] : otherwise;
  }

  node_reasons reasons_of(node_id n, const command::assignment& item) const {
    auto u = speaker(n);
    node_reasons why;
    why.node = node_name{r_.known.nodes[n].name};
    why.use = r_.uses[n.at()];
    why.total = std::max(score_at(u, n), -score::limit);
    why.failed_starts = avoided_at(u, n) & most_starts;
    for (auto& d : r_.known.drawbacks)
      if (d.where == n && d.what == what_) why.drawbacks.push_back(text_of(d.origin, ""));
    for (auto& f : r_.known.failed_starts)
      if (auto& name = r_.known.resources[f.what].name;
          repaired_ && f.where == n && f.what != what_ && contains(repaired_->gained, resource_name{name}))
        why.drawbacks.push_back(name + " failed to start there");
    why.chosen = std::any_of(item.places.begin(), item.places.end(), [&](auto& p) { return p.node == why.node; });
    why.promotable = clone_.valid() && r_.known.resources[what_].promotable;
    for (auto& p : r_.known.promotion_scores)
      if (p.what == what_ && p.where == n) why.promotion = p.value;
    for (auto& f : r_.known.failed_promotes)
      if (f.what == what_ && f.where == n) why.failed_promotes = f.count;
    if (why.promotion) why.rank = r_.chosen.units[u].rank;
    if (!r_.chosen.nodes[n].usable())
      why.out = ruled_out::by_use;
    else if (score_at(u, n) < 0)
      why.out = ruled_out::by_score;
    score known;
    for (auto& reason : r_.chosen.considered.reasons)
      if (reason.what == u && reason.where == n) {
        why.parts.push_back({text_of(reason.origin, reason.rule), reason.value});
        known += score{reason.value};
      }
    if (repaired_) return why; // the engine's reasons are those of another placement
    if (auto lacks = lacking(u, n); !lacks.empty() && why.total < 0 && known.value() >= 0) {
      why.parts.push_back({"not enough capacity: " + lacks, -score::limit});
      return why;
    }
    if (why.total != known.value()) add_colocations(u, n, why, why.total - known.value());
    return why;
  }

  // "cpu 4, of which 1 is left" once everything has its place.
  [[nodiscard]] std::string lacking(unit_id u, node_id n) const {
    std::string out;
    if (r_.chosen.units[u].node == n) return out;
    auto& free = r_.chosen.nodes[n].free;
    for (auto& need : r_.known.resources[what_].uses) {
      auto has = std::ranges::find(free, need.kind, [](auto& each) { return each.first; });
      auto left = has == free.end() ? 0 : std::max(has->second, 0);
      if (left < need.amount)
        out += fmt::format("{}{} {} with {} left", out.empty() ? "" : ", ",
                           r_.known.amount_names[static_cast<std::size_t>(need.kind)], need.amount, left);
    }
    return out;
  }

  // What is left of the total comes from colocations. Of one that says "must", where the other is; of several, their
  // sum: what each adds depends on the order in which they were followed.
  void add_colocations(unit_id u, node_id n, node_reasons& why, std::int32_t rest) const {
    bool told = false;
    auto tell = [&](const unit_colocation& c, unit_id other) {
      auto& there = r_.chosen.units[other];
      bool apart = c.weight >= score::limit && there.node != n;
      bool together = c.weight <= -score::limit && there.node == n;
      if ((!apart && !together) || c.node_attribute >= 0) return;
      auto name = r_.known.resources[r_.known.units[other].what].name;
      auto place = there.node.valid() ? "on " + r_.known.nodes[there.node].name : std::string("not placed");
      why.parts.push_back(
          {fmt::format("{} {}, which is {}", apart ? "must run with" : "must not run with", name, place), -score::limit});
      told = true;
    };
    for (auto& c : r_.chosen.colocations) {
      bool follows = c.dependent == u || below(r_.known, u, c.dependent);
      if (follows && !is_clone_like(r_.known.units[c.primary].kind)) tell(c, c.primary);
    }
    for (auto& c : r_.chosen.binding_primaries)
      if (c.primary == u) tell(c, c.dependent);
    bool stopped = r_.known.now[u].next == role::stopped;
    bool promotion = why.promotion && rest == *why.promotion; // it draws instances, too
    auto what = stopped ? "stop requested" : promotion ? "promotion score" : "colocations";
    if (!told) why.parts.push_back({what, rest});
  }

  const placement_result& r_;
  resource_id what_;
  std::vector<unit_id> units_; // one, or the instances of a clone
  unit_id clone_;
  const repair_report::change* repaired_ = nullptr;
};

std::string score_text(std::int64_t value) {
  if (value >= score::limit) return "infinity";
  if (value <= -score::limit) return "-infinity";
  return std::to_string(value);
}

std::string line_of(const node_reasons& n) {
  std::string text = fmt::format("{} {}: ", n.chosen ? "*" : " ", n.node.text);
  bool banned = n.total <= -score::limit;
  if (n.out == ruled_out::by_use)
    text += state_text(n.use);
  else
    text += banned ? "not allowed" : (n.total < 0 ? "not allowed, score " : "score ") + score_text(n.total);
  bool nothing_new = n.use == node_use::keeps_only || n.use == node_use::gated || n.use == node_use::resting ||
                     n.use == node_use::faulty;
  if (nothing_new && n.out != ruled_out::by_use) text += ", " + std::string(state_text(n.use));
  if (n.failed_starts > 0) text += ", failed there";
  for (auto& each : n.drawbacks) text += ", " + each;
  if (n.failed_promotes > 0) text += ", promotions failed";
  if (n.promotable) text += n.promotion ? ", promotion score " + score_text(*n.promotion) : ", no promotion score";
  // Of a node where nothing else counts the rank says nothing new.
  if (n.promotion && n.rank != *n.promotion && n.rank >= 0) text += ", with constraints " + score_text(n.rank);
  std::string parts;
  for (auto& p : n.parts) {
    parts += (parts.empty() ? "" : "; ") + rule_text(p.rule);
    if (!banned || n.out == ruled_out::by_use || p.value > -score::limit) parts += ": " + score_text(p.value);
  }
  return parts.empty() ? text : text + " (" + parts + ")";
}

} // namespace

std::string_view state_text(node_use u) {
  switch (u) {
  case node_use::candidate: return "online";
  case node_use::keeps_only: return "expected to rejoin, takes no new resources";
  case node_use::resting: return "flapping, used only as a last resort";
  case node_use::gated: return "takes no new resources while a fence action may take effect";
  case node_use::faulty: return "cannot launch agents, takes no new resources";
  case node_use::standby: return "in standby";
  case node_use::emptied: return "drained before it is powered off";
  case node_use::maintenance: return "in maintenance";
  case node_use::condemned: return "about to be fenced";
  case node_use::never_seen: return "never joined";
  case node_use::lost: return "unclean";
  case node_use::down: return "offline (fenced)";
  case node_use::left: return "offline";
  case node_use::witness: return "witness, runs no resources";
  }
  return "";
}

// JSON keeps the engine's own names for these rules.
std::string rule_text(const std::string& rule) {
  if (rule == "migration-threshold") return "failure-threshold reached";
  if (rule == "not_managed_default") return "unmanaged";
  return rule == "keeps-only" ? "not running there yet" : rule;
}

std::optional<placement_reasons> explain(const placement_result& r, const resource_name& resource) {
  auto item = std::lower_bound(r.items.begin(), r.items.end(), resource,
                               [](auto& i, const resource_name& name) { return i.resource < name; });
  if (item == r.items.end() || item->resource != resource) return {};
  for (auto id : ids_of(r.known.resources)) {
    auto& what = r.known.resources[id];
    if (what.kind == resource_kind::primitive && what.name == resource.text) return explainer{r, id}.make(*item);
  }
  return {};
}

std::vector<decided_by> deciding_rules(const placement_result& r, const std::vector<command::assignment>& items) {
  name_index primitives;
  for (auto id : ids_of(r.known.resources))
    if (r.known.resources[id].kind == resource_kind::primitive) primitives.add(r.known.resources[id].name, id.at());
  primitives.sort();
  std::vector<decided_by> rules;
  for (auto& item : items) {
    auto id = primitives.find(item.resource.text);
    TROUPE_ASSERT(id, "the items are from this result");
    rules.push_back(explainer{r, resource_id{*id}}.rule_alone(item));
  }
  return rules;
}

std::string_view name_of(decided_by d) {
  switch (d) {
  case decided_by::unmanaged: return "unmanaged, so it is not moved";
  case decided_by::told_to_stop: return "stop requested";
  case decided_by::repair: return "fewest moves that satisfy the mandatory rules";
  case decided_by::no_node: return "no node is allowed to run it";
  case decided_by::only_node: return "only allowed node";
  case decided_by::drawback: return "other nodes cannot run it now";
  case decided_by::failed_starts: return "fewest failures";
  case decided_by::score: return "highest score";
  case decided_by::staying: return "equal scores, already on this node";
  case decided_by::fewest: return "equal scores, fewest resources, then by name";
  case decided_by::most_capacity: return "equal scores, most free capacity";
  case decided_by::first_fit: return "equal scores, first node with enough capacity";
  case decided_by::instances: return "one instance per node, up to the maximum";
  }
  return "";
}

std::string_view name_of(node_use u) {
  switch (u) {
  case node_use::candidate: return "joined";
  case node_use::keeps_only: return "expected back, gets nothing new";
  case node_use::resting: return "lost three times within an hour, gets what has no other place";
  case node_use::gated: return "gets nothing new yet: a fencing of it may still land";
  case node_use::faulty: return "cannot launch agents, gets nothing new";
  case node_use::standby: return "standby";
  case node_use::emptied: return "its machine is to be stopped, or does not run";
  case node_use::maintenance: return "in maintenance";
  case node_use::condemned: return "to be fenced";
  case node_use::never_seen: return "never seen";
  case node_use::lost: return "lost";
  case node_use::down: return "down";
  case node_use::left: return "has left";
  case node_use::witness: return "a witness, runs nothing";
  }
  return "";
}

std::vector<std::string> lines_of(const placement_reasons& why) {
  std::string where;
  for (auto& p : why.places)
    where += (where.empty() ? "" : ", ") + p.node.text + (p.role == config::role::promoted ? " (promoted)" : "");
  std::vector<std::string> lines{
      fmt::format("{}: {}: {}", why.resource.text, where.empty() ? "not placed" : "on " + where, name_of(why.rule))};
  for (auto& name : why.gained)
    lines.front() += (&name == &why.gained.front() ? ", for the sake of " : ", ") + name.text;
  for (auto& n : why.nodes) lines.push_back(line_of(n));
  return lines;
}

} // namespace troupe::scheduler

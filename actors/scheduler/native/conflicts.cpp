#include "actors/scheduler/native/conflicts.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/scheduler/native/explain.hpp"
#include "actors/scheduler/native/hard_rules.hpp"
#include "actors/scheduler/native/verification.hpp"
#include "actors/scheduler/repair/conflict.hpp"
#include "actors/scheduler/repair/goals.hpp"
#include "actors/scheduler/repair/offer.hpp"
#include "actors/scheduler/repair/repair.hpp"

#include <fmt/format.h>

namespace troupe::scheduler {

namespace conflict_listing {

using namespace repair;

// Why a cell of the domain lacks a role. The earlier kinds are the first to be left out of a conflict.
struct reason {
  enum class kind : std::uint8_t { stays, failure, node, score, promotion, unmanaged, no_scores, stop_request };
  kind is{};
  std::string text;
  auto operator<=>(const reason&) const = default;
};

std::string text_of(guard::reason why, const std::string& name) {
  using enum guard::reason;
  switch (why) {
  case unmanaged: return name + " cannot stop, because an unmanaged resource depends on it";
  case blocked: return name + " is not disturbed for a resource that is blocked";
  case optional: return name + " does not move for an optional resource";
  case priority: return name + " has a higher priority, and is not disturbed";
  case order: return name + " is not disturbed, because a protected resource would restart";
  case infinity: return name + " stays because of a stickiness or location of infinity";
  case colocation: return name + " stays because of a preferred colocation";
  }
  return name;
}

// Lists all that constrains one part, each with its text.
class part_explainer {
public:
  part_explainer(const situation& now, const proposal& proposed, const connected_part& part, problem p)
    : now_(now)
    , proposed_(proposed)
    , part_(part)
    , problem_(std::move(p))
    , result_(repaired(problem_)) {
    const auto& reasons = proposed.chosen.considered.reasons;
    std::map<constraint_id, int> extent; // of two bans the wider one is named, which may suffice alone
    for (const auto& each : reasons) extent[each.origin] += each.value < 0 && each.origin.valid() ? 1 : 0;
    const auto weight = [&](const score_reason& r) { return std::pair{-r.value, extent[r.origin]}; };
    for (const auto& each : reasons) {
      const auto& unit = proposed.known.units[each.what];
      if (each.value >= 0 || unit.kind != resource_kind::primitive) continue;
      auto& worst = worst_scores_[{unit.what.at(), each.where.at()}];
      if (worst == nullptr || weight(each) > weight(*worst)) worst = &each;
    }
  }

  // `i` is the resource's position in the part.
  [[nodiscard]] std::optional<conflict> of(std::size_t i) const {
    const bool runs = count_of(result_.serving, i, active) > 0;
    if (runs && (!wants_primary(part_.resources[i]) || count_of(result_.serving, i, promoted) > 0)) return std::nullopt;
    listing all;
    add_guards(all, {i, runs ? promoted : active});
    add_kept_resources(all, i);
    add_restrictions(all, i);
    add_rules(all);
    const auto found =
        minimal_conflict(problem_, result_.serving, widest_domain(), all.premises, i, runs ? promoted : active);
    if (!found) return std::nullopt;
    conflict out{resource_name{name_at(i)}, runs ? config::role::promoted : config::role::started};
    for (auto at = found->rbegin(); at != found->rend(); ++at) {
      out.rules.push_back(all.reasons[*at].text);
      out.is_expected = out.is_expected || all.reasons[*at].is >= reason::kind::no_scores;
    }
    if (out.rules.size() > max_rules_named) {
      const auto more = out.rules.size() - max_rules_named + 1;
      out.rules.resize(max_rules_named);
      out.rules.back() = fmt::format("and {} more", more);
    }
    return out;
  }

  [[nodiscard]] std::optional<offer> offer_for(std::size_t i) const {
    const auto roles = count_of(result_.serving, i, active) > 0 ? promoted : active;
    if (count_of(result_.serving, i, roles) > 0) return std::nullopt;
    offer out{resource_name{name_at(i)}, roles == promoted ? config::role::promoted : config::role::started};
    for (const auto& move : moves_that_help(problem_, result_.serving, {i, roles})) {
      const auto* group = now_.group_of(part_.resources[move.resource]);
      const bool names_group = group != nullptr && !group->numbered && !move.is_primary;
      out.moves.push_back({names_group ? group->name.text : name_at(move.resource), node_name{node_at(move.from)},
                           node_name{node_at(move.to)}, move.is_primary, move.needs_ban});
    }
    return out.moves.empty() ? std::nullopt : std::optional(std::move(out));
  }

  [[nodiscard]] bool wants_primary(std::size_t r) const {
    return now_.config().resources[r].promotable && now_.target(r) == config::role::promoted;
  }

private:
  struct listing {
    std::vector<premise> premises;
    std::vector<reason> reasons;
    void add(premise c, reason why) {
      premises.push_back(std::move(c));
      reasons.push_back(std::move(why));
    }
  };

  [[nodiscard]] const std::string& name_at(std::size_t i) const {
    return now_.config().resources[part_.resources[i]].name.text;
  }
  [[nodiscard]] const std::string& node_at(std::size_t n) const { return now_.config().nodes[n].name.text; }

  [[nodiscard]] grid widest_domain() const {
    grid out(problem_.options.resources(), problem_.options.nodes(), absent);
    out.for_each_position([&](position at) {
      if (now_.use_of(at.node) == node_use::witness) return;
      out[at] = problem_.resources[at.resource].max_promoted > 0 ? any_role : absent | unpromoted;
    });
    return out;
  }

  void add_guards(listing& to, const term& asked) const {
    const rule_index index(problem_.rules, result_.serving.resources(), result_.serving.nodes());
    std::map<std::string, restriction> by_text;
    for (const auto& [keeps, why] : protection(problem_, index).against(asked, result_.serving))
      if ((result_.serving[keeps.at] & keeps.roles) != 0)
        by_text[text_of(why, name_at(keeps.at.resource))].push_back(keeps);
    for (auto& [text, cells] : by_text) to.add(std::move(cells), {reason::kind::stays, text});
  }

  void add_kept_resources(listing& to, std::size_t asked) const {
    const auto counts = counts_in(result_.serving);
    for (std::size_t i = 0; i < counts.size(); ++i) {
      if (i == asked || counts[i].instances == 0 || problem_.resources[i].rank() < problem_.resources[asked].rank())
        continue;
      const auto many = counts[i].instances > 1 ? fmt::format(" on {} nodes", counts[i].instances) : "";
      to.add(keeps_running{i, counts[i]}, {reason::kind::stays, fmt::format("{} keeps running{}", name_at(i), many)});
    }
  }

  [[nodiscard]] std::string text_of_score(position at) const {
    const auto found = worst_scores_.find({part_.resources[at.resource], at.node});
    if (found == worst_scores_.end()) return name_at(at.resource) + " cannot be stopped";
    if (const auto origin = found->second->origin; origin.valid()) return proposed_.known.constraint_names[origin.at()];
    return fmt::format("{} on {}: {}", name_at(at.resource), node_at(at.node), rule_text(found->second->rule));
  }

  // For the lowest role that the cell lacks.
  [[nodiscard]] reason reason_at(position at) const {
    using enum reason::kind;
    const auto r = part_.resources[at.resource];
    const auto& o = problem_.options[at];
    const auto &name = name_at(at.resource), &host = node_at(at.node);
    if (now_.unmanaged(r)) return {unmanaged, name + " is unmanaged"};
    if (!proposed_.known.state_of[node_id{at.node}].usable())
      return {node, fmt::format("{}: {}", host, state_text(now_.use_of(at.node)))};
    if (now_.target(r) == config::role::stopped) return {stop_request, name + " is stopped on request"};
    if (o.allowed == absent) return {score, text_of_score(at)};
    if (o.failed == active) return {failure, fmt::format("{} failed to start on {}", name, host)};
    if (!wants_primary(r)) return {stop_request, name + " is unpromoted on request"};
    if (o.failed == promoted) return {failure, fmt::format("{} failed to be promoted on {}", name, host)};
    if (std::ranges::count(proposed_.known.promotion_scores, resource_id{r}, &promotion_score::what) == 0)
      return {no_scores, name + " has no promotion score on any node"};
    if (!proposed_.allowed.promotion_at({r, at.node}).by_agent)
      return {promotion, fmt::format("{} has no promotion score on {}", name, host)};
    return {promotion, fmt::format("{} may not be promoted on {}", name, host)};
  }

  void add_restrictions(listing& to, std::size_t asked) const {
    std::map<reason, restriction> by_reason;
    const auto widest = widest_domain();
    widest.for_each_position([&](position at) {
      const auto& o = problem_.options[at];
      if (o.usable() != widest[at]) by_reason[reason_at(at)].push_back({at, o.usable()});
      if (const auto kept = std::min(o.held, result_.serving[at]); kept != absent)
        by_reason[{reason::kind::stays,
                   fmt::format("{} stays on {} because of `troupe move`", name_at(at.resource), node_at(at.node))}]
            .push_back({at, roles_from(kept)});
    });
    const rule_index index(problem_.rules, widest.resources(), widest.nodes());
    for (const auto& pin : beyond_influence(problem_, index, result_.serving, {asked}))
      by_reason[{reason::kind::stays, name_at(pin.at.resource) + " does not move for an optional resource"}].push_back(
          pin);
    for (auto& [why, cells] : by_reason) to.add(std::move(cells), why);
  }

  // That a resource runs once goes without saying.
  void add_rules(listing& to) const {
    std::set<source> all;
    for (std::size_t rule = 0; rule < problem_.rules.size(); ++rule) {
      const auto from = problem_.rules.source_of(rule);
      const bool is_count = from.is == source::kind::single || from.is == source::kind::promoted_max;
      if (!is_count || problem_.rules.limit_at(rule).in_cluster > 1) all.insert(from);
    }
    for (auto at = all.rbegin(); at != all.rend(); ++at)
      to.add(*at, {reason::kind::score, scheduler::text_of(*at, now_.config())});
  }

  const situation& now_;
  const proposal& proposed_;
  const connected_part& part_;
  problem problem_;
  outcome result_;
  std::map<position, const score_reason*> worst_scores_; // by position in the configuration
};

grid grid_of(const situation& now, const std::function<const std::vector<command::placement>*(std::size_t)>& places) {
  grid out(now.config().resources.size(), now.config().nodes.size(), absent);
  for (std::size_t r = 0; r < out.resources(); ++r)
    if (const auto* own = places(r))
      for (const auto& p : *own)
        if (const auto n = now.node(p.node)) out[{r, *n}] = role_set_of(p.role);
  return out;
}

bool runs_in_role(const cluster::state& s, const resource_name& r, const node_name& n, role_set roles) {
  const auto* m = cluster::member_of(s, n);
  const auto* h = m != nullptr && cluster::is_present(*m) ? s.find(cluster::holder_key{r, 0, n, m->boot}) : nullptr;
  return h != nullptr && std::holds_alternative<cluster::running>(h->value.now) &&
         (role_set_of(h->value.role) & roles) != 0;
}

} // namespace conflict_listing

std::vector<conflict> find_conflicts(const cluster::state& s, const placement_result& placed, outlook how,
                                     const std::vector<resource_name>& among) {
  situation now{s};
  const auto down = find_down(s, now, how);
  const auto addresses = find_address_facts(s, now, how);
  now.assume(placed.items);
  const auto proposed = propose(s, now, down, addresses);
  const verification verified(s, now, proposed.known, proposed.allowed, proposed.places);

  std::set<std::size_t> asked;
  for (const auto& name : among)
    if (const auto r = now.resource(name)) asked.insert(*r);
  for (std::size_t r = 0; among.empty() && r < now.config().resources.size(); ++r) asked.insert(r);
  std::erase_if(asked, [&](std::size_t r) { return now.unmanaged(r) || now.target(r) == config::role::stopped; });
  auto suspects = verified.troubled();
  for (const auto r : asked)
    if (repair::count_of(proposed.places, r, max_primaries_of(now, r) > 0 ? repair::promoted : repair::active) == 0)
      suspects.push_back(r);

  std::vector<conflict> out;
  for (const auto& part : verified.parts_of(suspects)) {
    if (out.size() == max_conflicts || std::ranges::none_of(part.resources, [&](auto r) { return asked.contains(r); }))
      continue;
    const conflict_listing::part_explainer explainer(now, proposed, part, verified.problem_of(part));
    for (std::size_t i = 0; i < part.resources.size() && out.size() < max_conflicts; ++i)
      if (asked.contains(part.resources[i]) && !placed.repairs.undecided.contains(part.resources[i]))
        if (auto found = explainer.of(i)) out.push_back(std::move(*found));
  }
  std::ranges::sort(out, {}, &conflict::resource);
  return out;
}

std::vector<offer> find_offers(const cluster::state& s, const placement_result& placed,
                               const std::vector<resource_name>& among) {
  std::vector<std::size_t> asked;
  for (const auto r : placed.repairs.declined)
    if (asked.size() < max_conflicts &&
        (among.empty() || std::ranges::count(among, s.config().value.resources[r].name) > 0))
      asked.push_back(r);
  if (asked.empty()) return {};
  situation now{s};
  const auto down = find_down(s, now, outlook::as_it_is);
  const auto addresses = find_address_facts(s, now, outlook::as_it_is);
  now.assume(placed.items);
  const auto proposed = propose(s, now, down, addresses);
  const verification verified(s, now, proposed.known, proposed.allowed, proposed.places);
  std::vector<offer> out;
  for (const auto& part : verified.parts_of(asked)) {
    const conflict_listing::part_explainer explainer(now, proposed, part, verified.problem_of(part));
    for (std::size_t i = 0; i < part.resources.size(); ++i)
      if (std::ranges::binary_search(asked, part.resources[i]))
        if (auto found = explainer.offer_for(i)) out.push_back(std::move(*found));
  }
  return out;
}

// Assignments are verified, and not instances: those break rules for a moment whenever resources move.
std::vector<broken_rule> broken_rules(const cluster::state& s) {
  situation now{s};
  const auto& c = now.config();
  const auto rules = hard_rules(s, now);
  const auto assigned = [&] { return conflict_listing::grid_of(now, [&](std::size_t r) { return now.assigned(r); }); };
  const auto committed = assigned();
  auto broken = repair::violations(rules, committed);
  std::erase_if(broken, [&](repair::check each) {
    const auto kind = rules.source_of(each.rule).is;
    return kind != repair::source::kind::colocation && kind != repair::source::kind::capacity;
  });
  if (broken.empty()) return {};
  const auto placed = place_cluster(s);
  now.assume(placed.items);
  const auto next = assigned();
  std::vector<broken_rule> out;
  for (const auto each : broken) {
    if (!repair::is_broken(rules, each, next)) continue;
    const auto [at, remedy] = repair::remedies(rules, each, next).front();
    const auto& resource = c.resources[at.resource].name;
    const auto& node = c.nodes[at.node].name;
    if (conflict_listing::runs_in_role(s, resource, node, repair::without(repair::active, remedy)))
      out.push_back({resource, node, text_of(rules.source_of(each.rule), c)});
  }
  return out;
}

} // namespace troupe::scheduler

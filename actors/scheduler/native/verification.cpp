#include "actors/scheduler/native/verification.hpp"

#include "actors/cluster/failures/failure_pauses.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/same_place.hpp"
#include "actors/scheduler/native/hard_rules.hpp"
#include "messages/config/model.hpp"

#include <numeric>
#include <utility>

namespace troupe::scheduler {

namespace verification_detail {

using namespace repair;

rule_set rules_of(const connected_part& part, const rule_set& all) {
  const auto renumber = [&](term& t) {
    t.resource =
        static_cast<std::size_t>(std::ranges::lower_bound(part.resources, t.resource) - part.resources.begin());
  };
  rule_set out;
  for (const auto rule : part.rules) {
    if (const auto* r = all.relation_at(rule)) {
      auto& copy = out.relations.emplace_back(*r);
      renumber(copy.subject);
      std::ranges::for_each(copy.others, renumber);
    } else {
      std::ranges::for_each(out.limits.emplace_back(all.limit_at(rule)).terms, renumber);
    }
  }
  return out;
}

bool is_optional(const config::subject& resource) {
  return !resource.as_resource->critical || std::ranges::any_of(resource.colocations(), [](const auto* k) {
    return k->rule.weight.must() && k->rule.influence == false;
  });
}

void mark_avoided(problem& p) {
  for (const auto& r : p.rules.relations)
    if (r.apart)
      for (const auto& other : r.others) p.resources[other.resource].avoided = true;
}

// An instance that may not be absent is unmanaged.
void mark_held_back(problem& p) {
  const auto is_unmanaged = [](const option& o) { return (o.allowed & absent) == 0; };
  std::vector<std::size_t> open;
  for (std::size_t r = 0; r < p.resources.size(); ++r)
    if (std::ranges::any_of(p.options.row(r), is_unmanaged)) open.push_back(r);
  if (open.empty()) return;
  const rule_index index(p.rules, p.options.resources(), p.options.nodes());
  while (!open.empty()) {
    const auto then = open.back();
    open.pop_back();
    for (const auto rule : index.rules_of(then)) {
      const auto* r = p.rules.relation_at(rule);
      if (r == nullptr || r->subject.resource != then || !r->is_order() || !r->exempt.empty()) continue;
      for (const auto& first : r->others)
        if (!std::exchange(p.resources[first.resource].is_held_back, true)) open.push_back(first.resource);
    }
  }
}

// On all nodes, since it has last served.
std::uint32_t tries_of(const cluster::state& s, const resource_name& resource) {
  const auto& all = s.all<cluster::failure_key>();
  std::uint32_t sum = 0;
  for (auto at = all.lower_bound({resource, {}}); at != all.end() && at->first.resource == resource; ++at)
    if (at->second.value.unrecovered) sum += cluster::failed_tries(at->second.value);
  return sum;
}

retry retry_of(const cluster::state& s, const resource_name& resource, const cluster::failures& f, role_set roles,
               bool is_refusal) {
  if (is_refusal && cluster::failed_tries(f) == 0) return retry::not_yet; // only a probe can change that
  // It starts well and then crashes, so having served since is no reason to return to this node.
  if (cluster::failed_tries(f) == 0 && !f.died_with_it) return retry::if_unplaced;
  const bool pause_is_over = cluster::failure_pause_end(f) <= s.now();
  const bool has_served_since =
      !f.unrecovered && f.lost_starts == 0 && !f.died_with_it && roles == active && !is_refusal;
  if (has_served_since) return pause_is_over ? retry::always : retry::if_down;
  const auto tries = std::max(tries_of(s, resource), cluster::failed_tries(f));
  if (tries >= cluster::max_disturbing_tries) return retry::not_yet;
  return pause_is_over || tries < cluster::tries_before_giving_way ? retry::if_unplaced : retry::not_yet;
}

} // namespace verification_detail

verification::verification(const cluster::state& s, const situation& now, const facts& known,
                           const allowed_nodes& allowed, const repair::grid& proposal)
  : state_(s)
  , now_(now)
  , allowed_(allowed)
  , proposal_(proposal)
  , rules_(hard_rules(s, now))
  , domain_(allowed.domain(now, proposal)) {
  for (const auto& f : known.failed_promotes) note_failure({f.what.at(), f.where.at()}, repair::promoted, false);
  for (const auto& f : known.failed_starts) note_failure({f.what.at(), f.where.at()}, repair::active, false);
  for (const auto& d : known.drawbacks) {
    const repair::position at{d.what.at(), d.where.at()};
    if (d.why == drawback::agent_refuses)
      note_failure(at, repair::active, true);
    else
      drawbacks_[at] |= static_cast<std::uint16_t>(d.why);
  }
}

void verification::note_failure(repair::position at, repair::role_set roles, bool is_refusal) {
  if ((domain_[at] & repair::absent) == 0 || (domain_[at] & roles) == 0) return; // unmanaged, or not allowed
  const auto& resource = now_.config().resources[at.resource].name;
  const auto& node = now_.config().nodes[at.node].name;
  const auto* held = state_.find(cluster::holder_key{resource, 0, node, cluster::member_of(state_, node)->boot});
  if (held != nullptr && cluster::is_ready(held->value) && !held->value.open &&
      (role_set_of(held->value.role) & roles) != 0)
    return; // it works there now
  const auto* record = state_.find(cluster::failure_key{resource, node});
  TROUPE_ASSERT(record != nullptr, "the engine's failures are those of the state");
  failures_[at] = {roles, verification_detail::retry_of(state_, resource, record->value, roles, is_refusal),
                   cluster::has_expired(record->value) && now_.config().resources[at.resource].failure_threshold > 0};
}

std::vector<std::size_t> verification::troubled() const {
  using namespace repair;
  std::vector<std::size_t> out;
  for (const auto c : violations(rules_, proposal_)) {
    const auto* r = rules_.relation_at(c.rule);
    out.push_back(r != nullptr ? r->subject.resource : rules_.limit_at(c.rule).terms.front().resource);
  }
  for (const auto& [at, failed] : failures_)
    if ((proposal_[at] & failed.roles) != 0) out.push_back(at.resource);
  for (std::size_t r = 0; r < proposal_.resources(); ++r) {
    const auto *proposed = proposal_.row(r).data(), *allowed = domain_.row(r).data();
    std::size_t instances = 0, forbidden = 0;
    for (std::size_t n = 0, end = proposal_.nodes(); n < end; ++n) {
      if (proposed[n] == absent) continue;
      ++instances;
      forbidden += (proposed[n] & allowed[n]) == 0 ? 1 : 0;
    }
    const auto most_primaries = max_primaries_of(now_, r);
    const bool lacks_instance = instances < max_instances_of(now_, r) && instances < count_of(domain_, r, active);
    const bool lacks_primary = most_primaries > 0 && count_of(proposal_, r, promoted) <
                                                         std::min(most_primaries, count_of(domain_, r, promoted));
    const bool leaves = std::ranges::any_of(now_.present(r), [&](const present_place& p) {
      const auto role = role_set_of(p.role);
      return proposed[p.node] < role && (allowed[p.node] & role) != 0;
    });
    if (forbidden > 0 || lacks_instance || lacks_primary || leaves) out.push_back(r);
  }
  return out;
}

std::vector<connected_part> verification::parts_of(const std::vector<std::size_t>& resources) const {
  if (resources.empty()) return {};
  std::vector<std::size_t> parent(proposal_.resources()), first_named(rules_.size());
  std::iota(parent.begin(), parent.end(), std::size_t{0});
  const auto root_of = [&](std::size_t r) {
    while (parent[r] != r) r = parent[r] = parent[parent[r]];
    return r;
  };
  for (std::size_t rule = 0; rule < rules_.size(); ++rule) {
    std::optional<std::size_t> first;
    repair::for_each_resource(rules_, rule, [&](std::size_t r) {
      first = first.value_or(r);
      parent[root_of(r)] = root_of(*first);
    });
    first_named[rule] = first.value();
  }
  for (const auto& [resource, wish] : preferences()) parent[root_of(resource)] = root_of(wish.target);
  std::vector<connected_part> out;
  std::vector<std::optional<std::size_t>> part_of(parent.size()); // by root
  for (const auto r : resources)
    if (auto& part = part_of[root_of(r)]; !part) {
      part = out.size();
      out.emplace_back();
    }
  for (std::size_t r = 0; r < parent.size(); ++r)
    if (const auto part = part_of[root_of(r)]) out[*part].resources.push_back(r);
  for (std::size_t rule = 0; rule < rules_.size(); ++rule)
    if (const auto part = part_of[root_of(first_named[rule])]) out[*part].rules.push_back(rule);
  return out;
}

void verification::add_options(std::size_t resource, std::span<repair::option> row) const {
  for (std::size_t n = 0; n < row.size(); ++n) {
    const repair::position at{resource, n};
    auto& o = row[n];
    o.allowed = domain_[at];
    o.proposed = proposal_[at];
    o.score = allowed_.score_at(at);
    if ((o.allowed & repair::promoted) == 0) continue;
    const auto promotion = allowed_.promotion_at(at);
    o.promotion_score = promotion.by_agent.value_or(0);
    o.promotion_rank = add_scores(o.promotion_score, promotion.by_locations);
  }
  for (auto f = failures_.lower_bound({resource, 0}); f != failures_.end() && f->first.resource == resource; ++f) {
    row[f->first.node].failed = f->second.roles;
    row[f->first.node].again = f->second.again;
    row[f->first.node].has_expired_ban = f->second.has_expired_ban;
  }
  for (auto d = drawbacks_.lower_bound({resource, 0}); d != drawbacks_.end() && d->first.resource == resource; ++d)
    row[d->first.node].drawbacks = d->second;
  for (const auto& p : now_.present(resource)) row[p.node].present = role_set_of(p.role);

  const auto* group = now_.group_of(resource);
  for (const auto& subject : {now_.config().resources[resource].name.text, group ? group->name.text : std::string{}})
    if (const auto* move = state_.find(cluster::directive_key{command::directive_kind::move, subject}))
      if (const auto n = now_.node(move->value.to)) row[*n].held = row[*n].proposed;
}

void verification::add_instances(std::size_t resource, std::span<repair::option> row) const {
  bool is_blocked = false;
  const auto look = [&](const cluster::holder_key& key, const cluster::holder& h) {
    const auto n = now_.node(key.node);
    const auto* m = cluster::member_of(state_, key.node);
    if (!n || m == nullptr || m->boot != key.boot || !cluster::is_present(*m)) return;
    is_blocked =
        is_blocked || (std::holds_alternative<cluster::stop_failed>(h.now) && row[*n].proposed != repair::absent);
  };
  cluster::for_each_holder_of(state_, now_.config().resources[resource].name, look);
  if (!is_blocked || max_instances_of(now_, resource) > 1) return;
  for (auto& o : row) // it cannot be stopped, so it cannot start elsewhere
    if (o.proposed == repair::absent) o.allowed = repair::absent;
}

// A group's first member stands for it, or the first one that can have the role.
const std::multimap<std::size_t, verification::preference>& verification::preferences() const {
  if (preferences_) return *preferences_;
  const auto position_of = [](const config::subject& s, std::optional<config::role> role) {
    const auto able = s.members_in(role > config::role::started);
    return (able.empty() ? s.members : able).front()->position;
  };
  preferences_.emplace();
  for (const auto& k : now_.model().colocations())
    if (!k.rule.weight.must() && !k.rule.weight.must_not())
      preferences_->emplace(position_of(k.what, k.rule.what_role),
                            preference{position_of(k.with, k.rule.with_role), &k.rule});
  return *preferences_;
}

// A finite colocation counts as a score for the nodes on which its target is now, and has not failed.
void verification::add_preferences(std::size_t resource, std::span<repair::option> row) const {
  const auto& nodes = now_.config().nodes;
  for (auto [at, end] = preferences().equal_range(resource); at != end; ++at) {
    const auto& k = *at->second.rule;
    const auto other_role = k.with_role == config::role::promoted ? repair::unpromoted : repair::promoted;
    for (const auto& p : now_.present(at->second.target)) {
      const bool names_role = k.with_role == config::role::promoted || k.with_role == config::role::unpromoted;
      if ((names_role && role_set_of(p.role) == other_role) || failures_.contains({at->second.target, p.node}))
        continue;
      for (std::size_t n = 0; n < row.size(); ++n) {
        if (!cluster::count_as_one(state_, nodes[n].name, nodes[p.node].name, k.by)) continue;
        auto& sum = k.what_role == config::role::promoted ? row[n].promotion_rank : row[n].score;
        sum = add_scores(sum, k.weight.value());
      }
    }
  }
}

// The instances that only fencing or an operator can end already use up the maximum.
repair::role_set verification::blocked_roles(std::size_t resource, bool is_held_back) const {
  const auto& name = now_.config().resources[resource].name;
  cluster::head_count stuck, serving;
  for (const auto& [key, pending] : state_.all<cluster::inventory_key>())
    if (cluster::not_inventoried(state_, name, key.node) && !cluster::is_present(*cluster::member_of(state_, key.node)))
      stuck = {stuck.active + 1, stuck.promoted + 1};
  cluster::for_each_holder_of(state_, name, [&](const cluster::holder_key& key, const cluster::holder& h) {
    const auto* m = cluster::member_of(state_, key.node);
    const auto n = now_.node(key.node);
    const bool cannot_leave = is_held_back && n && cluster::is_ready(h) &&
                              (domain_[{resource, *n}] & repair::roles_from(role_set_of(h.role))) == 0;
    const bool is_stuck =
        cannot_leave || m == nullptr || m->boot != key.boot || !cluster::is_present(*m) || cluster::needs_death(h);
    if (!is_stuck && !cluster::is_ready(h)) return;
    auto& sum = is_stuck ? stuck : serving;
    ++sum.active;
    sum.promoted += h.role == config::role::promoted ? 1 : 0;
  });
  if (serving.active == 0 && stuck.active >= max_instances_of(now_, resource)) return repair::active;
  return serving.promoted == 0 && stuck.promoted >= max_primaries_of(now_, resource) ? repair::promoted : 0;
}

repair::rule_set verification::attractions_in(const connected_part& part) const {
  const auto term_of = [&](std::size_t r, std::optional<config::role> role) {
    const bool names_role = role > config::role::started && now_.config().resources[r].promotable;
    return repair::term{static_cast<std::size_t>(std::ranges::lower_bound(part.resources, r) - part.resources.begin()),
                        names_role ? role_set_of(*role) : repair::active};
  };
  const auto& nodes = now_.config().nodes;
  repair::rule_set out;
  for (const auto r : part.resources)
    for (auto [at, end] = preferences().equal_range(r); at != end; ++at) {
      const auto& k = *at->second.rule;
      if (k.weight <= score{} || r == at->second.target) continue;
      auto& added = out.relations.emplace_back();
      added.subject = term_of(r, k.what_role);
      added.others = {term_of(at->second.target, k.with_role)};
      if (k.by.empty()) continue;
      std::vector<std::size_t> values; // the first node that has the same value
      for (const auto& n : nodes) {
        const auto is_same = [&](const config::node& m) { return cluster::count_as_one(state_, n.name, m.name, k.by); };
        values.push_back(static_cast<std::size_t>(std::ranges::find_if(nodes, is_same) - nodes.begin()));
      }
      added.within = repair::reach::attribute;
      added.values = std::make_shared<const std::vector<std::size_t>>(std::move(values));
    }
  return out;
}

repair::problem verification::problem_of(const connected_part& part) const {
  repair::problem out{verification_detail::rules_of(part, rules_), {}, {part.resources.size(), proposal_.nodes()}};
  for (std::size_t i = 0; i < part.resources.size(); ++i) {
    const auto r = part.resources[i];
    const auto& configured = now_.config().resources[r];
    out.resources.push_back({.priority = configured.priority,
                             .optional = verification_detail::is_optional(now_.model().resources()[r]),
                             .stickiness = configured.stickiness.value_or(now_.config().stickiness).value(),
                             .max = max_instances_of(now_, r),
                             .max_promoted = max_primaries_of(now_, r)});
    add_options(r, out.options.row(i));
    add_instances(r, out.options.row(i));
    add_preferences(r, out.options.row(i));
    out.has_finite_colocations = out.has_finite_colocations || preferences().contains(r);
  }
  verification_detail::mark_held_back(out);
  for (std::size_t i = 0; i < part.resources.size(); ++i)
    out.resources[i].blocked = blocked_roles(part.resources[i], out.resources[i].is_held_back);
  out.preferences = attractions_in(part);
  verification_detail::mark_avoided(out);
  return out;
}

} // namespace troupe::scheduler

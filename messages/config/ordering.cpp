#include "messages/config/ordering.hpp"

#include "messages/config/companions.hpp"

#include <algorithm>

namespace troupe::config {

class ordering::builder {
public:
  builder(const model& m, ordering& out)
    : with_(m) {
    for (const auto& r : m.resources()) links_.push_back(&out.links_[name_of(r)]);
    for (const auto& r : m.resources())
      if (r.parent == nullptr) add_clone(r);
    for (const auto& g : m.groups()) add_group(g);
    for (const auto& o : m.orders()) add_order(o);
    for (const auto& k : m.colocations()) {
      if (k.rule.weight.must()) add_target(k);
      if (k.rule.weight.must_not()) add_rivals(k);
    }
  }

private:
  static const resource_name& name_of(const subject& r) { return r.as_resource->name; }
  links& of(const subject& r) { return *links_[r.position]; }

  void link(const subject& first, const subject& then, edge kind) {
    kind.other = name_of(first);
    of(then).before.push_back(kind);
    kind.other = name_of(then);
    of(first).after.push_back(kind);
  }

  void add_clone(const subject& whole) {
    if (whole.clone == nullptr) return;
    const auto parts = whole.clone->ordered ? std::make_shared<std::vector<resource_name>>() : nullptr;
    for (const auto* r : whole.members) {
      if (parts) parts->push_back(name_of(*r));
      of(*r).in_turn = parts;
      of(*r).notifies = whole.clone->notify;
    }
  }

  void add_group(const subject& g) {
    add_clone(g);
    for (std::size_t i = 1; i < g.members.size() && !g.numbered; ++i)
      link(*g.members[i - 1], *g.members[i], {.other = {}, .same_node = true});
    const auto promotable = g.members_in(true);
    for (std::size_t i = 1; i < promotable.size(); ++i)
      link(*promotable[i - 1], *promotable[i], {{}, action::promote, action::promote, true, true, true});
  }

  void add_order(const resolved_order& o) {
    const bool counts = o.has_alternatives() || o.rule.at_least > 0 || o.first().numbered;
    const bool is_choice = counts && o.is_mandatory() && brings_up(o.rule.first_action);
    // A dependent that must run with an instance needs that one as well.
    if (is_choice && (!add_choice(o) || o.has_alternatives())) return;
    for (const auto* first : o.first().members)
      for (const auto* then : o.then.members) add_pair(o, *first, *then);
  }

  // True if a dependent must run with one of the counted instances.
  bool add_choice(const resolved_order& o) {
    const auto& rule = o.rule;
    edge kind{{}, rule.first_action, rule.then_action, true, rule.symmetrical, false, ++choices_};
    kind.at_least = std::max(rule.at_least, 1U);
    bool tied = false;
    for (const auto* then : o.then.members_in(changes_role(rule.then_action)))
      for (const auto* named : o.firsts) {
        auto counted = named->members_in(!named->numbered && rule.first_action == action::promote);
        if (!named->numbered && !counted.empty()) counted = {counted.back()}; // a group counts once
        for (const auto* first : counted) {
          link(*first, *then, kind);
          tied = tied || tie_of(*then, rule.then_action, *first) != companionship::none;
        }
      }
    return tied;
  }

  void add_pair(const resolved_order& o, const subject& first, const subject& then) {
    if (o.rule.kind == order_kind::serial) {
      of(first).serial.push_back({name_of(then), false});
      return of(then).serial.push_back({name_of(first), true});
    }
    edge kind{{}, o.rule.first_action, o.rule.then_action, o.is_mandatory(), o.rule.symmetrical};
    // The start of a member without roles stands for its promotion.
    if (kind.first_action == action::promote && !first.promotable()) kind.first_action = action::start;
    if (changes_role(kind.first_action) && !first.promotable()) return;
    if (changes_role(kind.then_action) && !then.promotable()) return;
    const bool of_starts = brings_up(kind.first_action) && brings_up(kind.then_action);
    const auto tied = of_starts ? tie_of(then, kind.then_action, first) : companionship::none;
    // Whichever instance is promoted, the one on its own node has to run.
    const bool needs_two = tied == companionship::beside && kind.first_action == action::promote;
    if (needs_two) link(first, then, {{}, action::start, kind.then_action, kind.mandatory, kind.symmetrical, true});
    const bool interleaves = first.clone != nullptr && then.clone != nullptr && then.clone->interleave;
    kind.same_node = interleaves || (tied != companionship::none && !needs_two);
    link(first, then, kind);
  }

  companionship tie_of(const subject& then, action as, const subject& first) {
    return first.clone == nullptr ? companionship::none : with_.between(then, as == action::promote, first);
  }

  void add_target(const resolved_colocation& k) {
    if (k.rule.what_role == role::unpromoted || k.with.numbered) return;
    auto dependents = k.what.members_in(k.rule.what_role >= role::promoted);
    const auto targets = k.with.members_in(k.rule.with_role >= role::promoted);
    if (dependents.empty() || targets.empty()) return;
    if (!k.what.numbered) dependents.resize(1); // the other members follow
    // As in the scheduler, an incomplete instance of a cloned group is enough.
    const bool any_member = targets.front()->clone != nullptr && k.rule.with_role != role::promoted;
    const auto& target = name_of(any_member ? *targets.front() : *targets.back());
    const auto action_for = [](auto as) { return as == role::promoted ? action::promote : action::start; };
    for (const auto* r : dependents)
      of(*r).with.push_back({target, action_for(k.rule.with_role), action_for(k.rule.what_role)});
  }

  void add_rivals(const resolved_colocation& k) {
    const auto role_of = [](auto as) { return as == role::started ? std::nullopt : as; };
    const auto what_role = role_of(k.rule.what_role), with_role = role_of(k.rule.with_role);
    for (const auto* a : k.what.members_in(what_role >= role::promoted))
      for (const auto* b : k.with.members_in(with_role >= role::promoted)) {
        of(*a).apart.push_back({name_of(*b), what_role, with_role, k.rule.by});
        of(*b).apart.push_back({name_of(*a), with_role, what_role, k.rule.by});
      }
  }

  companions with_;
  std::vector<links*> links_; // by position
  std::uint32_t choices_ = 0;
};

ordering::ordering(const model& m) {
  const builder added(m, *this);
  for (auto& [name, its] : links_) add_stop_orders(name, its);
  for (const auto& n : m.config().nodes)
    if (!n.runs_in.empty()) links_[n.runs_in].guest = n.name;
}

void ordering::add_stop_orders(const resource_name& name, links& its) {
  // A resource between the start and the promotion stops after the demotion.
  const auto between = before_promotion(name);
  for (const auto& e : its.after)
    if (binds_both_ways(e)) its.stops.push_back({e, e.first_action == action::promote || !between.contains(e.other)});
  for (const auto& e : its.before) {
    if (brings_up(e.then_action) || (!brings_up(e.first_action) && goes_before(name, e.other))) continue;
    its.before_going.push_back(e);
    if (brings_up(e.first_action))
      stops_wait_for_starts_ = true;
    else
      its.stops.push_back({{e.other, undoing(e.then_action), undoing(e.first_action), false}, true, true});
  }
}

// A chain of orders puts the stop or demotion of `first` before that of `then`.
bool ordering::goes_before(const resource_name& first, const resource_name& then) const {
  std::set<resource_name> seen{first};
  for (std::vector open{first}; !open.empty();) {
    const auto& its = at(open.back());
    open.pop_back();
    for (const auto& e : its.before)
      if (binds_both_ways(e) && seen.insert(e.other).second) open.push_back(e.other);
    for (const auto& e : its.after)
      if (!brings_up(e.first_action) && !brings_up(e.then_action) && seen.insert(e.other).second)
        open.push_back(e.other);
  }
  return seen.contains(then);
}

// The resources from which a chain of symmetrical orders leads to the promotion.
std::set<resource_name> ordering::before_promotion(const resource_name& of) const {
  std::set<resource_name> seen{of};
  for (std::vector open{of}; !open.empty();) {
    const auto name = std::move(open.back());
    open.pop_back();
    for (const auto& e : at(name).before)
      if (binds_both_ways(e) && (name != of || e.then_action == action::promote) && seen.insert(e.other).second)
        open.push_back(e.other);
  }
  return seen;
}

const ordering::links& ordering::at(const resource_name& of) const {
  static const links nothing; // of a removed resource
  auto found = links_.find(of);
  return found == links_.end() ? nothing : found->second;
}

std::vector<resource_name> ordering::names() const {
  std::vector<resource_name> out;
  for (auto& [name, found] : links_) out.push_back(name);
  return out;
}

std::vector<resource_name> ordering::concerned(const std::set<resource_name>& changed,
                                               const std::function<bool(const resource_name&)>& has_instances) const {
  auto seen = changed;
  std::vector<resource_name> out(changed.begin(), changed.end());
  auto add = [&](const resource_name& other) {
    if (seen.insert(other).second) out.push_back(other);
  };
  for (std::size_t i = 0; i < out.size(); ++i) {
    bool stays_down = has_instances && !stops_wait_for_starts_ && i >= changed.size() && !has_instances(out[i]);
    for (auto& e : at(out[i]).after)
      if (!stays_down || !e.mandatory) add(e.other);
  }
  auto may_stay_or_not = out.size();
  for (std::size_t i = 0; i < may_stay_or_not; ++i)
    for (auto& e : at(out[i]).before) add(e.other);
  for (auto& each : changed)
    for (auto& rule : at(each).apart) add(rule.other);
  std::set<const void*> clones;
  for (std::size_t i = 0; i < out.size(); ++i) {
    auto* parts = in_turn(out[i]);
    if (!parts || !clones.insert(parts).second) continue;
    for (auto& other : *parts) add(other);
  }
  return out;
}

} // namespace troupe::config

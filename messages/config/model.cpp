#include "messages/config/model.hpp"

#include "messages/config/companions.hpp"
#include "messages/config/ordering.hpp"

#include <algorithm>
#include <mutex>

namespace troupe::config {

namespace model_detail {

template <class Value>
class computed_once {
public:
  template <class Compute>
  const Value& get(Compute compute) {
    const std::lock_guard lock(mutex_);
    if (!value_) value_.emplace(compute());
    return *value_;
  }

private:
  std::mutex mutex_;
  std::optional<Value> value_;
};

std::vector<std::int32_t> inherited_priorities(const model& m) {
  std::multimap<std::int32_t, const subject*, std::greater<>> highest_first;
  for (const auto& r : m.resources()) highest_first.emplace(r.as_resource->priority, &r);
  dependency_walk walk(dependency_walk::to_dependencies,
                       {.order = [](const resolved_order& o) { return o.rule.kind != order_kind::serial; }});
  std::vector<std::int32_t> out(m.resources().size());
  for (const auto& [priority, r] : highest_first)
    for (const auto* awaited : walk.add(*r)) out[awaited->position] = priority;
  return out;
}

} // namespace model_detail

std::vector<const subject*> subject::members_in(bool promotable_role) const {
  auto out = members;
  if (promotable_role) std::erase_if(out, [](const subject* r) { return !r->promotable(); });
  return out;
}

std::vector<const resolved_colocation*> subject::colocations() const {
  auto out = as_what;
  if (parent != nullptr) out.insert(out.end(), parent->as_what.begin(), parent->as_what.end());
  std::ranges::sort(out);
  return out;
}

struct model::derived {
  model_detail::computed_once<ordering> action_order;
  model_detail::computed_once<std::vector<follower>> followers;
  model_detail::computed_once<std::vector<std::int32_t>> priorities;
};

model::model(std::shared_ptr<const cluster> c)
  : config_(std::move(c))
  , derived_(std::make_unique<derived>()) {
  add_subjects();
  add_constraints();
}

model::model(const cluster& c)
  : model(std::shared_ptr<const cluster>(std::shared_ptr<void>{}, &c)) {}

model::~model() = default;

// Subjects and constraints point to each other, so their vectors never grow beyond the reserved size.
void model::add_subjects() {
  static const clone_options implied;
  resources_.reserve(config_->resources.size());
  for (const auto& r : config_->resources) {
    auto& s = resources_.emplace_back(subject{.name = r.name.text, .as_resource = &r, .position = resources_.size()});
    s.members = {&s};
    s.clone = r.clone ? &*r.clone : r.promotable ? &implied : nullptr;
    by_name_.emplace_hint(by_name_.end(), s.name, &s);
    has_priorities_ = has_priorities_ || r.priority != 0;
  }
  groups_.reserve(config_->groups.size());
  for (const auto& g : config_->groups) {
    auto& s = groups_.emplace_back(subject{.name = g.name.text, .as_group = &g, .position = groups_.size()});
    s.clone = g.clone ? &*g.clone : nullptr;
    s.numbered = g.numbered;
    for (const auto& name : g.members) {
      const auto found = by_name_.find(name.text);
      if (found == by_name_.end() || found->second->parent != nullptr) continue;
      auto& member = *found->second;
      member.parent = &s;
      member.rank = s.members.size();
      if (g.clone) member.clone = s.clone;
      s.members.push_back(&member);
    }
  }
  for (auto& g : groups_) by_name_.emplace(g.name, &g);
}

void model::add_constraints() {
  const auto find = [this](const std::string& name) -> subject& {
    const auto found = by_name_.find(name);
    return found == by_name_.end() ? undefined_ : *found->second;
  };
  orders_.reserve(config_->orders.size());
  for (const auto& rule : config_->orders) {
    auto& o = orders_.emplace_back(resolved_order{rule, {}, find(rule.then)});
    find(rule.then).as_then.push_back(&o);
    for (std::size_t i = 0; i <= rule.or_first.size(); ++i) {
      auto& first = find(i == 0 ? rule.first : rule.or_first[i - 1]);
      first.as_first.push_back(&o);
      o.firsts.push_back(&first);
    }
  }
  colocations_.reserve(config_->colocations.size());
  for (const auto& rule : config_->colocations) {
    auto &what = find(rule.what), &with = find(rule.with);
    what.as_what.push_back(&colocations_.emplace_back(resolved_colocation{rule, what, with}));
    with.as_with.push_back(what.as_what.back());
  }
  undefined_ = {};
}

const subject& model::named(std::string_view name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? undefined_ : *found->second;
}

std::vector<resource_name> model::members(std::string_view name) const {
  std::vector<resource_name> out;
  for (const auto* r : named(name).members) out.push_back(r->as_resource->name);
  return out;
}

const std::string& model::group_of(const resource_name& r) const {
  static const std::string none;
  const auto* parent = named(r.text).parent;
  return parent == nullptr ? none : parent->as_group->name.text;
}

const ordering& model::action_order() const {
  return derived_->action_order.get([this] { return ordering(*this); });
}

const std::vector<follower>& model::followers() const {
  return derived_->followers.get([this] { return followers_of_clones(*this); });
}

std::int32_t model::priority_of(const resource_name& r) const {
  const auto& found = has_priorities_ ? named(r.text) : undefined_;
  if (found.as_resource == nullptr) return 0;
  return derived_->priorities.get([this] { return model_detail::inherited_priorities(*this); })[found.position];
}

dependency_walk::dependency_walk(direction to, dependency_rules rules)
  : to_(to)
  , rules_(std::move(rules)) {}

std::vector<const subject*> dependency_walk::add(const subject& from) {
  std::vector<const subject*> out;
  for (open_ = {&from}; !open_.empty();) {
    const auto& at = *open_.back();
    open_.pop_back();
    if (!reached_.insert(&at).second) continue;
    follow_constraints(at);
    open_.insert(open_.end(), at.members.begin(), at.members.end());
    if (at.as_resource != nullptr) out.push_back(&at);
    if (at.parent != nullptr && (rules_.instances || !at.parent->numbered)) follow_group(at);
  }
  return out;
}

void dependency_walk::follow_constraints(const subject& from) {
  const bool forward = to_ == to_dependents;
  for (const auto* o : forward ? from.as_first : from.as_then) {
    if (!rules_.order || !rules_.order(*o)) continue;
    if (!forward)
      open_.insert(open_.end(), o->firsts.begin(), rules_.alternatives ? o->firsts.end() : o->firsts.begin() + 1);
    else if (rules_.alternatives || &o->first() == &from)
      open_.push_back(&o->then);
  }
  for (const auto* k : forward ? from.as_with : from.as_what)
    if (rules_.colocation && rules_.colocation(k->rule)) open_.push_back(forward ? &k->what : &k->with);
}

void dependency_walk::follow_group(const subject& member) {
  const auto& whole = *member.parent;
  if (rules_.whole_groups) return open_.push_back(&whole);
  const auto next = to_ == to_dependents ? member.rank + 1 : member.rank - 1; // wraps around before the first member
  if (!whole.numbered && next < whole.members.size()) open_.push_back(whole.members[next]);
  if (!entered_groups_.insert(&whole).second) return;
  follow_constraints(whole);
  if (rules_.promotions) std::ranges::copy(whole.members_in(true), std::back_inserter(open_));
}

std::set<resource_name> with_dependents(const model& m, std::set<resource_name> of, dependency_rules rules) {
  dependency_walk walk(dependency_walk::to_dependents, std::move(rules));
  for (const auto& name : std::vector(of.begin(), of.end()))
    for (const auto* r : walk.add(m.named(name.text))) of.insert(r->as_resource->name);
  return of;
}

} // namespace troupe::config

#include "actors/supervisor/actions/ordering.hpp"

#include "actors/scheduler/native/companions.hpp"
#include "messages/actions.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace troupe::supervisor {

namespace {

struct instances {
  bool many = false;
  bool interleave = false;
  bool promotable = false;
};

// What an order or a colocation names, looked up: there may be as many of them as resources.
class subjects {
public:
  explicit subjects(const config::cluster& c) {
    for (auto& r : c.resources)
      kinds_[r.name] = {r.clone || r.promotable, r.clone && r.clone->interleave, r.promotable.has_value()};
    for (auto& g : c.groups) {
      groups_[g.name.text] = &g;
      if (!g.clone) continue;
      for (auto& m : g.members) kinds_[m] = {true, g.clone->interleave, kinds_[m].promotable};
    }
  }
  // A resource is itself, a group its members in order.
  [[nodiscard]] std::vector<resource_name> members_of(const std::string& name) const {
    auto found = groups_.find(name);
    return found == groups_.end() ? std::vector{resource_name{name}} : found->second->members;
  }
  // What is counted where any of several will do: each numbered instance; of a group its last member.
  [[nodiscard]] std::vector<resource_name> counted_of(const std::string& name, config::action after) const {
    auto all = members_of(name);
    if (is_numbered(name)) return all;
    if (after == config::action::promote) std::erase_if(all, [&](auto& r) { return !instances_of(r).promotable; });
    return all.empty() ? all : std::vector{all.back()};
  }

  // The members to which a colocation with this role applies.
  [[nodiscard]] std::vector<resource_name> in_role(const std::string& name, std::optional<config::role> role) const {
    auto all = members_of(name);
    if (role >= config::role::promoted) std::erase_if(all, [&](auto& r) { return !instances_of(r).promotable; });
    return all;
  }

  [[nodiscard]] bool is_numbered(const std::string& name) const {
    auto found = groups_.find(name);
    return found != groups_.end() && found->second->numbered;
  }

  [[nodiscard]] instances instances_of(const resource_name& name) const {
    auto found = kinds_.find(name);
    return found == kinds_.end() ? instances{} : found->second;
  }

private:
  std::map<std::string, const config::group*> groups_;
  std::map<resource_name, instances> kinds_;
};

} // namespace

ordering::ordering(const config::cluster& c) {
  subjects named(c);
  auto turns_of = [](const std::optional<config::clone_options>& clone, std::vector<resource_name> parts) {
    return clone && clone->ordered ? std::make_shared<const std::vector<resource_name>>(std::move(parts)) : nullptr;
  };
  for (auto& r : c.resources) {
    links_[r.name].notifies = r.clone && r.clone->notify;
    links_[r.name].in_turn = turns_of(r.clone, {r.name});
  }
  auto link = [&](const resource_name& first, const resource_name& then, edge kind) {
    if (!links_.contains(first) || !links_.contains(then)) return;
    kind.other = first;
    links_[then].before.push_back(kind);
    kind.other = then;
    links_[first].after.push_back(kind);
  };
  for (auto& g : c.groups) {
    edge next_to;
    next_to.same_node = true;
    auto in_turn = turns_of(g.clone, g.members);
    for (std::size_t i = 0; i < g.members.size(); ++i) {
      links_[g.members[i]].group = g.name.text;
      links_[g.members[i]].notifies = g.clone && g.clone->notify;
      links_[g.members[i]].in_turn = in_turn;
      if (i > 0 && !g.numbered) link(g.members[i - 1], g.members[i], next_to);
    }
    // Those that can be are promoted in the same order.
    next_to.first_action = next_to.then_action = config::action::promote;
    const resource_name* before = nullptr;
    for (auto& m : g.members) {
      if (!named.instances_of(m).promotable) continue;
      if (before) link(*before, m, next_to);
      before = &m;
    }
  }
  std::optional<scheduler::companions> beside; // asked for clones only
  auto tie_of = [&](const resource_name& then, config::action as, const resource_name& first) {
    if (!beside) beside.emplace(c);
    return beside->between(then, as == config::action::promote, first);
  };
  std::uint32_t choices = 0;
  // True: that is all there is to it. Who must be beside an instance needs that one as well.
  auto link_choice = [&](const config::order& o) {
    bool counts = !o.or_first.empty() || o.at_least > 0 || named.is_numbered(o.first);
    if (!counts || o.kind != config::order_kind::mandatory || !brings_up(o.first_action)) return false;
    edge kind{{}, o.first_action, o.then_action, true, o.symmetrical, false, ++choices, std::max(o.at_least, 1U)};
    auto names = o.or_first;
    names.insert(names.begin(), o.first);
    bool tied = false;
    for (auto& then : named.members_of(o.then)) {
      if (changes_role(o.then_action) && !named.instances_of(then).promotable) continue;
      for (auto& name : names)
        for (auto& first : named.counted_of(name, o.first_action)) {
          link(first, then, kind);
          tied = tied || (named.instances_of(first).many && tie_of(then, o.then_action, first) != scheduler::tie::none);
        }
    }
    return !tied || !o.or_first.empty();
  };
  for (auto& o : c.orders) {
    if (link_choice(o)) continue;
    for (auto& first : named.members_of(o.first))
      for (auto& then : named.members_of(o.then)) {
        if (o.kind == config::order_kind::serial) {
          links_[first].serial.push_back({then, false});
          links_[then].serial.push_back({first, true});
          continue;
        }
        auto one = named.instances_of(first), two = named.instances_of(then);
        // Of a group whose others have roles one may have none: of it the start counts, and nothing is done to it.
        auto first_action = o.first_action;
        if (first_action == config::action::promote && !one.promotable) first_action = config::action::start;
        if ((changes_role(first_action) && !one.promotable) || (changes_role(o.then_action) && !two.promotable)) continue;
        bool mandatory = o.kind == config::order_kind::mandatory;
        edge kind{{}, first_action, o.then_action, mandatory, o.symmetrical, one.many && two.many && two.interleave};
        if (one.many && brings_up(first_action) && brings_up(o.then_action)) {
          auto tied = tie_of(then, o.then_action, first);
          bool promoted = first_action == config::action::promote;
          kind.same_node = kind.same_node || tied == scheduler::tie::beside_promoted ||
                           (tied == scheduler::tie::beside && !promoted);
          // Whichever instance is promoted, its own has to run.
          if (promoted && tied == scheduler::tie::beside)
            link(first, then, {{}, config::action::start, o.then_action, mandatory, o.symmetrical, true});
        }
        link(first, then, kind);
      }
  }
  for (auto& [name, its] : links_)
    for (auto& e : its.before)
      if (!brings_up(e.then_action) && (brings_up(e.first_action) || !goes_before(name, e.other)))
        its.before_going.push_back(e);
  stops_wait_for_starts_ = std::ranges::any_of(links_, [](auto& each) {
    return std::ranges::any_of(each.second.before_going, [](auto& e) { return brings_up(e.first_action); });
  });
  for (auto& n : c.nodes)
    if (!n.runs_in.empty()) links_[n.runs_in].guest = n.name;
  auto action_for = [](auto role) {
    return role == config::role::promoted ? config::action::promote : config::action::start;
  };
  for (auto& k : c.colocations) {
    if (!k.weight.must() || k.what_role == config::role::unpromoted || named.is_numbered(k.with)) continue;
    auto dependents = named.in_role(k.what, k.what_role), targets = named.in_role(k.with, k.with_role);
    if (dependents.empty() || targets.empty()) continue;
    if (!named.is_numbered(k.what)) dependents.resize(1); // the other members follow
    // As in the scheduler, an incomplete instance of a cloned group is enough.
    bool any_member = named.instances_of(targets.front()).many && k.with_role != config::role::promoted;
    auto& target = any_member ? targets.front() : targets.back();
    for (auto& dependent : dependents)
      links_[dependent].with.push_back({target, action_for(k.with_role), action_for(k.what_role)});
  }
  for (auto& k : c.colocations) {
    if (!k.weight.must_not()) continue;
    auto role_of = [](auto role) { return role == config::role::started ? std::nullopt : role; };
    for (auto& a : named.in_role(k.what, k.what_role))
      for (auto& b : named.in_role(k.with, k.with_role)) {
        links_[a].apart.push_back({b, role_of(k.what_role), role_of(k.with_role), k.by});
        links_[b].apart.push_back({a, role_of(k.with_role), role_of(k.what_role), k.by});
      }
  }
}

// Its stop or demotion comes before that of the other one, by some way along the orders.
bool ordering::goes_before(const resource_name& first, const resource_name& then) const {
  std::set<resource_name> seen{first};
  std::vector<resource_name> open{first};
  while (!open.empty()) {
    auto& its = at(open.back());
    open.pop_back();
    for (auto& e : its.before)
      if (brings_up(e.first_action) && brings_up(e.then_action) && e.symmetrical && seen.insert(e.other).second)
        open.push_back(e.other);
    for (auto& e : its.after)
      if (!brings_up(e.first_action) && !brings_up(e.then_action) && seen.insert(e.other).second)
        open.push_back(e.other);
  }
  return seen.contains(then);
}

bool ordering::precedes_promotion(const resource_name& first, const resource_name& then) const {
  std::set<resource_name> seen{then};
  for (std::vector open{then}; !open.empty();) {
    auto name = std::move(open.back());
    open.pop_back();
    for (auto& e : at(name).before) {
      bool counts = name == then ? e.then_action == config::action::promote : brings_up(e.then_action);
      if (counts && brings_up(e.first_action) && e.symmetrical && seen.insert(e.other).second) open.push_back(e.other);
    }
  }
  return seen.contains(first);
}

const ordering::links& ordering::at(const resource_name& of) const {
  static const links nothing; // of what is not configured any more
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

} // namespace troupe::supervisor

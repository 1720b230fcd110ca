#include "actors/supervisor/testing/brute_force/generator.hpp"

#include "conf/cluster/defaults.hpp"
#include "conf/validate/validate.hpp"
#include "messages/config/numbered.hpp"
#include "messages/types/random.hpp"

#include <algorithm>

namespace troupe::supervisor::brute_force {

class generator {
public:
  generator(random_source& random, feature_range range)
    : random_(random)
    , all_features_(range == feature_range::all) {
    for (char letter = 'a'; letter <= 'm'; ++letter) free_names_.emplace_back(1, letter);
    random_.shuffle(free_names_);
  }

  scenario draw() {
    has_capacity_ = percent(25);
    has_priorities_ = rarely(35);
    add_nodes();
    for (const auto size = between(2, max_resources); c_.resources.size() < size;) add_unit(size - c_.resources.size());
    std::ranges::sort(c_.resources, {}, &config::resource::name);
    std::ranges::sort(c_.groups, {}, &config::group::name);
    if (percent(70)) // as in most real clusters, single resources depend on clones
      std::stable_partition(units_.begin(), units_.end(), [&](const auto& name) { return is_cloned(name); });
    for (const auto& unit : units_) add_locations(unit);
    for (auto count = between(1, units_.size() + 1); count > 0 && units_.size() > 1; --count) add_dependency();
    if (rarely(20)) add_ticket();
    if (!all_features_) return {c_, {}};
    return {c_, draw_events(), percent(20), percent(15)};
  }

private:
  static constexpr std::size_t max_resources = 7;

  bool percent(unsigned chance) { return random_.below(100) < chance; }
  bool rarely(unsigned chance) { return all_features_ && percent(chance); } // for features that are not common
  std::uint32_t between(std::size_t low, std::size_t high) {
    return static_cast<std::uint32_t>(low + random_.below(high - low + 1));
  }
  template <class T>
  T one_of(const std::vector<T>& items) {
    return items[random_.below(items.size())];
  }
  int one_of(std::initializer_list<int> items) { return one_of(std::vector(items)); }
  std::size_t any_node() { return random_.below(c_.nodes.size()); }
  bool is_cloned(const std::string& name) const { return clone_of(c_, members_of(c_, name).front()).has_value(); }

  std::string new_name() {
    auto name = free_names_.back();
    free_names_.pop_back();
    return name;
  }

  void add_nodes() {
    c_.name = "test";
    c_.mass_loss = config::mass_loss_policy::fence;
    c_.stickiness = score{one_of({0, 1, 1, 100, 1000})};
    if (rarely(8)) c_.stickiness = score::infinity();
    const int count = one_of({2, 2, 3, 3, 4});
    has_racks_ = count > 2 && rarely(30);
    for (int i = 1; i <= count; ++i) {
      auto& node = c_.nodes.emplace_back();
      node.name = node_name{"n" + std::to_string(i)};
      node.key.bytes[0] = static_cast<std::byte>(i);
      node.addresses = {{"127.0.0." + std::to_string(i), 5410}};
      if (has_capacity_) node.capacity["cpu"] = one_of({4, 4, 6, 8});
      if (has_racks_ && percent(80)) node.attributes["rack"] = percent(50) ? "left" : "right";
    }
  }

  config::resource new_resource(bool cloned) {
    config::resource r;
    r.name = resource_name{new_name()};
    r.agent = {"ocf", "troupe", "test"};
    r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = conf::operation_timeout(r.agent);
    r.accepts = conf::accepted_proofs(c_.fencing);
    if (has_capacity_ && percent(70)) r.uses["cpu"] = cloned ? one_of({1, 1, 2}) : one_of({1, 2, 3, 4});
    if (has_priorities_) r.priority = one_of({0, 0, 10, 20});
    if (rarely(10)) r.stickiness = score{one_of({0, 500, score::limit})};
    if (rarely(30)) r.failure_threshold = between(1, 2);
    r.critical = !rarely(6);
    return r;
  }

  config::clone_options new_clone() {
    config::clone_options clone;
    if (percent(30)) clone.max = between(all_features_ ? 1 : 2, c_.nodes.size());
    clone.interleave = percent(50);
    return clone;
  }

  static void make_promotable(config::resource& r, std::uint32_t primaries) {
    r.promotable = config::promotable_options{.max = primaries, .score = 10};
    r.target = config::role::promoted;
  }

  void add_unit(std::size_t room) {
    if (room > 1 && percent(22)) return add_group(between(2, std::min<std::size_t>(3, room)), percent(25));
    if (room > 1 && rarely(8)) return add_numbered_clone(between(2, std::min<std::size_t>(3, room)));
    const bool cloned = percent(38);
    auto r = new_resource(cloned);
    if (cloned) r.clone = new_clone();
    if (cloned && percent(55)) make_promotable(r, rarely(12) ? 2 : 1);
    units_.push_back(r.name.text);
    c_.resources.push_back(r);
  }

  void add_group(std::size_t size, bool cloned) {
    config::group group;
    group.name = config::group_name{new_name()};
    if (cloned) group.clone = new_clone();
    const bool promotable = cloned && rarely(40), same_priority = percent(70);
    while (group.members.size() < size) {
      auto r = new_resource(cloned);
      if (promotable && percent(70)) make_promotable(r, 1);
      if (same_priority && !group.members.empty()) r.priority = c_.resources.back().priority;
      group.members.push_back(r.name);
      c_.resources.push_back(r);
    }
    units_.push_back(group.name.text);
    c_.groups.push_back(group);
  }

  void add_numbered_clone(std::uint32_t size) {
    auto r = new_resource(true);
    r.clone = config::clone_options{.max = size, .node_max = between(1, 2)};
    units_.push_back(r.name.text);
    config::add_numbered(c_, r);
  }

  // The name of the unit, or sometimes that of a member.
  std::string part_of(const std::string& unit) {
    const auto* group = group_named(c_, unit);
    return group && !group->numbered && rarely(30) ? one_of(group->members).text : unit;
  }

  std::optional<config::role> role_for(const std::string& name) {
    if (is_promotable(c_, name) && percent(70)) return rarely(18) ? config::role::unpromoted : config::role::promoted;
    return rarely(5) ? std::optional(config::role::started) : std::nullopt;
  }

  static config::action action_for(std::optional<config::role> role) {
    return role == config::role::promoted ? config::action::promote : config::action::start;
  }

  void add_locations(const std::string& unit) {
    const auto first = any_node(), second = (first + between(1, c_.nodes.size() - 1)) % c_.nodes.size();
    if (percent(22)) add_location(part_of(unit), first, score::minus_infinity());
    if (percent(30))
      add_location(part_of(unit), second, score{rarely(10) ? -50 : rarely(10) ? score::limit : one_of({50, 100, 200})});
  }

  void add_location(const std::string& name, std::size_t node, score weight) {
    c_.locations.push_back({.what = name,
                            .node = c_.nodes[node].name,
                            .weight = weight,
                            .promoted = is_promotable(c_, name) && percent(50)});
  }

  // A colocation, an order or both. Most point to an earlier unit; the others can close a cycle.
  void add_dependency() {
    std::size_t later = between(1, units_.size() - 1), earlier = random_.below(later);
    if (rarely(10)) std::swap(later, earlier);
    const auto dependent = part_of(units_[later]), base = part_of(units_[earlier]);
    if (!all_features_ && !related_.emplace(later, earlier).second) return;
    config::colocation k{dependent, role_for(dependent), base, role_for(base)};
    if (percent(20)) return add_order(k);
    k.weight = score{percent(62) ? score::limit : percent(70) ? -score::limit : rarely(40) ? -100 : 100};
    if (has_racks_ && percent(50)) k.by = "rack";
    if (rarely(10)) k.influence = percent(20);
    c_.colocations.push_back(k);
    if (k.weight.must() && percent(50)) add_order(k);
    if (rarely(5)) c_.colocations.push_back({k.with, k.with_role, k.what, k.what_role, k.weight, k.by});
  }

  void add_order(const config::colocation& pair) {
    config::order o{pair.with, action_for(pair.with_role), pair.what, action_for(pair.what_role)};
    if (const auto other = one_of(units_); rarely(30) && !overlap(other, o.first) && !overlap(other, o.then))
      o.or_first = {other};
    if ((!o.or_first.empty() || is_cloned(o.first)) && rarely(20)) o.at_least = between(1, 2);
    if (o.or_first.empty() && o.at_least == 0 && rarely(6)) o.kind = config::order_kind::optional;
    o.symmetrical = !rarely(6);
    c_.orders.push_back(o);
  }

  bool overlap(const std::string& unit, const std::string& name) const {
    return std::ranges::count(members_of(c_, unit), members_of(c_, name).front()) > 0;
  }

  void add_ticket() {
    const auto unit = one_of(units_), name = part_of(unit);
    config::ticket t{"site", name, is_promotable(c_, name) && percent(50)};
    if (name == unit && !t.promoted && percent(25)) t.on_loss = config::ticket_loss::freeze;
    c_.tickets.push_back(t);
  }

  event draw_event() {
    using enum event_kind;
    if (!c_.tickets.empty() && percent(35)) return {revoked_ticket, c_.tickets.front().name};
    const auto unit = one_of(units_), resource = one_of(c_.resources).name.text;
    const auto node = only(any_node());
    const auto roll = random_.below(100);
    if (roll < 20) return {standby, "", node};
    if (roll < 34) return {node_loss, "", node};
    if (roll < 38) return {node_maintenance, "", node};
    if (roll < 48) return {stop, percent(50) ? unit : resource};
    if (roll < 56) return {maintenance, part_of(unit)};
    if (roll < 61) return {ban, unit, node};
    if (roll < 66) return {is_cloned(unit) || c_.resources[members_of(c_, unit)[0]].numbered ? ban : move, unit, node};
    if (roll < 78) return {monitor_failure, resource};
    if (roll < 84 && is_promotable(c_, resource))
      return {negative_promotion_score, resource, node, false, roll < 82 ? score{-1} : score::minus_infinity()};
    return {failing_start, resource, percent(55) ? 0 : percent(50) ? node : all_nodes(c_)};
  }

  std::vector<event> draw_events() {
    std::vector<event> events, in_effect;
    for (auto count = between(2, 5); count > 0; --count) {
      if (in_effect.empty() || percent(65)) {
        events.push_back(in_effect.emplace_back(draw_event()));
        continue;
      }
      random_.shuffle(in_effect);
      events.emplace_back(in_effect.back()).ends = true;
      in_effect.pop_back();
    }
    return events;
  }

  random_source& random_;
  bool all_features_;
  bool has_capacity_ = false, has_priorities_ = false, has_racks_ = false;
  config::cluster c_;
  std::vector<std::string> free_names_;
  std::vector<std::string> units_; // groups, numbered clones, and resources outside of groups
  std::set<std::pair<std::size_t, std::size_t>> related_;
};

bool is_valid(const config::cluster& c) {
  return std::ranges::count(conf::validate(c), conf::severity::error, &conf::finding::level) == 0;
}

scenario draw_scenario(std::uint64_t seed, feature_range range) {
  auto random = random_source(seed).fork();
  for (;;)
    if (auto drawn = generator(random, range).draw(); is_valid(drawn.configuration)) return drawn;
}

} // namespace troupe::supervisor::brute_force

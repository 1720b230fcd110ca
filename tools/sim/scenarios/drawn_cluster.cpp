#include "tools/sim/scenarios/drawn_cluster.hpp"

#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/machines/sim_network.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/incidents.hpp"
#include "transport/endpoint.hpp"
#include "transport/identity.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace troupe::sim {

using namespace std::chrono_literals;

namespace {

inline constexpr std::size_t many = 36; // resources
inline constexpr std::string_view added_prefix = "extra"; // what operators add has this name and a number

duration some(random_source& random, duration least, duration most) {
  auto span = static_cast<std::uint64_t>((most - least) / 1ms);
  return least + std::chrono::milliseconds{static_cast<std::int64_t>(random.below(span + 1))};
}

duration draw_tolerate(random_source& random) {
  static constexpr std::array tolerances{500ms, 1000ms, 2000ms, 2000ms, 2000ms, 3000ms};
  return tolerances[random.below(tolerances.size())];
}

template <class List>
void sort_by_name(List& list) {
  std::sort(list.begin(), list.end(), [](auto& a, auto& b) { return a.name < b.name; });
}

duration takes_of(const config::resource& r) {
  auto found = r.params.find("takes");
  return found == r.params.end() ? 0ms : std::chrono::milliseconds{std::stoll(found->second)};
}

// Of ten agents one takes most of a minute to start its service, three take seconds.
void take_real_times(config::resource& r, random_source& random) {
  auto kind = random.below(10);
  if (kind > 3) return;
  auto takes = kind == 0 ? some(random, 10s, 30s) : some(random, 1s, 5s);
  r.params["takes"] = std::to_string(takes / 1ms);
  for (auto* t : {&r.start_timeout, &r.stop_timeout, &r.promote_timeout, &r.demote_timeout}) *t += 2 * takes_of(r);
}

// Draws one cluster. What constraints name is an entity: a resource of its own, or a group.
class cluster_drawer {
public:
  cluster_drawer(config::cluster& into, random_source& random, const draws& drawn)
    : c_(into)
    , random_(random)
    , drawn_(drawn) {}

  void draw() {
    timing();
    devices();
    resources();
    orders();
    together();
    apart();
    places();
    sort_by_name(c_.resources);
    sort_by_name(c_.groups);
  }

private:
  struct entity {
    std::string name;
    bool many = false;
    bool everywhere = false; // an instance on every node
    std::size_t set = 0;     // what must be together has one number
    bool follows = false;    // it must go where another one goes
  };

  void timing() {
    c_.tolerate = draw_tolerate(random_);
    c_.restart_grace = some(random_, 1s, 5s);
    c_.boot_grace = some(random_, 10s, 30s);
    c_.late_margin = some(random_, 1s, 10s);
    c_.no_quorum = random_.below(2) == 0 ? config::no_quorum_policy::stop : config::no_quorum_policy::freeze;
    c_.mass_loss = random_.below(2) == 0 ? config::mass_loss_policy::wait : config::mass_loss_policy::fence;
    if (random_.below(3) == 0) c_.stickiness = score{static_cast<std::int64_t>(random_.below(100))};
  }

  // One device for all, one for each machine, or both: each on a level of its own. Or machines have two supplies, each
  // on a strip of its own, both on one level.
  void devices() {
    duration takes = drawn_.has(draw::real_times) && random_.below(3) == 0 ? some(random_, 1s, 5s) : 0ms; // to switch
    auto one = [&](const std::string& name, std::vector<node_name> targets, std::uint32_t level) {
      config::fence_device d;
      d.name = device_name{name};
      d.agent = "fence_sim";
      d.targets = std::move(targets);
      d.reboot = random_.below(4) != 0;
      d.level = level;
      d.retries = static_cast<std::uint32_t>(random_.below(3));
      d.timeout = some(random_, 2s, 6s) + 2 * takes;
      if (takes > 0ms) d.params["takes"] = std::to_string(takes / 1ms);
      d.budget = d.timeout + some(random_, 2s, 10s);
      c_.devices.push_back(d);
    };
    static constexpr std::array kinds{0, 1, 2, 2, 3};
    auto kind = kinds[random_.below(kinds.size() - (drawn_.has(draw::two_supplies) ? 0 : 1))];
    if (drawn_.has("one-supply") || drawn_.has("interrupted-fencing")) kind = 3;
    if (drawn_.has("last-resort")) kind = 2;
    std::vector<node_name> all;
    for (auto& n : c_.nodes) all.push_back(n.name);
    if (kind == 3)
      for (auto* supply : {"1", "2"}) {
        one(fmt::format("strip-{}", supply), all, 1);
        c_.devices.back().params.insert({{"supply", supply}, {"supplies", "2"}});
      }
    if (kind == 1 || kind == 2) one("rack", all, 1);
    if (kind == 2) c_.devices.back().params["replaceable"] = "1";
    if (kind == 0 || kind == 2)
      for (auto& n : all) one("power-" + n.text, {n}, kind == 0 ? 1 : 2);
    sort_by_name(c_.devices);
  }

  config::resource drawn_resource(const std::string& name) {
    auto r = draw_resource(name, random_);
    if (drawn_.has(draw::real_times)) take_real_times(r, random_);
    if (drawn_.has(draw::high_scores) && r.stickiness && random_.below(3) == 0) r.stickiness = some_score(1000);
    return r;
  }
  score some_score(std::uint64_t usual) {
    bool high = drawn_.has(draw::high_scores) && random_.below(3) == 0;
    return score{static_cast<std::int64_t>(random_.below(high ? 1000 : usual))};
  }

  void add(const std::string& name, std::optional<config::clone_options> clone = {}) {
    auto r = drawn_resource(name);
    r.clone = clone;
    c_.resources.push_back(r);
    entities_.push_back({name, clone.has_value(), clone && !clone->max, entities_.size()});
  }

  void add_group(const std::string& name, std::size_t members, bool cloned) {
    config::group g;
    g.name = config::group_name{name};
    for (std::size_t i = 1; i <= members; ++i) {
      auto r = drawn_resource(fmt::format("{}-{}", name, i));
      g.members.push_back(r.name);
      c_.resources.push_back(r);
    }
    if (cloned) g.clone = config::clone_options{};
    c_.groups.push_back(g);
    entities_.push_back({name, cloned, cloned, entities_.size()});
  }

  // About four for each machine; seldom more than a node may do at once.
  void resources() {
    auto wanted = std::max<std::size_t>(4 * c_.nodes.size(), random_.below(8) == 0 ? many : 0);
    bool groups = random_.below(4) != 0, clones = random_.below(4) != 0;
    if (groups) add_group("front", 3, false);
    if (groups && random_.below(2) == 0) add_group("stack", 2, random_.below(3) == 0);
    if (clones) {
      config::clone_options everywhere;
      everywhere.interleave = random_.below(2) == 0;
      add("agent", everywhere);
      config::clone_options few;
      few.max = static_cast<std::uint32_t>(1 + random_.below(c_.nodes.size()));
      add("cache", few);
    }
    for (std::size_t i = 1; c_.resources.size() < wanted; ++i) add(fmt::format("service{:02}", i));
    random_.shuffle(entities_);
    for (std::size_t i = 0; i < entities_.size(); ++i) entities_[i].set = i;
  }

  // From earlier ones to later ones, so that there is no circle.
  void orders() {
    if (random_.below(5) == 0) return;
    std::set<std::pair<std::size_t, std::size_t>> there;
    for (auto left = random_.below(entities_.size()); left > 0; --left) {
      auto a = random_.below(entities_.size()), b = random_.below(entities_.size());
      if (a == b || !there.insert(std::minmax(a, b)).second) continue;
      auto &first = entities_[std::min(a, b)], &then = entities_[std::max(a, b)];
      // Interleaved, the second one runs only where the first one does.
      if (first.many && then.many && !first.everywhere) continue;
      config::order o;
      o.first = first.name;
      o.then = then.name;
      o.kind = random_.below(3) == 0 ? config::order_kind::optional : config::order_kind::mandatory;
      o.symmetrical = random_.below(5) != 0;
      c_.orders.push_back(o);
    }
  }

  [[nodiscard]] bool related(const std::string& a, const std::string& b) const {
    return std::any_of(c_.colocations.begin(), c_.colocations.end(),
                       [&](auto& k) { return (k.what == a && k.with == b) || (k.what == b && k.with == a); });
  }

  // Later ones go with earlier ones; clones go with nobody.
  void together() {
    if (random_.below(4) == 0) return;
    for (auto left = random_.below(entities_.size() / 2 + 1); left > 0; --left) {
      auto a = random_.below(entities_.size()), b = random_.below(entities_.size());
      if (a == b || entities_[a].many || entities_[b].many || entities_[a].set == entities_[b].set) continue;
      auto &with = entities_[std::min(a, b)], &what = entities_[std::max(a, b)];
      if (related(what.name, with.name)) continue;
      config::colocation k;
      k.what = what.name;
      k.with = with.name;
      bool must = random_.below(2) == 0 && !what.follows;
      what.follows |= must;
      k.weight = must ? score::infinity() : some_score(100);
      c_.colocations.push_back(k);
      if (must)
        for (auto from = what.set; auto& e : entities_)
          if (e.set == from) e.set = with.set;
    }
  }

  void apart() {
    if (c_.nodes.size() < 3 || random_.below(3) == 0) return;
    for (auto left = random_.below(4); left > 0; --left) {
      auto &a = entities_[random_.below(entities_.size())], &b = entities_[random_.below(entities_.size())];
      if (a.many || b.many || a.follows || b.follows || a.set == b.set || apart_.contains(a.set) ||
          apart_.contains(b.set))
        continue;
      if (related(a.name, b.name)) continue;
      apart_.insert(a.set);
      apart_.insert(b.set);
      c_.colocations.push_back({a.name, {}, b.name, {}, score::minus_infinity()});
    }
  }

  void places() {
    if (random_.below(4) == 0) return;
    std::map<std::size_t, std::set<node_name>> forbidden;
    for (auto left = random_.below(8); left > 0; --left) {
      auto& e = entities_[random_.below(entities_.size())];
      auto& node = c_.nodes[random_.below(c_.nodes.size())].name;
      bool never = random_.below(2) == 0 && !e.many;
      if (never && (c_.nodes.size() < 3 || forbidden[e.set].size() + 2 >= c_.nodes.size())) continue;
      if (never && !forbidden[e.set].insert(node).second) continue;
      auto weight = never ? score::minus_infinity() : some_score(300);
      auto same = [&](auto& l) { return l.what == e.name && l.node == node; };
      if (std::any_of(c_.locations.begin(), c_.locations.end(), same)) continue;
      config::location l{e.name, node, weight};
      if (!never && c_.locations.size() % 3 == 1) l.where = "node == " + std::exchange(l.node, {}).text; // the same
      c_.locations.push_back(std::move(l));
    }
  }

  config::cluster& c_;
  random_source& random_;
  const draws& drawn_;
  std::vector<entity> entities_;
  std::set<std::size_t> apart_;
};

// Some clones are promotable, some are told of what is done to their instances. How well each would do if promoted say
// the configuration, operators, and some agents.
void draw_roles(config::cluster& c, random_source& random, const draws& drawn) {
  for (auto& r : c.resources) {
    if (!r.clone) continue;
    r.clone->notify = random.below(3) == 0;
    r.clone->ordered = random.below(4) == 0;
    if (random.below(2) == 0) continue;
    config::promotable_options p;
    p.max = static_cast<std::uint32_t>(1 + (random.below(4) == 0));
    p.max = std::min(p.max, r.clone->max.value_or(p.max));
    p.score = 1;
    if (drawn.has(draw::agents_scores) && random.below(2) == 0) {
      r.params["notes"] = "scores";
      if (random.below(2) == 0) p.score.reset();
    }
    r.promotable = p;
    r.target = config::role::promoted;
  }
}

bool is_constrained(const config::cluster& c, const std::string& name) {
  auto named = [&](auto& list, auto names) { return std::any_of(list.begin(), list.end(), names); };
  return named(c.orders, [&](auto& o) { return o.first == name || o.then == name; }) ||
         named(c.colocations, [&](auto& k) { return k.what == name || k.with == name; }) ||
         named(c.locations, [&](auto& l) { return l.what == name; }) || named(c.groups, [&](auto& g) {
           return std::any_of(g.members.begin(), g.members.end(), [&](auto& m) { return m.text == name; });
         });
}

// An address that goes with the primary, and comes after its promotion. It has no other wishes, so that it has a place.
void follow_the_promoted(config::cluster& c, random_source& random) {
  for (auto& r : c.resources) {
    if (!r.promotable || random.below(2) == 0) continue;
    auto address = std::find_if(c.resources.begin(), c.resources.end(),
                                [&](auto& a) { return !a.clone && !is_constrained(c, a.name.text); });
    if (address == c.resources.end()) return;
    config::order o;
    o.first = r.name.text;
    o.first_action = config::action::promote;
    o.then = address->name.text;
    c.orders.push_back(o);
    c.colocations.push_back({address->name.text, {}, r.name.text, config::role::promoted, score::infinity()});
  }
}

// An address that must be where an instance of an ordinary clone runs, and mostly comes after it. It has no other wishes.
void follow_a_clone(config::cluster& c, random_source& random) {
  for (auto& r : c.resources) {
    if (!r.clone || r.promotable || random.below(2) == 0) continue;
    auto address = std::find_if(c.resources.begin(), c.resources.end(),
                                [&](auto& a) { return !a.clone && !is_constrained(c, a.name.text); });
    if (address == c.resources.end()) return;
    config::order o;
    o.first = r.name.text;
    o.then = address->name.text;
    if (random.below(4) != 0) c.orders.push_back(o);
    c.colocations.push_back({address->name.text, {}, r.name.text, {}, score::infinity()});
  }
}

// Two are told what becomes of nodes.
void alert_somebody(config::cluster& c, random_source& random) {
  if (random.below(3) != 0) return;
  config::alert a;
  a.name = config::alert_name{"duty"};
  a.program = alert_program;
  a.recipients = {"mail", "pager"};
  a.events = {config::alert_event::node, config::alert_event::fencing};
  a.timeout = 10s;
  c.alerts.push_back(std::move(a));
}

void let_migrate(config::cluster& c, bool in_groups) {
  for (auto& r : c.resources) {
    auto has = [&](auto& g) { return (g.clone || !in_groups) && std::ranges::count(g.members, r.name) > 0; };
    if (!r.clone && std::ranges::none_of(c.groups, has)) r.migrate = 1min;
  }
}

bool added_by_operator(const config::resource& r) {
  return r.name.text.starts_with(added_prefix);
}

} // namespace

config::resource draw_resource(const std::string& name, random_source& random) {
  config::resource r;
  r.name = resource_name{name};
  r.agent = {"ocf", "troupe", "simulated"};
  r.params["size"] = std::to_string(random.below(10));
  for (auto* t : {&r.start_timeout, &r.stop_timeout, &r.promote_timeout, &r.demote_timeout}) *t = some(random, 4s, 10s);
  config::monitor m; // always: nobody would notice that it died
  m.interval = some(random, 2s, 8s);
  m.timeout = some(random, 2s, 6s);
  m.tolerate_failures = random.below(4) == 0 ? 1 : 0;
  r.monitors.push_back(m);
  if (random.below(2) == 0) r.failure_threshold = static_cast<std::uint32_t>(1 + random.below(3));
  if (random.below(4) == 0) r.failure_timeout = some(random, 10s, 60s);
  if (random.below(3) == 0) r.stickiness = score{static_cast<std::int64_t>(random.below(200))};
  if (random.below(4) == 0) r.priority = static_cast<std::int32_t>(random.below(10));
  r.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
  return r;
}

std::vector<machine_identity> identities(const kernel& k) {
  std::vector<machine_identity> all;
  for (std::uint32_t i = 0; i < k.machine_count(); ++i) {
    machine_identity m;
    m.name = k.hardware(machine_index{i}).name;
    auto random = k.random_for("identity", i);
    for (auto& b : m.seed) b = static_cast<std::byte>(random.below(256));
    auto copy = m.seed;
    m.key = transport::identity(m.name, transport::seed_bytes(copy)).key();
    m.where = address_of(machine_index{i});
    all.push_back(m);
  }
  return all;
}

config::cluster draw_cluster(const std::vector<machine_identity>& machines, random_source random, const draws& drawn) {
  config::cluster c;
  c.name = "simulated";
  c.fencing = config::fencing_policy::devices;
  for (auto& m : machines) {
    auto text = transport::to_text(m.where); // "10.0.0.1:5410"
    config::node n;
    n.name = m.name;
    n.key = m.key;
    n.addresses = {{text.substr(0, text.rfind(':')), m.where.port}};
    c.nodes.push_back(n);
  }
  sort_by_name(c.nodes);
  for (auto i = full_among_light; drawn.has(draw::light) && i < c.nodes.size(); ++i) c.nodes[i].light = true;
  std::vector<config::node> witness;
  if (drawn.has(draw::witness) && c.nodes.size() >= 3 && c.nodes.size() % 2 == 1) {
    witness.push_back(c.nodes.back());
    witness.front().witness = true;
    c.nodes.pop_back(); // nothing is drawn for it
  }
  cluster_drawer(c, random, drawn).draw();
  draw_roles(c, random, drawn);
  if (drawn.has(draw::roles)) follow_the_promoted(c, random);
  if (drawn.has(draw::with_clones)) follow_a_clone(c, random);
  if (drawn.has(draw::alerts)) alert_somebody(c, random);
  if (drawn.has(draw::migration) || drawn.has(draw::convoys) || drawn.has("migration-lands"))
    let_migrate(c, drawn.has(draw::convoys));
  if (drawn.has(draw::shutdown_lock)) c.shutdown_lock = some(random, 3s, 30s);
  if (drawn.has("first:disk-freezes")) c.no_quorum = config::no_quorum_policy::stop; // `freeze` would hide a lost quorum
  if (drawn.has("first:mass-loss")) c.mass_loss = config::mass_loss_policy::wait;
  if (drawn.has("first:daemon-crashes")) c.restart_grace += 2 * c.tolerate + 3s;
  adapt_to_fencing_draws(c, drawn);
  c.nodes.insert(c.nodes.end(), witness.begin(), witness.end());
  return c;
}

void draw_voters(config::cluster& c, const std::set<node_name>& forgetful, random_source random, bool always) {
  auto wanted = (c.nodes.size() & ~std::size_t{1});
  if (std::ranges::any_of(c.nodes, &config::node::light)) return;
  if (wanted < 2 || wanted > 4 || (!always && random.below(3) != 0)) return;
  std::size_t chosen = 0;
  for (auto& n : c.nodes)
    if (chosen < wanted && !n.witness && !forgetful.contains(n.name)) n.voter = true, ++chosen;
  if (chosen < wanted && wanted == 4) // of two voters none may forget, of four one
    for (auto& n : c.nodes)
      if (!n.witness && n.name == *forgetful.begin()) n.voter = true, ++chosen;
  if (chosen == wanted) return;
  for (auto& n : c.nodes) n.voter.reset();
}

bool has_watchdogs(const kernel& k, const draws& drawn) {
  if (drawn.has(draw::only_watchdogs)) return true;
  if (drawn.has("first:disk-freezes") || drawn.has("moved-by-hand") || drawn.has("stalled-node"))
    return false; // a reset would end the incident
  return drawn.has(draw::watchdogs) && k.random_for("has watchdogs").below(4) == 0;
}

// A node that is cut off has to stop them.
void trust_watchdogs(config::cluster& c, random_source random) {
  c.no_quorum = config::no_quorum_policy::stop;
  for (auto& r : c.resources)
    if (random.below(2) == 0) r.accepts.insert(config::proof_kind::watchdog);
}

config::cluster draw_change(config::cluster c, random_source& random) {
  auto& r = c.resources[random.below(c.resources.size())];
  if (r.numbered) return c; // all numbers are alike
  switch (random.below(6)) {
  case 0: change_parameter(r, random.below(1000)); break;
  case 1:
    for (auto& m : r.monitors) m.interval = some(random, 2s, 8s);
    std::ranges::stable_sort(r.monitors, {}, &config::monitor::interval);
    r.stop_timeout = some(random, 4s, 10s) + 2 * takes_of(r);
    break;
  case 2: {
    auto extra = draw_resource(fmt::format("{}{}", added_prefix, random.below(5)), random);
    auto there = std::any_of(c.resources.begin(), c.resources.end(), [&](auto& x) { return x.name == extra.name; });
    if (!there) c.resources.push_back(extra);
    break;
  }
  case 3: std::erase_if(c.resources, added_by_operator); break; // nothing refers to these
  case 4: c.tolerate = draw_tolerate(random); break;
  default: {
    if (c.orders.empty()) break;
    auto& o = c.orders[random.below(c.orders.size())];
    if (o.kind == config::order_kind::serial) break;
    o.kind = o.kind == config::order_kind::mandatory ? config::order_kind::optional : config::order_kind::mandatory;
  }
  }
  sort_by_name(c.resources);
  return c;
}

} // namespace troupe::sim

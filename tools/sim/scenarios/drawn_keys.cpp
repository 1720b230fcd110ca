#include "tools/sim/scenarios/drawn_keys.hpp"

#include "conf/check.hpp"
#include "conf/cluster/set_key.hpp"
#include "conf/table/key_table.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/scenarios/dice.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace key_draws {

constexpr int max_tries = 3; // for one key; validation refuses a value that does not suit its object

// These must agree with the simulated machines or with other keys. drawn_cluster.cpp and cluster_layers.cpp set them.
const std::set<std::string_view> structural{"cluster.tolerate",
                                            "cluster.fencing",
                                            "node.voter",
                                            "node.witness",
                                            "node.light",
                                            "node.runs-in",
                                            "node.site",
                                            "node.restricted",
                                            "node.opt-in",
                                            "node.capacity",
                                            "resource.monitor.role",
                                            "resource.check.http",
                                            "resource.check.tcp",
                                            "resource.check.command",
                                            "resource.clone.max",
                                            "resource.clone.numbered",
                                            "resource.promotable.max",
                                            "resource.accepts",
                                            "resource.uses",
                                            "fence.plugs",
                                            "fence.params",
                                            "fence.proves",
                                            "fence.level",
                                            "alert.user"};

struct leaf {
  const conf::section_spec* section;
  const conf::key_spec* table; // null for a key directly in the section
  const conf::key_spec* key;

  [[nodiscard]] std::string path() const { return table != nullptr ? table->name + "." + key->name : key->name; }
  [[nodiscard]] std::string name() const { return section->name + "." + path(); }
  [[nodiscard]] std::vector<const void*> owners(const void* object) const {
    return table != nullptr ? table->tables(object) : std::vector{object};
  }
  [[nodiscard]] bool is_set(const void* object, const config::cluster& c) const {
    return std::ranges::any_of(owners(object), [&](const void* owner) {
      auto written = conf::write_key(*key, owner, c, conf::with_defaults::no);
      return written && written != key->fixed_default;
    });
  }
};

const std::vector<leaf>& all_leaves() {
  static const auto all = [] {
    std::vector<leaf> found;
    for (const auto& section : conf::key_table())
      for (const auto& key : section.keys) {
        if (!key.is_table()) found.push_back({&section, nullptr, &key});
        for (const auto& inner : key.keys) found.push_back({&section, &key, &inner});
      }
    return found;
  }();
  return all;
}

// Without the keys that draw_sharing() and draw_drill_tests() set, and those of addresses, which address_draws.cpp
// sets. `monitored` cannot be set, because every drawn resource has a monitor. `by-position` needs the agent that
// database_draws.cpp uses.
const std::vector<leaf>& leaves() {
  static const auto drawn = [] {
    auto found = all_leaves();
    std::erase_if(found, [](const leaf& l) {
      return l.key->name == "shared" || l.key->name == "shared-plugs" || l.key->name == "monitored" ||
             l.key->name == "pair-failover" || l.key->name == "ignore-arp" || l.key->name == "by-position" ||
             (l.table != nullptr && (l.table->name == "track" || l.table->name == "hook" || l.table->name == "drill"));
    });
    return found;
  }();
  return drawn;
}

void draw_sharing(config::cluster& c, random_source& random) {
  for (auto& d : c.devices) d.shared_plugs = one_in(random, 4);
  for (auto& r : c.resources)
    if (!r.numbered && !config::is_address(r) && !r.params.empty() && one_in(random, 8))
      r.shared = {r.params.begin()->first};
}

void draw_drill_tests(config::cluster& c, random_source& random) {
  for (auto& r : c.resources) {
    if (r.numbered || !one_in(random, 4)) continue;
    const auto broken = one_in(random, 3) ? pick(random, c.nodes).name.text : "nowhere";
    r.drill = config::drill_test{{std::string(drill_program), "test", "{node}", broken}, std::chrono::seconds{3}};
  }
}

// As TOML. Numbers are small and times are short, so that they matter within one run.
std::string any_value(const conf::value_type& type, random_source& random) {
  using form = conf::value_type::form;
  auto small = [&](std::int64_t least, std::uint64_t spread, std::int64_t unit) {
    return std::clamp((least + static_cast<std::int64_t>(random.below(spread))) * unit, type.least, type.most) / unit;
  };
  auto pair = [&](const std::string& name) { return "{" + name + " = " + any_value(type.parts.back(), random) + "}"; };
  switch (type.is) {
  case form::boolean: return one_in(random, 2) ? "true" : "false";
  case form::integer: return std::to_string(small(0, 4, 1));
  case form::duration: return fmt::format("'{}s'", small(3, 15, 1'000'000'000));
  case form::string: return "'" + (type.examples.empty() ? "alice" : pick(random, type.examples)) + "'";
  case form::word: return "'" + pick(random, type.words) + "'";
  case form::array: return "[" + any_value(type.parts.front(), random) + "]";
  case form::map: return pair(any_value(type.parts.front(), random));
  case form::tagged: return pair(pick(random, type.words));
  case form::any_of: break;
  }
  return any_value(type.parts.front(), random);
}

// Sets the key in one section that has its table and does not set it yet.
bool set_somewhere(config::cluster& c, const leaf& l, random_source& random) {
  using form = conf::section_spec::form;
  if (l.section->is == form::listed || l.key->required || structural.contains(l.name())) return false;
  std::vector<std::string> places;
  l.section->each(c, [&](const std::string& name, const conf::section_object& object) {
    if (l.is_set(object.get(), c)) return;
    if (l.section->is == form::single)
      places.push_back(l.name());
    else if (l.owners(object.get()).size() == 1)
      places.push_back(fmt::format("{}.\"{}\".{}", l.section->name, name, l.path()));
  });
  for (int i = 0; i < max_tries && !places.empty(); ++i) {
    auto text = conf::with_key(c, {pick(random, places), any_value(l.key->type, random)});
    if (!text) continue;
    auto read = conf::check_text(*text, conf::file_kind::cluster).cluster;
    if (!read || *read == c) continue;
    c = std::move(*read);
    return true;
  }
  return false;
}

} // namespace key_draws

void draw_keys(config::cluster& c, random_source& random) {
  static constexpr std::array<std::uint64_t, 4> odds{2, 4, 8, 32};
  const auto one_of = pick(random, odds);
  for (const auto& l : key_draws::leaves()) {
    if (!one_in(random, l.section->name == "group" ? 2 : one_of)) continue; // few clusters have a cloned group
    // A policy only matters for the resource that fails, so a key with many choices is set more often.
    for (auto left = std::max<std::size_t>(l.key->type.words.size(), 3) - 2; left > 0; --left)
      key_draws::set_somewhere(c, l, random);
  }
  key_draws::draw_sharing(c, random);
  key_draws::draw_drill_tests(c, random);
}

void draw_one_key(config::cluster& c, random_source& random) {
  for (int i = 0; i < key_draws::max_tries; ++i)
    if (key_draws::set_somewhere(c, pick(random, key_draws::leaves()), random)) return;
}

config::cluster without_obstacles(config::cluster c) {
  for (auto& r : c.resources) {
    r.managed = r.critical = true;
    r.target = r.promotable ? config::role::promoted : config::role::started;
    for (auto& m : r.monitors)
      if (m.on_fail == config::consequence::ignore) m.on_fail = config::consequence::usual;
  }
  return c;
}

std::set<std::string> all_key_names() {
  std::set<std::string> names;
  for (const auto& l : key_draws::all_leaves()) names.insert(l.name());
  return names;
}

std::set<std::string> keys_set_in(const config::cluster& c) {
  std::set<std::string> names;
  for (const auto& l : key_draws::all_leaves()) {
    bool set = false;
    l.section->each(c, [&](const std::string&, const auto& object) { set = set || l.is_set(object.get(), c); });
    if (set) names.insert(l.name());
  }
  return names;
}

} // namespace troupe::sim

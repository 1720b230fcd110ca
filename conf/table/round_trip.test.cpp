// Properties of random configurations. A failure prints the seed and the configuration.
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/cluster/difference.hpp"
#include "conf/cluster/set_key.hpp"
#include "conf/table/random_config.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/config/patch.hpp"
#include "messages/config/virtual_ip.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::round_trip_test {

struct goal {
  std::string name;
  const section_spec* section;
  const key_spec* key;
};

void add_goals(std::vector<goal>& to, const section_spec& section, const std::string& above, const key_specs& keys,
               std::uint32_t level) {
  for (const auto& k : keys) {
    if (std::ranges::any_of(k.gates, [&](const auto& g) { return !g.applies && !has(level, g.needs); })) continue;
    to.push_back({above + "." + k.name, &section, &k});
    add_goals(to, section, above + "." + k.name, k.keys, level);
  }
}

// Continues after `seeds` until every key of the level was written at least once.
void for_random_steps(std::uint32_t level, std::uint64_t seeds,
                      const std::function<void(const config::cluster& before, const config::cluster& after)>& check) {
  constexpr std::uint64_t extra_seeds = 10;
  std::vector<goal> goals;
  for (const auto& section : key_table()) add_goals(goals, section, section.name, section.keys, level);
  std::set<std::string> covered;
  for (std::uint64_t seed = 1; seed <= seeds + extra_seeds; ++seed) {
    random_config walk(seed, level);
    random_source(seed).shuffle(goals);
    for (const auto& g : goals) {
      if (seed > seeds && covered.contains(g.name)) continue;
      auto before = walk.current();
      if (!walk.step(*g.section, *g.key)) continue;
      covered.insert(g.name);
      INFO("level ", level, ", seed ", seed, ", key ", g.name, "\n", toml_text(sections_of(walk.current())));
      check(before, walk.current());
    }
  }
  for (const auto& g : goals) CHECK_MESSAGE(covered.contains(g.name), "never generated: ", g.name);
}

config::cluster read(const std::string& text, diagnostics& found) {
  return read_cluster_tree(parse(text, found).value(), {.many_on_a_node = true}, found);
}

void check_round_trips(std::uint64_t seeds) {
  for (std::uint32_t level : {oldest_level, known_level})
    for_random_steps(level, seeds, [&](const config::cluster&, const config::cluster& c) {
      diagnostics found;
      REQUIRE(read(toml_text(sections_of(c)), found) == c);
      REQUIRE(found.good());
      auto decoded = config::decode_cluster(config::encode(c));
      REQUIRE_MESSAGE(decoded.has_value(), decoded.error().text);
      REQUIRE(*decoded == c);
      REQUIRE(config::can_encode(c, level));
    });
}

TEST_CASE("random configurations round-trip through TOML and the wire") {
  check_round_trips(3);
}

TEST_CASE("many random configurations round-trip through TOML and the wire" * doctest::test_suite("slow")) {
  check_round_trips(10);
}

void check_set(const config::cluster& before, const config::cluster& after, const change& c, const changed_key& k) {
  auto key = (c.name.empty() ? key_path{c.section} : key_path{c.section, c.name}).text() + "." + k.key;
  INFO("troupe set ", key, " ", k.after.value_or("--unset"));
  auto text = with_key(before, {key, k.after});
  if (!text && !k.after && k.key.ends_with(".timeout")) return; // the default of an agent that has become a unit
  REQUIRE_MESSAGE(text.has_value(), text.error().text);
  diagnostics found;
  auto changed = read(*text, found);
  // One change alone may be invalid, but only by a rule that involves other keys.
  if (!found.good()) {
    if (!k.after) return;
    diagnostics again;
    REQUIRE(read(with_key(after, {key, k.after}).value(), again) == after);
    REQUIRE_MESSAGE(again.good(), again.text("set"));
    return;
  }
  if (k.key == "monitor" && !k.after) return; // without the key, a resource has its default monitor
  for (const auto& rest : difference(changed, after))
    if (rest.section == c.section && rest.name == c.name)
      REQUIRE(std::ranges::count(rest.keys, k.key, &changed_key::key) == 0);
}

TEST_CASE("diff finds every change, and set accepts each key and value that diff prints") {
  int checked = 0;
  for_random_steps(known_level, 1, [&](const config::cluster& before, const config::cluster& after) {
    auto changes = difference(before, after);
    REQUIRE(changes.empty() == (before == after));
    for (const auto& c : changes)
      for (const auto& k : c.keys)
        if (k.before || k.after) {
          check_set(before, after, c, k);
          ++checked;
        }
  });
  CHECK(checked > 200);
}

TEST_CASE("a patch turns any configuration into exactly the one that it was made for") {
  std::vector<config::cluster> earlier;
  random_source random(7);
  auto check = [](const config::cluster& base, const config::cluster& next) {
    auto patched = config::apply_patch(base, config::make_patch(base, next));
    REQUIRE(patched);
    CHECK(*patched == next);
  };
  for_random_steps(known_level, 2, [&](const config::cluster& before, const config::cluster& after) {
    check(before, after);
    check(after, before);
    earlier.push_back(before);
    check(earlier[random.below(earlier.size())], after);
    auto reordered = after;
    reordered.locations.insert(reordered.locations.end(), before.locations.begin(), before.locations.end());
    random.shuffle(reordered.locations);
    random.shuffle(reordered.orders);
    check(after, reordered);
    check(reordered, after);
  });
}

} // namespace troupe::conf::round_trip_test

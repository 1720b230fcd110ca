#include "actors/cluster/ledger/config_patches.hpp"

#include "actors/cluster/ledger/fold.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/console/console.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::config_patches_test {

using test::script;

// Each resource has a location.
config::cluster with_resources(int count) {
  auto c = test::three_nodes();
  auto one = c.resources.front();
  c.resources.clear();
  for (int i = 0; i < count; ++i) {
    one.name = resource_name{"r" + std::to_string(10'000 + i)};
    c.resources.push_back(one);
    c.locations.push_back({one.name.text, node_name{"n1"}, score{100}});
  }
  return c;
}

command::command change_to(const state& s, config::cluster next) {
  return {{.level = s.constitution().level, .at = s.now(), .by = {node_name{"n1"}, "alice (1000)"}},
          command::config_set{s.version_of(configuration_key{}), std::move(next), "a note"}};
}

command::command patched(const state& s, command::command c) {
  compress_change(s, c.what);
  return c;
}

state after(const state& s, const command::command& c) {
  fold log(s);
  REQUIRE(log.add({command::encode(c)}).empty());
  return log.content();
}

// One key, one addition and one removal, in different places.
config::cluster edited(config::cluster c) {
  c.resources[3].priority = 5;
  c.resources.erase(c.resources.begin() + 10);
  c.locations.erase(c.locations.begin() + 10);
  c.locations.insert(c.locations.begin() + 15, config::location{"r10001", node_name{"n2"}, score{7}});
  return c;
}

TEST_CASE("the size of a logged change does not depend on the size of the configuration") {
  auto logged = [](int count) {
    script c(with_resources(count));
    return command::encode(patched(c.s, change_to(c.s, edited(c.s.config().value)))).size();
  };
  CHECK(logged(20) == logged(500));
  CHECK(logged(500) < 2'000);
}

TEST_CASE("a patch and the whole configuration lead to the same state, also through a snapshot") {
  script c(with_resources(20));
  const auto next = edited(c.s.config().value);
  const auto whole = change_to(c.s, next);
  const auto small = patched(c.s, whole);
  REQUIRE(std::get<command::config_set>(small.what).patch.has_value());
  CHECK(command::decode(command::encode(small)).value().what == small.what);
  const auto by_patch = after(c.s, small);
  CHECK(by_patch.config().value == next);
  CHECK(by_patch.content() == after(c.s, whole).content());
  CHECK(decode_snapshot(encode_snapshot(by_patch)).value().content() == by_patch.content());
}

TEST_CASE("a patch of a replaced version is refused as stale") {
  script c(with_resources(20));
  auto late = patched(c.s, change_to(c.s, edited(c.s.config().value)));
  REQUIRE(c.operator_says(change_to(c.s, with_resources(21)).what) == refusal::none);
  expand_change(c.s, late.what);
  CHECK(c.operator_says(late.what) == refusal::stale_config);
}

TEST_CASE("a patch that does not fit its base is refused") {
  using config::patched_list;
  script c(with_resources(20));
  auto outcome_of = [&](std::vector<config::kept_run> runs) {
    runs.push_back({patched_list::nodes, 0, 0, 3});
    auto what = patched(c.s, change_to(c.s, c.s.config().value)).what;
    std::get<command::config_set>(what).patch.value().kept = std::move(runs);
    expand_change(c.s, what);
    return c.operator_says(what);
  };
  const auto list = patched_list::resources;
  CHECK(outcome_of({{list, 0, 0, 21}}) == refusal::bad_config);                  // beyond the base
  CHECK(outcome_of({{list, 0, UINT32_MAX, 2}}) == refusal::bad_config);          // the end overflows
  CHECK(outcome_of({{list, 0, 0, UINT32_MAX}}) == refusal::bad_config);          // too many
  CHECK(outcome_of({{list, 1, 0, 20}}) == refusal::bad_config);                  // a gap
  CHECK(outcome_of({{list, 0, 0, 5}, {list, 4, 5, 5}}) == refusal::bad_config);  // an overlap
  CHECK(outcome_of({{list, 0, 10, 5}, {list, 5, 0, 5}}) == refusal::bad_config); // out of order
  CHECK(outcome_of({{list, 0, 0, 5}, {list, 5, 10, 5}}) == refusal::none);
  CHECK(c.s.config().value.resources.size() == 10);
}

TEST_CASE("patches are not accepted from a client") {
  script current(with_resources(20));
  const auto whole = change_to(current.s, edited(current.s.config().value));
  CHECK(console::may_order(whole.what));
  const auto small = patched(current.s, whole).what;
  CHECK(!console::may_order(small));
}

} // namespace troupe::cluster::config_patches_test

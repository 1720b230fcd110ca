// For tests: three nodes at the previous level, with "db" on n1.
#pragma once

#include "actors/cluster/testing/script.hpp"
#include "actors/supervisor/upgrade/level_raise.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::upgrade_test {

inline constexpr std::chrono::hours day{24};

// Its timer sees every command that goes through these functions, and the leader stores the time after each.
struct upgrading : cluster::test::script {
  raise_timer timer{day};

  upgrading()
    : script(only_db(), known_level - 1) {
    for (const auto* name : {"n1", "n2", "n3"}) start_daemon(name, known_level - 1);
    step(command::assigned{{{resource_name{"db"}, {{node_name{"n1"}}}}}});
    run("db", "n1");
  }

  static config::cluster only_db() {
    auto c = cluster::test::three_nodes();
    c.resources.pop_back();
    return c;
  }

  void observe() {
    timer.observe(s);
    if (const auto due = timer.due()) REQUIRE(say(store_raise_time(s, *due)) == refusal::none);
  }

  void step(command::body what) {
    REQUIRE(operator_says(std::move(what)) == refusal::none);
    observe();
  }

  void join_unobserved(const char* name, std::uint32_t level = known_level) {
    using cluster::test::mark;
    const node_name who{name};
    const machine_id machine{mark(static_cast<unsigned char>(who.text.back()))};
    REQUIRE(say(command::node_joined{who, machine, boot_id{mark(1)}, session(name), level}, name) == refusal::none);
    probe(name, "db", held("db", name) != nullptr ? command::finding::started : command::finding::not_held);
  }

  void start_daemon(const char* name, std::uint32_t level = known_level) {
    join_unobserved(name, level);
    observe();
  }

  void upgrade_all() {
    for (const auto* name : {"n1", "n2", "n3"}) start_daemon(name);
  }

  void hold(const std::string& value) {
    auto next = s.config().value;
    next.attributes["hold-level"] = value;
    step(command::config_set{s.version_of(cluster::configuration_key{}), next});
  }

  void lose_n3() {
    REQUIRE(lose("n3") == refusal::none);
    observe();
  }

  [[nodiscard]] raise_obstacle obstacle() const { return obstacle_to_raise(s, clock); }
};

} // namespace troupe::supervisor::upgrade_test

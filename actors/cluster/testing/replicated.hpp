// For tests of promotion by position: the resource "db" on n1, n2 and n3, and what its instances report.
#pragma once

#include "actors/cluster/replication/positions.hpp"
#include "actors/cluster/testing/script.hpp"
#include "messages/types/text.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::test {

inline config::cluster with_replicated_db() {
  auto c = three_nodes();
  c.resources.resize(1);
  c.resources[0].promotable = config::promotable_options{.by_position = true};
  c.resources[0].clone = config::clone_options{};
  c.resources[0].target = config::role::promoted;
  c.resources[0].monitors = {{2s, 10s, {}}};
  return c;
}

struct replicated : script {
  const resource_name db{"db"};

  // All nodes have joined, and nothing runs.
  explicit replicated(config::cluster c = with_replicated_db())
    : script(std::move(c)) {
    for (const auto* name : {"n1", "n2", "n3"}) {
      join(name);
      for (const auto& r : s.config().value.resources) probe(name, r.name.text.c_str());
    }
  }

  [[nodiscard]] const replication::sync_set& set() const { return *sync_set_of(s, db); }
  [[nodiscard]] std::string members() const { return join_names(set().members, " "); }

  void answer(const char* name, std::optional<std::uint64_t> value, const std::string& error = {}) {
    const replication::position_report result{set().question, value, error};
    REQUIRE(report(name, {replication::report{db, 0, result}}) == refusal::none);
  }
  // Each of the other nodes in `names` follows without a lag.
  replication::report request_of(const char* primary, const std::vector<const char*>& names) const {
    replication::primary_report request{set().generation};
    for (const auto* name : names) {
      request.members.push_back(node_name{name});
      if (std::string_view(name) != primary) request.lags.push_back({node_name{name}, 0, "rows"});
    }
    return {db, 0, request};
  }
  void request(const char* primary, const std::vector<const char*>& names) {
    REQUIRE(report(primary, {request_of(primary, names)}) == refusal::none);
  }
  refusal promote(const char* name) { return act(config::action::promote, "db", name); }

  // n1 becomes the primary of all three.
  void replicate() {
    for (const auto* name : {"n1", "n2", "n3"}) {
      run("db", name);
      answer(name, 0);
    }
    REQUIRE(promote("n1") == refusal::none);
    done("db", "n1");
    request("n1", {"n1", "n2", "n3"});
    REQUIRE(members() == "n1 n2 n3");
  }
  void fence(const char* name, const char* executor = "n2") {
    lose(name);
    attempt(name, executor);
    REQUIRE(prove(name, executor) == refusal::none);
  }
  void reboot(const char* name, command::finding found = command::finding::not_held) {
    clock += 1min;
    REQUIRE(join(name, ++boots) == refusal::none);
    for (const auto& r : s.config().value.resources)
      probe(name, r.name.text.c_str(), r.name == db ? found : command::finding::not_held);
  }

  unsigned boots = 1;
};

} // namespace troupe::cluster::test

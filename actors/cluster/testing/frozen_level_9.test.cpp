// Level 9 is released. These logs pass through the rules that later levels change, and their digests must stay.
#include "actors/cluster/testing/script.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::frozen_test {

using namespace test;
using command::act_end;
using command::finding;

const resource_name db{"db"};

config::cluster checked_cluster() {
  auto c = three_nodes();
  for (auto& r : c.resources)
    r.check = config::health_check{.http = {}, .tcp = "127.0.0.1:1", .command = {}, .only_in = {}};
  c.resources[0].migrate = 5min;
  c.resources[0].failure_threshold = 1;
  return c;
}

struct level_9 : script {
  level_9()
    : script(checked_cluster(), 9) {
    assemble();
  }
  // The digest of this state and of all that were noted before.
  std::string note() {
    all = digest_of({all, s.content()});
    clock += 1s;
    return to_hex(byte_view(all).first(4));
  }
  void monitor_fails(const char* node, config::consequence on_fail) {
    REQUIRE(report(node, {command::monitored{db, 0, false, 1, "broken", on_fail}}) == refusal::none);
  }
  void set_size() {
    command::config_set change{s.version_of(configuration_key{}), s.config().value};
    change.configuration.resources.at(0).params["size"] = "2";
    change.reloadable = {db};
    REQUIRE(operator_says(change) == refusal::none);
  }
  digest all{};
};

TEST_CASE("level 9: starts, promotions, reloads and probes of resources with a health check") {
  level_9 c;
  c.run("db", "n1"), c.run("redis", "n2"), c.note();
  c.act(config::action::promote, "redis", "n2"), c.done("redis", "n2"), c.note();
  c.set_size();
  c.report("n1", {command::reloaded{db, 0, c.s.index()}}), c.note();
  c.start("redis", "n3"), c.join("n3"), c.probe("n3", "redis", finding::started), c.note();
  c.probe("n3", "db", finding::started);
  CHECK(c.note() == "f6a05ee6");
}

TEST_CASE("level 9: probes after a failure") {
  level_9 c;
  for (auto on_fail : {config::consequence::usual, config::consequence::block, config::consequence::fence})
    for (auto found : {finding::started, finding::failed, finding::not_held}) {
      if (c.held("db", "n1") == nullptr) c.run("db", "n1");
      c.monitor_fails("n1", on_fail), c.note();
      c.join("n1"), c.probe("n1", "db", found), c.note();
    }
  CHECK(c.note() == "db7f63d2");
}

TEST_CASE("level 9: failed stops, and nodes that are lost during a start") {
  level_9 c;
  c.run("db", "n1");
  for (int i = 0; i < 3; ++i) c.stop("db", "n1"), c.done("db", "n1", act_end::failed, 1), c.note();
  c.stop("db", "n1"), c.done("db", "n1"), c.note();
  c.start("db", "n1"), c.lose("n1"), c.note();
  c.attempt("n1"), c.prove("n1"), c.note();
  c.start("db", "n3"), c.join("n3", 2);
  CHECK(c.note() == "0fba4c3f");
}

TEST_CASE("level 9: a change during a migration, and a join during a shutdown") {
  level_9 c;
  c.run("db", "n1");
  c.migrate("db", "n1", "n2"), c.set_size(), c.done("db", "n1"), c.note();
  c.run("db", "n2"), c.note();
  c.run("redis", "n3");
  c.lose("n3"), c.attempt("n3"), c.prove("n3");
  REQUIRE(c.operator_says(command::directive{.kind = command::directive_kind::shutdown}) == refusal::none);
  c.note();
  c.join("n3", 2), c.note();
  c.join("n1");
  CHECK(c.note() == "0117eb51");
}

} // namespace troupe::cluster::frozen_test

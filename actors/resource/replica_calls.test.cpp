#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::replica_test {

using namespace test;

struct instance_on_n1 : bench {
  explicit instance_on_n1(const char* primary) {
    const std::vector all{node_name{"n1"}, node_name{"n2"}};
    w.sync_set = {.promotion = log_index{20},
                  .last_primary = node_name{primary},
                  .members = {node_name{primary}},
                  .instances = all,
                  .generation = log_index{20}};
    w.may_replicate = true;
    runs(std::string_view(primary) == "n1" ? config::role::promoted : config::role::started);
  }
  replication::sync_set& set() { return w.sync_set.value(); }
  std::string becomes(std::uint64_t generation) {
    set().primary = set().last_primary;
    set().generation = log_index{generation};
    return want();
  }
  std::string prints(int status, std::string output) {
    return ends(agents::exited{status, false, std::move(output), {}});
  }
  std::string monitor(std::string output) {
    after(10s);
    turn();
    return prints(8, std::move(output));
  }
  std::string given(const char* name) { return last_call.environment.at(name); }
  std::string primary_is_gone() {
    set().primary = {};
    set().question = log_index{30};
    w.asks_position = true;
    return want();
  }
};

TEST_CASE("a replica's monitor runs at once when there is a new primary") {
  instance_on_n1 b("n2");
  CHECK(b.becomes(21) == "turn? notice");
  b.turn();
  CHECK(b.given("TROUPE_PRIMARY") == "n2");
  CHECK(b.given("TROUPE_PROMOTION") == "20");
  CHECK(b.given("TROUPE_INSTANCES") == "n1 n2");
  CHECK(b.prints(0, "troupe-sync-set: n1\n") == "turn back");
  b.w.may_replicate = false;
  CHECK(b.becomes(22).empty());
  b.after(10s);
  b.turn();
  CHECK(b.given("TROUPE_PRIMARY").empty());
}

TEST_CASE("a replica reports the state of its copy when the record has another one") {
  instance_on_n1 b("n2");
  b.w.primary_address = "10.0.0.2";
  b.becomes(21);
  b.turn();
  CHECK(b.given("TROUPE_PRIMARY_ADDRESS") == "10.0.0.2");
  CHECK(b.prints(0, "troupe-activity: copying 40\n").contains("copy 'copying' 40"));
  b.set().copies = {{node_name{"n1"}, "copying", 40}};
  b.want();
  for (const auto& [output, is_news] : {std::pair{"troupe-activity: copying 40\n", false}, {"", true}}) {
    b.after(10s);
    b.turn();
    CHECK(b.prints(0, output).contains("copy") == is_news);
  }
}

TEST_CASE("the synchronous set is not shown while a request is undecided") {
  instance_on_n1 b("n1");
  b.becomes(21);
  b.turn();
  CHECK(b.given("TROUPE_SYNC_SET") == "n1");
  CHECK(b.prints(8, "troupe-sync-set: n2 n1\ntroupe-lag: n2 0 rows\n") == "primary 21 n1 n2 n2=0; turn back");
  CHECK(b.monitor("troupe-sync-set: n1\n") == "turn back");
  CHECK(b.given("TROUPE_SYNC_SET").empty());
  b.set().members = b.set().instances;
  b.becomes(22);
  b.turn();
  CHECK(b.given("TROUPE_SYNC_SET") == "n1 n2");
}

TEST_CASE("a new actor first has the kernel decide what its predecessor may have requested") {
  instance_on_n1 b("n1");
  b.set().primary = node_name{"n1"};
  b.w.session = session_id{8};
  b.want();
  b.turn();
  CHECK(b.given("TROUPE_SYNC_SET").empty());
  CHECK(b.prints(8, "") == "primary 20 n1; turn back");
}

TEST_CASE("what a monitor prints for an outdated generation, or for unknown nodes, is dropped") {
  instance_on_n1 b("n1");
  b.becomes(21);
  b.turn();
  b.becomes(22);
  CHECK(b.prints(8, "troupe-sync-set: n1 n2\n") == "turn back");
  CHECK(b.monitor("troupe-sync-set: n1 n9\ntroupe-lag: n9 0 rows\ntroupe-lag: n2 -1 rows\n") == "turn back");
}

TEST_CASE("a lag is reported when it begins or ends, and otherwise at a limited rate") {
  instance_on_n1 b("n1");
  b.how = blueprint_of(definition_of("db", {monitor_every(2s)}), 2);
  b.w.how = b.how;
  b.becomes(21);
  const auto lag = [&](int rows) {
    b.after(2s);
    b.turn();
    return b.prints(8, fmt::format("troupe-lag: n2 {} rows\n", rows));
  };
  CHECK(lag(0) == "primary 21 n2=0; turn back");
  CHECK(lag(5) == "primary 21 n2=5; turn back");
  for (const int rows : {6, 7, 8, 9}) CHECK(lag(rows) == "turn back");
  CHECK(lag(10) == "primary 21 n2=10; turn back");
  CHECK(lag(0) == "primary 21 n2=0; turn back");
}

TEST_CASE("position ends a monitor, is repeated until it answers, and is ended by a new primary") {
  instance_on_n1 b("n2");
  b.becomes(21);
  b.turn();
  CHECK(b.primary_is_gone() == "end monitor-7.1.1");
  b.ends(agents::exited{});
  CHECK(b.turn() == "run position-7.1.2 position");
  CHECK(b.last_call.timeout == 30s);
  const agents::exited restarted{1, false, "troupe-position: 7\n", "ocf-exit-reason:restarted\n"};
  CHECK(b.ends(restarted).starts_with("position 30 7: restarted; turn back"));
  b.turn(); // the monitor that was ended
  b.prints(0, "");
  CHECK(b.after(1s) == "turn? notice");
  b.turn();
  CHECK(b.ends(restarted) == "turn back");
  b.after(2s);
  b.turn();
  SUBCASE("no number") {
    CHECK(b.prints(0, "7\n") == "position 30 none: the agent has printed no position; turn back");
  }
  SUBCASE("an answer") {
    CHECK(b.prints(0, "troupe-position: 18446744073709551615\n") == "position 30 18446744073709551615; turn back");
    CHECK(b.after(1min) == "turn? monitor");
  }
  SUBCASE("a new primary") {
    b.set().question = {};
    CHECK(b.want().starts_with("end position"));
  }
}

} // namespace troupe::resource::replica_test

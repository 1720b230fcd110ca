#include "actors/cluster/requests/restarts.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::restart_test {

using namespace ready_test;
using command::directive_kind, command::restart_state;

// A promotable db on all nodes, promoted on n1, and an interleaved clone web that depends on it.
config::cluster two_clones() {
  auto c = of({plain("db"), plain("web")});
  for (auto& r : c.resources) r.clone.emplace().interleave = true;
  c.resources[0].promotable.emplace();
  c.resources[0].target = role::promoted;
  c.orders = {ordered("db", "web")};
  return c;
}

// A directive without an operation: the kernel takes the steps. See also actors/operations/restart.test.cpp.
struct restarting : planned {
  restarting()
    : planned(two_clones()) {
    request(command::assigned{
        {{resource_name{"db"}, {{node_name{"n1"}, 0, role::promoted}, {node_name{"n2"}}, {node_name{"n3"}}}}}});
    assign("web", {"n1", "n2", "n3"});
    settle();
    cluster::transaction t(s, s.index().next(), clock, {});
    t.put(cluster::directive_key{directive_kind::restart, "db"},
          {.owner = "alice", .restart = cluster::rules::begin_restart(s, {directive_kind::restart, "db"})});
    t.commit();
    say(command::tick{});
    note();
  }
  refusal request(command::body what) {
    auto answer = operator_says(std::move(what));
    note();
    return answer;
  }
  void complete(const std::string& verb, const char* r, command::act_end how = command::act_end::ok) {
    REQUIRE(go() == lines{verb + " " + r + " n2"});
    end(r, "n2", how, how == command::act_end::ok ? 0 : 1);
  }
  [[nodiscard]] std::optional<restart_state> progress() const {
    const auto* found = s.find(cluster::directive_key{directive_kind::restart, "db"});
    return found != nullptr ? std::optional(found->value.restart->state) : std::nullopt;
  }
};

TEST_CASE("restart: node by node with the dependents, and the promoted instance last") {
  restarting p;
  auto all = p.settle();
  CHECK(std::erase(all, "promote db n1") == 1);
  std::erase(all, "start web n1 refused"); // it races with the promotion, and is planned again
  CHECK(all == lines{"stop web n2", "stop db n2", "start db n2", "start web n2", "stop web n3", "stop db n3",
                     "start db n3", "start web n3", "stop web n1", "demote db n1", "stop db n1", "start db n1",
                     "start web n1"});
  CHECK_FALSE(p.progress());
}

TEST_CASE("restart: a failing dependent aborts it, and a cleanup removes the record") {
  restarting p;
  p.complete("stop", "web");
  p.complete("stop", "db");
  p.complete("start", "db");
  p.complete("start", "web", command::act_end::failed);
  CHECK(p.settle() == lines{"stop web n2", "start web n2"});
  CHECK(p.progress() == restart_state::resource_failed);
  p.request(command::cleanup{resource_name{"web"}});
  CHECK_FALSE(p.progress());
}

TEST_CASE("restart: after an interruption the stopped instance starts, and no other one stops") {
  restarting p;
  p.complete("stop", "web");
  p.complete("stop", "db");
  SUBCASE("cancelled") {
    p.request(command::directive{directive_kind::restart, "db", true});
    CHECK_FALSE(p.progress());
  }
  SUBCASE("a node is lost") {
    p.tell(&script::lose, "n3");
    CHECK(p.progress() == restart_state::node_lost);
  }
  SUBCASE("maintenance") {
    p.request(command::directive{directive_kind::maintenance, "n3"});
    CHECK(p.progress() == restart_state::unmanaged);
  }
  CHECK(p.settle() == lines{"start db n2", "start web n2"});
}

TEST_CASE("restart: an instance of an earlier boot is refused") {
  auto db = plain("db");
  db.accepts = {config::proof_kind::power};
  planned c(of({db}));
  c.run("db", "n1");
  c.join("n1", 2);
  CHECK(c.operator_says(command::directive{directive_kind::restart, "db"}) == refusal::not_held);
}

TEST_CASE("restart: a related resource must wait") {
  restarting p;
  for (const auto* name : {"db", "web"})
    CHECK(p.request(command::directive{directive_kind::restart, name}) == refusal::act_open);
}

TEST_CASE("restarts, bans and rolling updates survive a snapshot") {
  const command::directive ban{.kind = directive_kind::ban, .subject = "db", .node = node_name{"n3"}};
  const command::directive rolling{
      .kind = directive_kind::rolling,
      .rolling = command::rolling_progress{
          1, {node_name{"n2"}}, command::rolling_step::rejoin, log_index{4}, true, node_name{"n1"}, log_index{1}, 77}};
  restarting p;
  CHECK(p.request(ban) == refusal::none);
  CHECK(p.request(rolling) == refusal::none);
  CHECK(p.request(rolling) == refusal::stale_if);
  const auto copy = cluster::decode_snapshot(cluster::encode_snapshot(p.s));
  REQUIRE(copy);
  for (const auto& [key, found] : p.s.all<cluster::directive_key>()) {
    REQUIRE(copy->find(key));
    CHECK(copy->find(key)->value == found.value);
  }
}

} // namespace troupe::supervisor::restart_test

#include "actors/console/inquiry/why.hpp"

#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/history/describe.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::why_test {

using namespace troupe::console;
using cluster::test::script;
using lines = std::vector<std::string>;
using namespace std::chrono_literals;

// A cluster whose every command is in its history.
struct told : script {
  std::vector<event> history;

  explicit told(std::vector<config::group> groups = {}) {
    auto c = cluster::test::three_nodes();
    for (auto& r : c.resources)
      if (!groups.empty()) r.promotable.reset();
    c.groups = std::move(groups);
    config::fence_device d;
    d.name = device_name{"ipmi-n1"};
    d.targets = {node_name{"n1"}};
    c.devices = {d};
    static_cast<script&>(*this) = script(c);
    assemble();
  }
  // Says it, and keeps it; returns its index.
  log_index with(command::body what, reason why, std::vector<log_index> causes, const char* by = "n2",
                 std::optional<std::string> user = {}) {
    clock += 10ms;
    command::command c;
    c.from.at = clock;
    c.from.level = s.constitution().level;
    c.from.by = {node_name{by}, std::move(user)};
    c.from.why = why;
    c.from.causes = std::move(causes);
    c.what = std::move(what);
    last = cluster::apply(s, s.index().next(), c);
    REQUIRE_MESSAGE(last.answer.refused == refusal::none, name_of(last.answer.refused));
    history.push_back(history::event_of(s.index(), c, last.answer.refused));
    link_results(history.back(), history);
    return s.index();
  }
  log_index assigned(const char* r, const char* n, std::vector<log_index> causes) {
    return with(command::assigned{{{resource_name{r}, {{node_name{n}}}}}}, reason::placement, std::move(causes));
  }
  log_index started(const char* r, const char* n, reason why, std::vector<log_index> causes) {
    auto act = with(command::act{cell(r, n), config::action::start, session(n), {}}, why, std::move(causes));
    return with(command::report{node_name{n},
                                session(n),
                                node(n).reports + 1,
                                {command::act_done{resource_name{r}, 0, act, command::act_end::ok, 0, ""}}},
                reason::result, {act}, n);
  }
  // "+3 start db on n2 <- 1 2": indices since `zero`.
  lines chain(const explanation& e, log_index zero) const {
    lines out;
    for (auto& c : e.chain) {
      auto text = fmt::format("+{} {}", c.index.value - zero.value, c.what);
      if (!c.causes.empty()) text += " <-";
      for (auto& cause : c.causes) text += fmt::format(" {}", cause.value - zero.value);
      out.push_back(text);
    }
    return out;
  }
};

TEST_CASE("why a service runs where it runs: from its start to the node that was lost") {
  told c;
  auto zero = c.s.index();
  auto first = c.assigned("db", "n1", {});
  c.started("db", "n1", reason::placement, {first});
  auto lost =
      c.with(command::node_lost{node_name{"n1"}, c.session("n1"), "no answer for 2.1s"}, reason::node_silent, {});
  auto second = c.assigned("db", "n2", {lost});
  auto attempt = c.with(command::fence_attempt{node_name{"n1"}, c.node("n1").boot, node_name{"n2"}, c.session("n2"), 1},
                        reason::fence_unclean, {lost});
  auto proof = c.with(command::fence_proof{node_name{"n1"}, c.node("n1").boot, config::proof_kind::power, attempt,
                                           "off, read back as off"},
                      reason::result, {attempt});
  c.started("db", "n2", reason::recovery, {second, proof});
  c.with(command::directive{.subject = "n3"}, reason::operator_request, {}, "n2", "alice (1000)"); // of no concern

  auto why = explain(c.s, c.history, "db");
  REQUIRE(why);
  CHECK(why->now == lines{"db runs on n2", "db is assigned to n2"});
  CHECK(c.chain(*why, zero) == lines{"+9 db started on n2 <- 8",
                                     "+8 starting db on n2 <- 5 7",
                                     "+7 n1 fenced: off, read back as off <- 6",
                                     "+6 fencing of n1 started by n2 <- 4", "+5 db assigned to n2 <- 4",
                                     "+4 n1 is lost: no answer for 2.1s"});
  CHECK(why->forgotten.empty());
  CHECK(why->placement.at(0) == "db: on n2: only allowed node");
  REQUIRE(why->nodes.size() == 3);
  CHECK(why->nodes[0].use == "down");
  CHECK(why->nodes[0].out);
  CHECK(why->nodes[1].chosen);
  CHECK(why->waits.empty());
}

TEST_CASE("why a service does not run: what it waits for, what an operator has said, what failed") {
  told c;
  auto first = c.assigned("db", "n1", {});
  c.started("db", "n1", reason::placement, {first});
  auto lost = c.with(command::node_lost{node_name{"n1"}, c.session("n1"), "silent"}, reason::node_silent, {});
  c.assigned("db", "n2", {lost});
  auto at = c.clock;
  c.with(
      command::directive{.kind = command::directive_kind::move, .subject = "db", .to = node_name{"n3"}, .note = "disk"},
      reason::operator_request, {}, "n2", "alice (1000)");
  auto why = explain(c.s, c.history, "db");
  REQUIRE(why);
  REQUIRE(why->now.size() == 4);
  CHECK(why->now[0] == "db was last seen on n1; its state is unknown");
  CHECK(why->now[1].starts_with("n1 is unclean (lost, not yet fenced) since 1970-01-01 00:16:40Z"));
  CHECK(why->now[1].ends_with("Z: silent"));
  CHECK(why->now[2] == "db is assigned to n2");
  CHECK(why->now[3] == "db is requested to run on n3, by alice: disk");
  REQUIRE(why->waits.size() == 2);
  CHECK(why->waits[1].what == "db on n2 is blocked until n1 is fenced or rejoins");
  CHECK(at < c.clock);
}

TEST_CASE("why a node is lost, and what it still holds") {
  told c;
  auto zero = c.s.index();
  c.started("db", "n1", reason::placement, {c.assigned("db", "n1", {})});
  c.with(command::node_lost{node_name{"n1"}, c.session("n1"), "silent"}, reason::node_silent, {});
  auto why = explain(c.s, c.history, "n1");
  REQUIRE(why);
  REQUIRE(why->now.size() == 2);
  CHECK(why->now[0].starts_with("n1 is unclean (lost, not yet fenced) since "));
  CHECK(why->now[1] == "db was last seen on n1; its state is unknown");
  CHECK(c.chain(*why, zero) == lines{"+4 n1 is lost: silent"});
  REQUIRE(why->others.size() == 1);
  CHECK(why->others[0].starts_with("n1: "));
  CHECK(why->nodes.empty());
}

TEST_CASE("why a node was gone that is back: what its last boot died of") {
  told c;
  c.started("db", "n1", reason::placement, {c.assigned("db", "n1", {})});
  auto zero = c.s.index();
  auto boot = c.node("n1").boot;
  auto lost = c.with(command::node_lost{node_name{"n1"}, c.session("n1"), "silent"}, reason::node_silent, {});
  auto attempt = c.with(command::fence_attempt{node_name{"n1"}, boot, node_name{"n2"}, c.session("n2"), 1},
                        reason::fence_unclean, {lost});
  c.with(command::fence_proof{.target = node_name{"n1"}, .boot = boot, .kind = config::proof_kind::power, .attempt = attempt},
         reason::result, {});
  c.join("n1", 2);
  auto why = explain(c.s, c.history, "n1");
  REQUIRE(why);
  REQUIRE(why->now.size() >= 2);
  CHECK(why->now[0] == "n1 is online");
  CHECK(why->now[1] == fmt::format("its earlier boot {} was fenced: fencing of n1 by n2 (attempt {})", boot.value, attempt.value));
  CHECK(c.chain(*why, zero) == lines{"+3 n1 fenced <- 2", "+2 fencing of n1 started by n2 <- 1", "+1 n1 is lost: silent"});
}

TEST_CASE("why a node that is here gets less than others") {
  told c;
  auto says = [&](const char* node, const char* words) {
    return std::ranges::any_of(explain(c.s, c.history, node).value().now, [&](auto& l) { return l.starts_with(words); });
  };
  c.with(command::late_power_off{node_name{"n3"}}, reason::result, {});
  CHECK(says("n3", "n3 runs no actions until "));
  c.clock += 11s; // late-margin
  for (unsigned boot : {2U, 3U, 4U}) {
    CHECK_FALSE(says("n1", "n1 was lost three times"));
    c.lose("n1");
    c.join("n1", boot);
  }
  CHECK(says("n1", "n1 was lost three times within an hour, so resources avoid it until "));
  CHECK(explain(c.s, c.history, "n3")->now == lines{"n3 is online"});
}

TEST_CASE("why a node is away that was called gone for good, until it is back") {
  told c;
  cluster::heir n1{node_name{"n1"}, journal_id{7}, c.node("n1").machine, c.s.config().value.nodes[0].key,
                   c.s.config().value.nodes[0].addresses};
  REQUIRE(cluster::begin_lineage(c.s, {}, n1, {{node_name{"n2"}, "burnt"}, {node_name{"n3"}, "sold"}}, "root", {}) == "");
  c.history.push_back({.index = c.s.index(), .data = {.kind = event_kind::cluster_recovered}});
  auto why = explain(c.s, c.history, "n2").value();
  CHECK(why.now == lines{"n2 was declared permanently lost by `troupe recover`"});
  REQUIRE(why.chain.size() == 1);
  CHECK(why.chain[0].data.kind == event_kind::cluster_recovered);
  CHECK(explain(c.s, c.history, "n1")->now == lines{"n1 is online"});
  REQUIRE(c.join("n2", 2) == refusal::none);
  c.lose("n2");
  CHECK(explain(c.s, c.history, "n2")->now.at(0).starts_with("n2 is unclean (lost, not yet fenced) since "));
}

TEST_CASE("and if no device could prove it dead") {
  told c;
  c.started("db", "n1", reason::placement, {c.assigned("db", "n1", {})});
  auto zero = c.s.index();
  auto boot = c.node("n1").boot;
  auto lost = c.with(command::node_lost{node_name{"n1"}, c.session("n1"), "silent"}, reason::node_silent, {});
  auto attempt = c.with(command::fence_attempt{node_name{"n1"}, boot, node_name{"n2"}, c.session("n2"), 1},
                        reason::fence_unclean, {lost});
  c.with(command::fence_failed{node_name{"n1"}, attempt, "no power strip"}, reason::result, {});
  c.join("n1", 2);
  auto why = explain(c.s, c.history, "n1");
  REQUIRE(why);
  REQUIRE(why->now.size() >= 2);
  CHECK(why->now[1] == fmt::format("its earlier boot {} could not be fenced: fencing of n1 by n2 (attempt {})", boot.value,
                                   attempt.value));
  CHECK(c.chain(*why, zero).back() == "+1 n1 is lost: silent");
}

TEST_CASE("what has failed is tried again, after a pause that nobody else waits for") {
  told c;
  auto first = c.assigned("db", "n1", {});
  c.with(command::act{c.cell("db", "n1"), config::action::start, c.session("n1"), {}}, reason::placement, {first});
  c.done("db", "n1", command::act_end::failed, 1);
  auto why = explain(c.s, c.history, "db");
  REQUIRE(why);
  CHECK(why->others == lines{"db will be retried after a delay that grows with its fail count. Fix the cause, then run `troupe cleanup db` to retry now."});
}

TEST_CASE("why nobody is promoted yet: a start is under way") {
  told c; // redis is promotable
  c.assigned("redis", "n1", {});
  auto act =
      c.with(command::act{c.cell("redis", "n1"), config::action::start, c.session("n1"), {}}, reason::placement, {});
  const std::string waits = "redis: promotion waits for the starts in progress";
  CHECK(explain(c.s, c.history, "redis")->others == lines{waits});
  c.with(command::report{node_name{"n1"},
                         c.session("n1"),
                         c.node("n1").reports + 1,
                         {command::act_done{resource_name{"redis"}, 0, act, command::act_end::ok, 0, ""}}},
         reason::result, {act}, "n1");
  CHECK(explain(c.s, c.history, "redis")->others.empty());
}

TEST_CASE("why a group is as it is: its members, one after the other") {
  told c({{config::group_name{"front"}, {resource_name{"db"}, resource_name{"redis"}}, {}}});
  auto zero = c.s.index();
  auto both = c.with(command::assigned{{{resource_name{"db"}, {{node_name{"n2"}}}},
                                        {resource_name{"redis"}, {{node_name{"n2"}}}}}},
                     reason::placement, {});
  c.started("db", "n2", reason::placement, {both});
  auto why = explain(c.s, c.history, "front");
  REQUIRE(why);
  CHECK(why->subject == "front");
  CHECK(why->now == lines{"db runs on n2", "db is assigned to n2", "redis is assigned to n2"});
  CHECK(c.chain(*why, zero).back() == "+1 db assigned to n2; redis assigned to n2");
  CHECK(why->placement.at(0).starts_with("db: on n2: "));
  CHECK(std::any_of(why->placement.begin(), why->placement.end(), [](auto& l) { return l.starts_with("redis: on n2: "); }));
}

TEST_CASE("what no node may run belongs nowhere, also if it never had a place") {
  told c;
  CHECK(explain(c.s, c.history, "db")->now == lines{"db is not placed yet"});
  for (auto n : {"n1", "n2", "n3"})
    c.operator_says(command::directive{.kind = command::directive_kind::standby, .subject = n});
  CHECK(explain(c.s, c.history, "db")->now == lines{"db is not assigned to any node"});
}

TEST_CASE("what is no longer configured: what has failed and what was said of it, with what forgets it") {
  told c({{config::group_name{"front"}, {resource_name{"db"}}, {}}});
  auto first = c.assigned("db", "n1", {});
  c.with(command::act{c.cell("db", "n1"), config::action::start, c.session("n1"), {}}, reason::placement, {first});
  c.done("db", "n1", command::act_end::failed, 1);
  for (auto subject : {"db", "front"})
    c.with(command::directive{.kind = command::directive_kind::move, .subject = subject, .to = node_name{"n3"}},
           reason::operator_request, {}, "n2", "alice (1000)");
  // The kernel removes these records with their resource, but imported data can still have them.
  const auto restore_records = [&c, before = c.s] {
    cluster::transaction t(c.s, c.s.index().next(), c.clock, {});
    for (const auto& [key, found] : before.all<cluster::failure_key>()) t.put(key, found.value);
    for (const auto& [key, found] : before.all<cluster::directive_key>()) t.put(key, found.value);
    t.commit();
  };
  auto next = c.s.config().value;
  next.groups.clear();
  std::erase_if(next.resources, [](auto& r) { return r.name.text == "db"; });
  c.with(command::config_set{c.s.version_of(cluster::configuration_key{}), next}, reason::operator_request, {});
  restore_records();

  auto check = [](const explanation& why) {
    CHECK(std::find(why.now.begin(), why.now.end(), "db is no longer configured") != why.now.end());
    REQUIRE(why.now.size() >= 3);
    auto& failed = why.now[why.now.size() - 2];
    CHECK(failed.starts_with("db failed once on n1, last "));
    CHECK(failed.ends_with(" (no longer configured; run `troupe cleanup db` to clear it)"));
    CHECK(why.now.back() == "db is requested to run on n3, by alice (no longer configured; run `troupe unmove db` to clear it)");
  };
  auto held = explain(c.s, c.history, "db"); // what has failed has to be stopped there
  REQUIRE(held);
  CHECK(held->now[0] == "db failed on n1 (exit code 1)");
  check(*held);

  auto stop =
      c.with(command::act{c.cell("db", "n1"), config::action::stop, c.session("n1"), {}}, reason::placement, {});
  REQUIRE(stop.value > 0);
  c.done("db", "n1", command::act_end::ok, 0);
  restore_records();
  auto gone = explain(c.s, c.history, "db");
  REQUIRE(gone);
  CHECK(gone->now.size() == 3);
  check(*gone);
  auto group = explain(c.s, c.history, "front");
  REQUIRE(group);
  CHECK(group->now == lines{"front is no longer configured", "front is requested to run on n3, by alice (no longer "
                                                             "configured; run `troupe unmove front` to clear it)"});
}

TEST_CASE("what the history has lost is named; what is nowhere is nothing") {
  told c;
  auto first = c.assigned("db", "n1", {});
  c.history.clear();
  auto why = explain(c.s, c.history, "db");
  REQUIRE(why);
  CHECK(why->chain.empty());
  CHECK(why->forgotten == std::vector{first});
  CHECK_FALSE(explain(c.s, c.history, "nothing"));
}

TEST_CASE("why names the failed monitor that later failures have replaced in the record") {
  told c;
  const resource_name db{"db"};
  const auto report = [&](command::report_item item) {
    return c.with(command::report{node_name{"n1"}, c.session("n1"), c.node("n1").reports + 1, {std::move(item)}},
                  reason::result, {}, "n1");
  };
  const auto perform = [&](config::action action, command::act_end end) {
    const auto act = c.with(command::act{c.cell("db", "n1"), action, c.session("n1"), {}}, reason::recovery, {});
    report(command::act_done{db, 0, act, end, end == command::act_end::ok ? 0 : 1, ""});
  };
  perform(config::action::start, command::act_end::ok);
  const auto monitor = report(command::monitored{db, 0, false, 7, "killed"});
  const auto names_monitor = [&] {
    return std::ranges::count(explain(c.s, c.history, "db").value().chain, monitor, &event::index) == 1;
  };
  perform(config::action::stop, command::act_end::ok);
  perform(config::action::start, command::act_end::failed);
  CHECK(names_monitor());
  perform(config::action::stop, command::act_end::ok);
  perform(config::action::start, command::act_end::ok);
  CHECK_FALSE(names_monitor());
}

} // namespace troupe::why_test

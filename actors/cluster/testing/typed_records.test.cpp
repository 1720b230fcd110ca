// Typed commands and records, in the encoding of level 8 and in that of level 9.
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/storage_script.hpp"
#include "messages/command/command_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::typed_records_test {

using namespace test;
using command::ticket_state;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"};

command::body set(const node_name& node, std::string name, std::optional<std::string> value) {
  return command::attributes{{{node, command::lifetime::forever, std::move(name), std::move(value)}}};
}

byte_buffer bytes_at(std::uint32_t level, const command::body& what) {
  return command::encode({{.level = level}, what});
}

command::body round_trip(std::uint32_t level, const command::body& what) {
  return command::decode(bytes_at(level, what)).value().what;
}

digest digest_at_level_9(state s) {
  transaction t(s, s.index().next(), s.now(), {});
  t.update(charter_key{}, [](charter& c) { c.level = 9; });
  t.commit();
  return s.content();
}

// A replica that starts from a snapshot must hold the same values, or its digest would differ after raise-level.
void check_snapshot(const state& s) {
  auto restored = decode_snapshot(encode_snapshot(s)).value();
  CHECK(digest_at_level_9(restored) == digest_at_level_9(s));
  CHECK(restored.size() == s.size());
  s.for_each([&](const auto& key, const auto& found) {
    const auto* copy = restored.find(key);
    CHECK((copy != nullptr && copy->value == found.value));
  });
}

TEST_CASE("a typed command has the bytes of its released form at level 8") {
  const command::relies_on vacant{command::relies_on::what::cell, db, 0, n2, {}};
  const command::directive frozen{
      .kind = command::directive_kind::maintenance, .subject = "db", .note = "ticket a was taken back"};
  auto by_ticket = frozen;
  by_ticket.ticket = "a";
  const std::vector<std::pair<command::body, command::body>> forms{
      {command::late_power_off{n2}, command::fence_failed{n2, {}, {}}},
      {command::act{{db, 0, n1}, config::action::stop, {}, {vacant}, n2},
       command::act{{db, 0, n1}, config::action::stop, {}, {vacant}}},
      {command::storage_report{n1, session_id{7}, command::storage_step::request, "ab"},
       set(n1, "fencing/storage", "ask 7 ab")},
      {command::storage_report{n1, session_id{7}, command::storage_step::failed, "ab", "no disk"},
       set(n1, "fencing/storage", "failed 7 ab no disk")},
      {command::ticket_set{"a", ticket_state::standby}, set({}, "ticket:a", "standby")},
      {command::alert_progress{"mail", command::alert_position{log_index{12}, true, {{"0a", log_index{40}}}}},
       set({}, "alerts/mail", "12 waits 0a:40")},
      {command::alert_progress{"mail"}, set({}, "alerts/mail", {})},
      {command::fork_report{n1}, set(n1, "trouble/fork", {})},
      {by_ticket, frozen},
  };
  for (const auto& form : forms) {
    CAPTURE(form.first.index());
    CHECK(bytes_at(8, form.first) == bytes_at(8, form.second));
    CHECK(round_trip(8, form.second) == form.first);
    CHECK(round_trip(9, form.first) == form.first);
    CHECK(round_trip(9, form.second) == form.second);
  }
}

TEST_CASE("commands that only resemble a released form keep their meaning") {
  auto stop_if = [](const node_name& node, std::uint64_t version) {
    return command::act{
        {db, 0, n1}, config::action::stop, {}, {{command::relies_on::what::cell, db, 0, node, log_index{version}}}};
  };
  std::vector<command::body> all{stop_if(n2, 4), stop_if(n1, 0), set(n1, "ticket:a", "granted"),
                                 set({}, "ticket:a", "yes")};
  for (const char* text : {"", "x", "12x", "-1", "12 boss", "12 boss:", "12 boss:x", "99999999999999999999"})
    all.push_back(set({}, "alerts/mail", text));
  for (const auto& what : all) CHECK(round_trip(8, what) == what);
}

TEST_CASE("a fence request keeps its boot, which is its first cause at level 8") {
  command::directive request{.kind = command::directive_kind::fence, .subject = "n1"};
  auto released = command::encode({{.level = 8, .causes = {log_index{5}}}, request});
  request.boot = log_index{5};
  CHECK(bytes_at(8, request) == released);
  for (auto level : {8U, 9U}) CHECK(round_trip(level, request) == command::body{request});
}

TEST_CASE("call details are dropped at level 8, and do not hold a report back") {
  command::probed probe{db, 0, command::finding::failed, 1};
  const command::body plain = command::report{n1, {}, 1, {probe}};
  probe.call = {command::call_end::timed_out, 20s, 10s, 7, "no device"};
  const command::body detailed = command::report{n1, {}, 1, {probe}};
  CHECK(command::can_encode(detailed, 8));
  CHECK(round_trip(8, detailed) == plain);
  CHECK(round_trip(9, detailed) == detailed);
}

TEST_CASE("every typed record survives a snapshot") {
  for (auto level : {8U, 9U}) {
    CAPTURE(level);
    script c(on_storage(), level);
    c.assemble();
    auto accepted = [&](refusal answer) {
      REQUIRE(answer == refusal::none);
      check_snapshot(c.s);
    };
    auto next = c.s.config().value; // with an alert, the commands below are also kept as news
    next.alerts.resize(1);
    next.alerts[0].name.text = "mail";
    next.alerts[0].program = "/bin/true";
    next.alerts[0].events = {config::alert_event::fencing, config::alert_event::attribute};
    next.alerts[0].timeout = 30s;
    for (const char* ticket : {"b", "a"}) {
      next.tickets.push_back({ticket, "db"});
      next.locations.push_back({"db", n1, score{5}});
      accepted(c.operator_says(round_trip(level, command::config_set{c.s.version_of(configuration_key{}), next})));
    }
    auto devices = config::storage_fingerprint(c.s.config().value, n1);
    accepted(c.say(command::storage_report{n1, c.session("n1"), command::storage_step::request, devices}));
    accepted(c.say(command::storage_report{n1, c.session("n1"), command::storage_step::failed, devices, "no disk"}));
    accepted(c.say(command::ticket_set{"a", ticket_state::granted}));
    accepted(c.say(round_trip(level, command::fork_report{n2, journal_id{77}})));
    accepted(
        c.say(command::alert_progress{"mail", command::alert_position{log_index{3}, true, {{"0a", log_index{4}}}}}));
    accepted(c.say(command::cleanup{db, {}}));
    accepted(c.say(round_trip(
        level, command::directive{.kind = command::directive_kind::maintenance, .subject = "db", .ticket = "a"})));
    accepted(c.say(command::calendars{1h, {}}));
    accepted(c.join("n3"));
    accepted(c.report("n3", {command::probed{db, 0, command::finding::failed, 1, {.output = "no device"}}}));

    auto open_attempt = [&] {
      accepted(c.operator_says(command::fence_attempt{n2, c.node("n2").boot, n3, c.session("n3")}));
    };
    command::directive request{.kind = command::directive_kind::fence, .subject = "n2", .boot = c.node("n2").boot};
    accepted(c.operator_says(request));
    open_attempt();
    accepted(c.say(command::fence_failed{n2, c.attempt_id("n2"), "no route"}));
    open_attempt();
    accepted(c.join("n3")); // ends the executor's session
    open_attempt();
    request.lifted = true;
    accepted(c.operator_says(request));
    CHECK(c.s.find(attempt_key{n2})->value.by_operator);
    open_attempt();
    REQUIRE(begin_lineage(c.s, lineage_id{mark(9)}, {n1, journal_id{9}, {}, {}, {}}, {{n2, "burnt"}}, "root", c.clock)
                .empty());
    CHECK(c.s.find(attempt_key{n2})->value.by_operator);
    check_snapshot(c.s);
    CHECK(c.s.all<attribute_key>().empty());
  }
}

TEST_CASE("a ticket and its attribute name are one entry") {
  script c(three_nodes(), 8);
  c.say(set({}, "ticket:a", "granted"));
  CHECK(is_granted(c.s, "a"));
  c.say(set({}, "ticket:a", "yes"));
  CHECK_FALSE(is_granted(c.s, "a"));
  check_snapshot(c.s);
  c.say(command::ticket_set{"a", ticket_state::granted});
  CHECK(attribute_count(c.s, {}) == 1);
  c.say(set({}, "ticket:a", {}));
  CHECK(attribute_count(c.s, {}) == 0);

  for (std::size_t i = 0; i < max_attributes; ++i) c.say(command::ticket_set{std::to_string(i)});
  CHECK(c.say(command::ticket_set{"a"}) == refusal::too_large);
  CHECK(c.say(set({}, "site", "x")) == refusal::too_large);
  CHECK(c.say(command::ticket_set{"0", ticket_state::granted}) == refusal::none);
}

TEST_CASE("only a stop can migrate, and only to another node") {
  script c;
  c.assemble();
  CHECK(c.say(command::act{{db, 0, n1}, config::action::start, c.session("n1"), {}, n2}) == refusal::wrong_phase);
  c.run("db", "n1");
  CHECK(c.migrate("db", "n1", "n1") == refusal::wrong_phase);
}

} // namespace troupe::cluster::typed_records_test

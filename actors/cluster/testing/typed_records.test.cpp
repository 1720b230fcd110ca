// Typed commands and records: their encoding, and their attribute names.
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

command::body round_trip(const command::body& what) {
  return command::decode(command::encode({{.level = oldest_level}, what})).value().what;
}

// A replica that starts from a snapshot must hold the same values.
void check_snapshot(const state& s) {
  auto restored = decode_snapshot(encode_snapshot(s)).value();
  CHECK(restored.content() == s.content());
  CHECK(restored.size() == s.size());
  s.for_each([&](const auto& key, const auto& found) {
    const auto* copy = restored.find(key);
    CHECK((copy != nullptr && copy->value == found.value));
  });
}

TEST_CASE("typed commands, and attributes with the names of records, keep their form when they are encoded") {
  const command::relies_on vacant{command::relies_on::what::cell, db, 0, n2, {}};
  command::probed probe{db, 0, command::finding::failed, 1};
  probe.call = {command::call_end::timed_out, 20s, 10s, 7, "no device"};
  const std::vector<command::body> all{
      command::late_power_off{n2},
      command::fence_failed{n2, {}, {}},
      command::act{{db, 0, n1}, config::action::stop, {}, {vacant}, n2},
      command::act{{db, 0, n1}, config::action::stop, {}, {vacant}},
      command::storage_report{n1, session_id{7}, command::storage_step::failed, "ab", "no disk"},
      set(n1, "fencing/storage", "failed 7 ab no disk"),
      command::ticket_set{"a", ticket_state::standby},
      set({}, "ticket:a", "standby"),
      command::alert_progress{"mail", command::alert_position{log_index{12}, true, {{"0a", log_index{40}}}}},
      set({}, "alerts/mail", "12 waits 0a:40"),
      command::alert_progress{"mail"},
      command::fork_report{n1},
      set(n1, "trouble/fork", {}),
      command::directive{.kind = command::directive_kind::maintenance, .subject = "db", .ticket = "a"},
      command::directive{.kind = command::directive_kind::fence, .subject = "n1", .boot = log_index{5}},
      command::report{n1, {}, 1, {probe}},
  };
  for (const auto& what : all) {
    CAPTURE(what.index());
    CHECK(round_trip(what) == what);
  }
}

TEST_CASE("every typed record survives a snapshot") {
  script c(on_storage());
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
    accepted(c.operator_says(round_trip(command::config_set{c.s.version_of(configuration_key{}), next})));
  }
  auto devices = config::storage_fingerprint(c.s.config().value, n1);
  accepted(c.say(command::storage_report{n1, c.session("n1"), command::storage_step::request, devices}));
  accepted(c.say(command::storage_report{n1, c.session("n1"), command::storage_step::failed, devices, "no disk"}));
  accepted(c.say(command::ticket_set{"a", ticket_state::granted}));
  accepted(c.say(round_trip(command::fork_report{n2, journal_id{77}})));
  accepted(c.say(command::alert_progress{"mail", command::alert_position{log_index{3}, true, {{"0a", log_index{4}}}}}));
  accepted(c.say(command::cleanup{db, {}}));
  accepted(c.say(
      round_trip(command::directive{.kind = command::directive_kind::maintenance, .subject = "db", .ticket = "a"})));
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

TEST_CASE("a ticket and its attribute name are one entry") {
  script c;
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

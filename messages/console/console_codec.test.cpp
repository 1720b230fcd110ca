#include "messages/console/console_codec.hpp"

#include "messages/findings/kinds.hpp"
#include "messages/types/digest.hpp"
#include "messages/types/random.hpp"

#include <doctest/doctest.h>

namespace troupe::console_codec_test {

using namespace troupe::console;
using namespace std::chrono_literals;

config::cluster small() {
  config::cluster c;
  c.name = "shop";
  config::node n;
  n.name = node_name{"n1"};
  n.addresses = {{"10.0.0.1", 5410}};
  c.nodes = {n};
  return c;
}

lineage_id some_lineage() {
  lineage_id id;
  id.bytes[15] = std::byte{7};
  return id;
}

// Every field differs from its default.
node_status full_status() {
  cluster_status c;
  c.name = "shop";
  c.lineage = some_lineage();
  c.level = 2;
  c.index = log_index{40};
  c.now = stamp{5s};
  c.configuration = log_index{12};
  c.fencing = config::fencing_policy::off;
  c.members = {{node_name{"n1"}, false, presence::lost, stamp{3s}, "silent", session_id{9}, log_index{8}, 4},
               {node_name{"n2"}, true, presence::joined, {}, {}, session_id{10}, log_index{10}, 0}};
  c.voters = {{node_name{"n1"}, standing::learner}};
  c.holders = {
      {resource_name{"vip"}, 3, node_name{"n2"}, phase::stop_failed, config::role::promoted, 7, config::action::stop}};
  c.failures = {{resource_name{"vip"}, node_name{"n2"}, 2, stamp{4s}, -1, "no route"}};
  c.attempts = {{node_name{"n1"}, node_name{"n2"}, stamp{2s}, "ipmi"},
                {node_name{"n3"}, node_name{"n2"}, stamp{3s}, "no route", true, 7s}};
  c.directives = {
      {command::directive_kind::move, "vip", config::role::started, node_name{"n2"}, "root (0)", "disk", stamp{9s}, 4s}};
  c.services = {{resource_name{"vip"},
                 "front",
                 true,
                 config::role::promoted,
                 false,
                 log_index{33},
                 {{node_name{"n2"}, 3, config::role::promoted}},
                 service_state::removed,
                 true,
                 stamp{9s}}};
  c.waits = {{resource_name{"vip"}, 3, node_name{"n2"}, console::wait_reason::unclean, "vip on n2 waits"}};
  c.overdue = {
      {resource_name{"vip"}, 3, node_name{"n2"}, config::action::demote, log_index{38}, stamp{1s}, 20s, false, 25s}};
  c.proofs = {{node_name{"n1"},
               log_index{8},
               true,
               true,
               true,
               {device_name{"ipmi"}},
               "no route",
               {resource_name{"vip"}},
               2,
               "vip is broken"}};
  c.left_out = 6;
  c.limits = {2s, 5s, 120s, 10s};
  c.halted = "why";
  add(c.findings, {.kind = finding_kind::stop_failed, .node = node_name{"n1"}, .resource = resource_name{"db"},
                   .device = device_name{"pdu"}, .name = "x", .nodes = {node_name{"n2"}},
                   .resources = {resource_name{"web"}}, .more_resources = 1, .action = config::action::stop, .count = 2,
                   .votes_needed = 3, .votes_total = 4, .exit_code = 5, .result = "y", .time = 6s, .cause = "z"});
  c.no_quorum = config::no_quorum_policy::freeze;
  c.calendars = {{node_name{"n1"}, -2h}};
  return {node_name{"n2"},
          session_id{10},
          "its boot is dead",
          c,
          {part::leader, node_name{"n2"}, slot_number{30}, slot_number{31}, slot_number{20}},
          {{node_name{"n1"}, true, true}},
          {{"wrong key", 5, "10.0.0.9:1", "n4", stamp{77ms}, 3s}},
          {"fence device rack cannot be used from n2: no route"},
          "no space",
          {{"/ocf", "/mine"}, {"/fence"}, "they are missing"},
          {describe({.kind = finding_kind::clock_skew}), {.what = "no commands", .way_out = "install them"}},
          12s};
}

explanation full_explanation() {
  event e{log_index{3}, stamp{8s}, "n1", "", reason::recovery, "start db", refusal::none, {log_index{2}}, {}};
  return {"db",
          {"db runs on n2"},
          {e},
          {log_index{1}},
          true,
          {"db: on n2"},
          {{node_name{"n2"}, "joined", true, -5, 2, true, {{"location", -5}}}},
          {{resource_name{"db"}, 0, node_name{"n2"}, console::wait_reason::gated, "db waits"}},
          {"n1: no device"},
          stamp{9s}};
}

plan_answer full_plan() {
  plan_answer plan;
  plan.version = log_index{12};
  plan.refused = "no";
  plan.fencing = config::fencing_policy::off;
  plan.changes = {{change_kind::changed, "resource db", {"params.port: 1 -> 2"}, true}};
  plan.steps = {{2, console::step_kind::act, resource_name{"db"}, node_name{"n2"}, "start db on n2", "recovery", console::step_action::start}};
  plan.waits = {{resource_name{"db"}, 0, node_name{"n2"}, console::wait_reason::gated, "db waits"}};
  plan.others = {"n1: no device"};
  plan.left_out = 7;
  plan.cut = true;
  plan.unled = stamp{9s};
  plan.after = {{resource_name{"db"}, node_name{"n2"}, config::role::promoted}};
  plan.leaderless = true;
  plan.conflicts = {{resource_name{"db"}, config::role::promoted, {"n1 is in standby"}}};
  return plan;
}

// Every field differs from its default.
node_facts full_facts() {
  node_name n1{"n1"}, n2{"n2"};
  return {{node_name{"n3"}},
          {{"node/links", "links", 3, 4, 5ns}},
          {{8, "node", "troupe::cluster::ask_state", 3ms}},
          {{n1, n2, true, true, 2ms, 20, 1}, {n2, n1, false, true, {}, 0, 0}},
          {{n1, resource_name{"db"}, 1, "start (act 4)", 3s, 7, "no\nroom"}},
          {{n1, device_name{"ipmi"}, {n2}, false, "no route", 8min, "off n2"}, {n2, device_name{"ipmi"}, {}, true, "", {}, ""}},
          6};
}

config_answer full_config() {
  event e{log_index{4}, stamp{8s}, "n1", "root (0)", reason::operator_request, "configuration", refusal::none, {}, {}};
  return {log_index{4}, small(), e};
}

TEST_CASE("requests come back as they were") {
  std::vector<request> all{ask_status{},
                           ask_actors{},
                           ask_history{77},
                           ask_history{.only_fencing = true},
                           ask_status{.scope = status_scope::nodes},
                           ask_status{.scope = status_scope::records, .resource = "db-clone"},
                           ask_config{.resource = "db-clone"},
                           watch{.without_survival = true},
                           init{small()},
                           fence{node_name{"n1"}, {}, {}},
                           ask_why{"db"},
                           ask_plan{},
                           ask_plan{small(), {node_name{"n1"}}, {node_name{"n2"}, node_name{"n3"}}},
                           fence{node_name{"n1"}, log_index{0}, "unplugged"},
                           order{command::config_set{log_index{4}, small()}},
                           order{command::directive{.subject = "n1", .lifted = true, .note = "done"}},
                           order{command::cleanup{resource_name{"vip"}, node_name{"n1"}}},
                           ask_attribute{{}, command::lifetime::forever, "primary"},
                           note_attribute{{node_name{"n1"}, command::lifetime::reboot, "master-db", "-INFINITY"}},
                           note_attribute{{node_name{"n1"}, command::lifetime::reboot, "pingd", "0"}, std::chrono::seconds{5}},
                           note_attribute{{node_name{"n1"}, command::lifetime::forever, "site", {}}},
                           ask_attributes{},
                           ask_attributes{.complete = true},
                           ask_config{},
                           ask_config{log_index{0}},
                           ask_versions{},
                           ask_node{node_name{"n2"}, about::decisions, "db", 7},
                           watch{},
                           watch{ask_node{{}, about::links, "", 0}},
                           order{command::config_set{log_index{4}, small(), "a new port"}},
                           leave{}};
  byte_buffer bytes;
  for (auto& r : all) std::ranges::copy(encode(r, 30s), std::back_inserter(bytes));
  CHECK(to_hex(digest_of({bytes})) == "2eb9985db1546d874272d8751e665bde39c638acd74dfbce85995a0bb7d3758b"); // programs of other versions read them
  all.emplace_back(override_stand_in{resource_name{"vip"}, true, true});
  all.emplace_back(leave{true});
  const order typed{.what = command::directive{.subject = "db"}, .review = {{.is_incomplete = true}}};
  all.emplace_back(typed);
  all.emplace_back(ask_plan{.tried = {typed}});
  all.emplace_back(
      ask_plan{.tried = {order{command::directive{.subject = "n1"}}, fence{node_name{"n2"}}}, .only_outcomes = true});
  all.emplace_back(ask_plan{small(), {node_name{"n1"}}, {}, true});
  for (auto& r : all) {
    auto read = decode_request(encode(r, 30s));
    REQUIRE(read);
    CHECK(*read == call{r, 30s});
  }
}

TEST_CASE("a single attribute that stands for a record arrives as the command of that record") {
  auto arrives_as = [](const char* node, const char* name, const std::optional<std::string>& value) {
    const command::attributes set{{{node_name{node}, command::lifetime::forever, name, value}}};
    return std::get<order>(decode_request(encode(order{set})).value().what).what;
  };
  CHECK(arrives_as("", "ticket:a", "granted") == command::body{command::ticket_set{"a", command::ticket_state::granted}});
  CHECK(arrives_as("n1", "trouble/fork", {}) == command::body{command::fork_report{node_name{"n1"}, {}}});
  CHECK(std::holds_alternative<command::attributes>(arrives_as("", "ticket:a", "other")));
}

TEST_CASE("a request with an API token has the token, even an empty one") {
  CHECK(decode_request(encode(ask_status{}, 30s, false, "word")).value().api_token == "word");
  CHECK(decode_request(encode(ask_status{}, 30s, false, "")).value().api_token == "");
  CHECK(decode_request(encode(ask_status{}, 30s)).value().api_token == std::nullopt);
}

TEST_CASE("answers come back as they were") {
  std::vector<answer> all{failed{"no leader"},
                          formed{some_lineage()},
                          ordered{{log_index{8}, refusal::stale_config}},
                          actor_list{{{"node/links", "links", 3, 4, 5ns}, {"node", "root", 0, 1, {}}}, 2},
                          event_list{{{log_index{3},
                                       stamp{8s},
                                       "n1",
                                       "root (0)",
                                       reason::operator_request,
                                       "standby n2",
                                       refusal::none,
                                       {log_index{1}, log_index{2}},
                                       {}}}},
                          node_status{node_name{"n1"}, {}, {}, {}, {}, {}, {}},
                          attribute_value{},
                          attribute_value{"5"},
                          noted{},
                          attribute_list{{{{}, command::lifetime::forever, "primary", "n2"},
                                          {node_name{"n1"}, command::lifetime::reboot, "master-db", ""}},
                                         7},
                          config_answer{log_index{4}, small(), {}},
                          full_config(),
                          waiting{12s, 2s},
                          full_facts(),
                          version_list{{{log_index{9}, stamp{8s}, "n1", "root (0)", "why", true, full_plan().changes},
                                        {log_index{4}, {}, "", "", "", false, {}}},
                                       3},
                          full_explanation(),
                          full_plan(),
                          full_status()};
  byte_buffer bytes;
  for (auto& a : all) std::ranges::copy(encode(a), std::back_inserter(bytes));
  CHECK(to_hex(digest_of({bytes})) == "269da9f0c27874aeb46e545b263287a1afeb886035ade71a49e86bf3d820fa76"); // programs of other versions read them
  for (auto& a : all) {
    auto read = decode_answer(encode(a));
    REQUIRE(read);
    CHECK(*read == a);
  }
}

TEST_CASE("a status carries the health and the last failover") {
  auto status = full_status();
  const auto& f = status.cluster->findings.front();
  status.health = {{{f, {f}, urgency::warning}}, fencing_state::needs_quorum};
  status.last_failover = {node_name{"n3"}, stamp{1s}, stamp{4s}, true, 2, 1};
  auto read = decode_answer(encode(status));
  REQUIRE(read);
  CHECK(*read == answer{status});
}

TEST_CASE("a status carries what is known of a pair") {
  auto status = full_status();
  auto& holder = status.cluster->holders.at(0);
  auto& service = status.cluster->services.at(0);
  holder.pair_failover = holder.observed = holder.stands_in = service.pair_failover = service.unserved = true;
  service.stand_in_override = false;
  status.cluster->survives.emplace().pair_addresses = {service.resource};
  CHECK(decode_answer(encode(status)).value() == answer{status});
}

TEST_CASE("a clone on as many nodes as there may be is in the status") {
  auto status = full_status();
  auto& places = status.cluster->services.front().places;
  places.resize(config::max_nodes, places.at(0));
  auto read = decode_answer(encode(status));
  REQUIRE(read);
  CHECK(*read == answer{status});
}

TEST_CASE("a configuration of as many resources as there may be is an answer") {
  auto whole = full_config();
  for (std::size_t i = 0; i < config::max_resources; ++i) {
    config::resource r;
    r.name = resource_name{"r" + std::to_string(100'000 + i)};
    r.agent = {"ocf", "heartbeat", "IPaddr2"};
    r.params = {{"ip", "10.0." + std::to_string(i / 256) + "." + std::to_string(i % 256)}, {"cidr_netmask", "16"}};
    r.start_timeout = r.stop_timeout = r.promote_timeout = r.demote_timeout = 60s;
    r.monitors = {{10s, 20s, {}, 0}};
    r.accepts = {config::proof_kind::power, config::proof_kind::reboot, config::proof_kind::operator_word};
    whole.configuration.resources.push_back(r);
  }
  auto bytes = encode(whole);
  CHECK(bytes.size() < max_answer);
  CHECK(decode_answer(bytes).value() == answer{whole});
}

TEST_CASE("what only a node may say is refused, and another protocol as well") {
  auto read = decode_request(encode(order{command::node_lost{node_name{"n1"}, {}, "I say so"}}));
  REQUIRE_FALSE(read);
  CHECK(read.error().text.find("a command that only a node may give") != std::string::npos);

  auto bytes = encode(ask_status{});
  auto other = bytes;
  bool refused = false;
  for (auto& b : other) {
    if (b != std::byte{protocol}) continue;
    auto kept = std::exchange(b, std::byte{9});
    auto answer = decode_request(other);
    refused |= !answer && answer.error().text.find("the command 9; use the same version for both") != std::string::npos;
    b = kept;
  }
  CHECK(refused);
}

TEST_CASE("the options of an alert reach the daemon and come back") {
  auto shown = full_config();
  auto& c = shown.configuration;
  c.alerts = {{config::alert_name{"chat"}, "", "https://chat", {}, {}, {}, "", duration{1}}};
  c.alerts[0].format = config::alert_format::slack;
  ask_plan plan;
  plan.configuration = c;
  for (const auto& asked : std::vector<request>{init{c}, plan, order{command::config_set{log_index{4}, c}}})
    CHECK(decode_request(encode(asked)).value().what == asked);
  CHECK(decode_answer(encode(shown)).value() == answer{shown});
}

TEST_CASE("damage ends in an error or in a value, never in a crash") {
  random_source random(5);
  for (auto& good : {encode(full_status()), encode(full_explanation()), encode(full_plan()), encode(full_config()),
                     encode(order{command::config_set{log_index{4}, small()}})}) {
    for (int i = 0; i < 3000; ++i) {
      auto bad = good;
      for (std::uint64_t n = 1 + random.below(3); n > 0; --n)
        bad[random.below(bad.size())] = static_cast<std::byte>(random.below(256));
      (void)decode_request(bad);
      (void)decode_answer(bad);
    }
    for (std::size_t size = 0; size < good.size(); ++size) {
      CHECK_FALSE(decode_answer(byte_view(good).first(size)));
      CHECK_FALSE(decode_request(byte_view(good).first(size)));
    }
  }
}

TEST_CASE("a text is cut between characters") {
  CHECK(cut("abcdef", 6) == "abcdef");
  CHECK(cut("abcdefg", 6) == "abc...");
  CHECK(cut("ab\u00e4defg", 6) == "ab..."); // its two bytes lie at 2 and 3: the end
  CHECK(cut("a\u00e4xdefg", 6) == "a\u00e4...");
  CHECK(shortened("abcdefghijkl", 12) == "abcdefghijkl");
  CHECK(shortened("abcdefghijklm", 12) == "abc...hijklm");
  CHECK(shortened("ab\u00e4defghijklm", 12) == "ab...ghijklm"); // nothing is left of what is cut through
  CHECK(shortened("abcdefgh\u00e4klmno", 12) == "abc...klmno");
}

TEST_CASE("a list of findings is bounded, and keeps the worst severity of what it left out") {
  std::vector<finding> all;
  for (std::size_t i = 0; i < max_findings; ++i)
    add(all, {.how = severity::remark, .what = std::string(2 * max_shown, 'x')});
  CHECK(all.back() == finding{.how = severity::remark, .what = std::string(max_shown - 3, 'x') + "..."});
  CHECK(limited(all) == all);
  add(all, {.kind = finding_kind::clock_skew});
  add(all, {.how = severity::danger, .what = "one of many"});
  all = limited(all);
  REQUIRE(all.size() == max_findings);
  CHECK(all[max_findings - 2].kind == finding_kind::clock_skew);
  CHECK(all.back().kind == finding_kind::truncated);
  CHECK(all.back().count == 3);
  CHECK(all.back().how == severity::danger);
}

TEST_CASE("frames: cut anywhere, joined, too large") {
  auto one = encode(ask_status{}), two = encode(ask_history{3});
  auto stream = frame(one);
  auto second = frame(two);
  stream.insert(stream.end(), second.begin(), second.end());
  for (std::size_t cut = 0; cut <= stream.size(); ++cut) {
    frame_reader reader(max_request);
    std::vector<byte_buffer> got;
    for (auto piece : {byte_view(stream).first(cut), byte_view(stream).subspan(cut)}) {
      reader.feed(piece);
      for (auto next = reader.next(); next && *next; next = reader.next()) got.push_back(**next);
    }
    CHECK(got == std::vector{one, two});
    CHECK(reader.held() == 0);
  }
  for (std::uint32_t size : {0u, 101u, UINT32_MAX}) {
    frame_reader reader(100);
    byte_buffer head;
    put_le(head, size);
    reader.feed(head);
    CHECK_FALSE(reader.next());
  }
}

TEST_CASE("forecasts survive the wire") {
  plan_answer p;
  p.obstacle = {obstacle_kind::fence_device_failing, node_name{"n1"}, device_name{"kvm"}, "db", {node_name{"n2"}},
                {resource_name{"db"}}, 3};
  p.watchdog_wait = 22s;
  p.dead_addresses = {{node_name{"n2"}, 1}};
  p.waits = {{resource_name{"web"}, 0, node_name{"n1"}, wait_reason::replaces, "", node_name{"n2"}, resource_name{"db"}}};
  p.steps = {{.kind = step_kind::act, .what = "stop db on n1", .action = step_action::stop}};
  CHECK(decode_answer(encode(p)).value() == answer{p});
}

} // namespace troupe::console_codec_test

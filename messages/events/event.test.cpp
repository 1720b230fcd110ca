#include "messages/capnp_guard.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/events/released.hpp"

#include <doctest/doctest.h>

#include <console.capnp.h>
#include <fstream>
#include <set>

namespace troupe::event_test {

using namespace troupe::console;
using words = std::set<std::string>;

// The names in the first column of the table under this heading.
words documented(const std::string& heading) {
  std::ifstream page("docs/reference/events.md");
  words out;
  bool within = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("## ")) within = line == "## " + heading;
    if (!within || !line.starts_with("| `")) continue;
    line.resize(line.find('|', 1));
    for (auto from = line.find('`'); from != std::string::npos;) {
      auto to = line.find('`', from + 1);
      REQUIRE(to != std::string::npos);
      out.insert(line.substr(from + 1, to - from - 1));
      from = line.find('`', to + 1);
    }
  }
  return out;
}

TEST_CASE("events.md lists exactly the kinds, results and subjects") {
  auto kinds = value_names(event_kind{}), results = value_names(event_result{}).subspan(1);
  CHECK(documented("Kinds") == words(kinds.begin(), kinds.end()));
  CHECK(documented("Results") == words(results.begin(), results.end()));
  words subjects;
  const event_data any;
  for_each_event_field(any, [&](const char* name, const char*, const auto&) { subjects.insert(name); });
  subjects.erase("kind");
  CHECK(documented("Subjects") == subjects);
}

TEST_CASE("sentences of released versions become kinds") {
  struct row {
    std::string sentence, kind, text;
  };
  const row rows[] = {
      {"n1 joins", "node_joined", "n1 joined the cluster"},
      {"n1 leaves", "node_left", "n1 left the cluster"},
      {"n1 is no longer suspected: it leads", "node_responding", "n1 is no longer suspected: it leads"},
      {"n1 is lost: n2 joins", "node_lost", "n1 is lost: n2 joins"},
      {"standby n2: n3 is lost", "standby_on", "standby requested for n2: n3 is lost"},
      {"configuration: 3 nodes, 2 resources, in the place of version 0: a: b", "config_changed",
       "configuration changed: a: b"},
      {"maintenance on for the whole cluster", "maintenance_on", "maintenance on for the whole cluster"},
      {"db is to be stopped: disk", "target_role_set", "target role of db set to stopped: disk"},
      {"n1 is to be fenced", "fence_requested", "fencing of n1 requested"},
      {"move db to n2: from n1", "move_requested", "move of db to n2 requested: from n1"},
      {"move vm from n1 to n2 while it runs", "action_requested", "beginning live migration of vm from n1 to n2"},
      {"cleanup of all resources on n1", "cleanup", "cleanup of all resources on n1"},
      {"promote db:2 on n1", "action_requested", "promoting db:2 on n1"},
      {"withdraws act 7 of db on n1", "action_cancel_requested", "cancelling action 7 of db on n1"},
      {"assigned: db -> n1 (promoted) n2; ip -> nowhere", "placement",
       "db assigned to n1, n2 (to be promoted on n1); ip not assigned to any node"},
      {"n2 reports: db act 7 failed: a; b; ip not there and 4 more", "report",
       "action 7 of db on n2 failed: a; b; probe: ip is stopped on n2; and 4 more"},
      {"n2 reports: db not healthy: gone; ip told", "report", "monitor: db failed on n2: gone; ip notified on n2"},
      {"fencing of n3 by n1, level 2", "fence_started", "fencing of n3 started by n1 (fencing level 2)"},
      {"fencing of n3 failed: boot 3 of n3 is dead (power)", "fence_failed",
       "fencing of n3 failed: boot 3 of n3 is dead (power)"},
      {"boot 710 of n2 is dead (power): off, read back as off by kvm", "fenced", "n2 fenced: kvm confirmed power off"},
      {"boot 7 of n2 is dead (an operator's word): seen", "fenced", "n2 confirmed off by an operator: seen"},
      {"boot 7 of n2 is shut out of the storage", "fenced", "n2 fenced from shared storage"},
      {"n1 could not be let in to the storage: no disk", "storage_access_failed", "unfencing of n1 failed: no disk"},
      {"voters: n1 n2", "voters_changed", "voters are now n1, n2"},
      {"calendars are 5s ahead of cluster time, that of n1 by -9s more", "clocks_measured",
       "system clocks are 5 s ahead of cluster time; clock of n1 is 9 s behind the other nodes"},
      {"level 8", "level_raised", "cluster level raised to 8"},
      {"attributes: a of n1 = b: c; d of the cluster is gone; secret/e of the cluster = (sealed)", "attributes",
       "attribute a of n1 set to b: c; cluster attribute d removed; secret e set"},
      {"attributes: ticket:berlin of the cluster = granted", "ticket_changed", "ticket berlin set to granted"},
      {"notices of db: stop", "notify_started", "sending pre-stop notifications to db"},
      {"a new lineage begins: by root", "cluster_recovered", "cluster restored with `troupe recover`: by root"},
      {"an unknown directive", "other", "an unknown directive"},
  };
  for (const auto& r : rows) {
    event e;
    released_history::read(e, r.sentence);
    CHECK(std::string(value_name(e.data.kind)) == r.kind);
    CHECK(text_of(e) == r.text);
    for (std::size_t size = 0; size < r.sentence.size(); ++size)
      CHECK_NOTHROW(released_history::read(e, r.sentence.substr(0, size)));
  }
  event denied{.refused = refusal::not_allowed};
  released_history::read(denied, "standby n2");
  CHECK(denied.data.kind == event_kind::request_denied);
}

TEST_CASE("a client understands the history of older and newer daemons") {
  auto bytes = encode_message<wire::console::Answer>([](wire::console::Answer::Builder out) {
    auto list = out.initEvents(3);
    for (unsigned i = 0; i < list.size(); ++i) list[i].setIndex(21 + i);
    list[0].setWhat("start site on n2");
    list[1].setWhat("n2 reports: site act 21 done");
    list[2].setWhat("something new");
    list[2].initData().setKind(255);
  });
  auto all = std::get<event_list>(decode_answer(bytes).value()).events;
  CHECK(all.at(1).parts.at(0).action == event_action::start);
  CHECK(all.at(1).what == "site started on n2");
  CHECK(all.at(2).data.kind == event_kind::other);
  CHECK(all.at(2).what == "something new");
}

TEST_CASE("the largest history fits into an answer") {
  const std::string text(max_shown, 'x');
  event large{.user = std::string(max_noted, 'x'), .what = text, .data = {.cause = text}};
  large.causes.resize(max_event_causes, log_index{1});
  large.parts.resize(max_parts_bytes / max_shown, {.kind = event_kind::attribute_set, .value = text});
  event_list list;
  std::size_t weight = 0;
  while (list.events.size() < max_history) limit_parts(list.events.emplace_back(large), weight);
  CHECK(list.events.front() == large);
  CHECK(list.events.back().parts_left_out == large.parts.size());
  CHECK(decode_answer(encode(list)).value() == answer{list});
}

} // namespace troupe::event_test

#include "tools/migrate/old_history.hpp"

#include "actors/history/file_search.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

namespace troupe::old_history_test {

using namespace console;

std::string with_checksum(const std::string& text) {
  return to_hex(byte_view(short_digest_of(view_of(text))).first(8)) + "\t" + text;
}

std::optional<event> parsed(const std::string& text) {
  return history::parse_line(with_checksum(text), migrate::read_old_history);
}

event from_sentence(const std::string& sentence, refusal refused = refusal::none) {
  return parsed("1\t5\tn1\t\t0\t" + std::to_string(static_cast<int>(refused)) + "\t" + sentence + "\t\t").value();
}

TEST_CASE("old history: sentences become kinds") {
  struct row {
    std::string sentence, kind, text;
  };
  const std::vector<row> rows{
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
    const auto e = from_sentence(r.sentence);
    CHECK(std::string(value_name(e.data.kind)) == r.kind);
    CHECK(text_of(e) == r.text);
    for (std::size_t size = 0; size < r.sentence.size(); ++size)
      CHECK_NOTHROW(from_sentence(r.sentence.substr(0, size)));
  }
  CHECK(from_sentence("standby n2", refusal::not_allowed).data.kind == event_kind::request_denied);
  CHECK(from_sentence("n1 is lost: no answer for 2.05s; faulty").data.time == std::chrono::milliseconds{2050});
}

TEST_CASE("old history: a malformed line is damaged") {
  CHECK(parsed("1\t5\tn1\t\t3\t0\tn1 joins\t\t"));
  for (const auto* text :
       {"1\t5\tn1\t\t3\t0\tn1 joins\t", "x\t5\tn1\t\t3\t0\tn1 joins\t\t", "1\t5\tn1\t\t250\t0\tn1 joins\t\t",
        "1\t5\tn1\t\t3\t0\tn1 joins\t1,x\t", "1\t5\tn1\t\t3\t0\tn1 joins\t\tsite"})
    CHECK_FALSE(parsed(text));
}

TEST_CASE("old history: the book and the search read it, also where a downgrade has repeated an entry") {
  const auto line = [](const std::string& text) { return with_checksum(text) + "\n"; };
  const auto text = history::line_of({.index = log_index{20}}) + line("20\t5\tn1\t\t3\t0\tn1 joins\t\t") +
                    line("21\t5\tn1\t\t7\t0\tstart site on n2\t19,20\t") +
                    line("22\t6\tn2\t\t16\t0\tn2 reports\t21\tsite\\t21\\tsite act 21 done\\ndb\\t0\\tdb not there");
  env::disk_answer files;
  files.results.resize(2);
  files.results[1].assign(view_of(text).begin(), view_of(text).end());
  history::history_book book;
  book.opened(files, migrate::read_old_history);
  CHECK(book.damaged() == 0);
  REQUIRE(book.kept().size() == 3);
  CHECK(book.kept()[1].causes == std::vector{log_index{19}, log_index{20}});
  CHECK(book.newest(1).at(0).what == "site started on n2; probe: db is stopped on n2");

  const auto search = history::begin_search({}, max_history, {.subjects = {"site"}});
  CHECK(history::search_files(search, files, migrate::read_old_history).events.size() == 2);

  history::history_book without_reader;
  without_reader.opened(files);
  CHECK(without_reader.damaged() == 3);
}

} // namespace troupe::old_history_test

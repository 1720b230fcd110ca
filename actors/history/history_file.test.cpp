#include "actors/history/history_file.hpp"

#include "actors/history/file_search.hpp"
#include "messages/types/digest.hpp"

#include <doctest/doctest.h>

#include <map>

namespace troupe::history_test {

using namespace troupe::history;
using namespace troupe::console;

event numbered(std::uint64_t n, std::string cause = "new disk", event_kind kind = event_kind::config_changed) {
  return {.index = log_index{n},
          .at = stamp{std::chrono::seconds{n}},
          .node = "n1",
          .user = "root (0)",
          .why = reason::operator_request,
          .data = {.kind = kind, .cause = std::move(cause)}};
}

// The newest entries without their text, which is not stored.
std::vector<event> newest(const history_book& book, std::size_t count) {
  auto all = book.newest(count);
  for (auto& e : all) e.what.clear();
  return all;
}

// A folder that does what a history asks of it.
struct folder {
  std::map<std::string, byte_buffer> files;
  int syncs = 0;

  void run(const env::disk_request& request) {
    for (auto& step : request) std::visit([&](auto& s) { one(s); }, step);
  }
  void one(const env::write_at& w) {
    auto& f = files[w.file];
    if (f.size() < w.offset + w.data.size()) f.resize(w.offset + w.data.size());
    std::copy(w.data.begin(), w.data.end(), f.begin() + static_cast<std::ptrdiff_t>(w.offset));
  }
  void one(const env::set_size& s) { files[s.file].resize(s.size); }
  void one(const env::rename_to& r) {
    files[r.to] = files[r.file];
    files.erase(r.file);
  }
  void one(const env::sync_file&) { ++syncs; }
  void one(const env::sync_folder&) {}
  template <class Other>
  void one(const Other&) {
    FAIL("a step that a history does not use");
  }
  env::disk_answer read() {
    env::disk_answer answer;
    for (auto& step : history_book::read()) {
      auto& name = std::get<env::read_all>(step).file;
      answer.results.push_back(files[name]);
      answer.found.push_back(true);
    }
    return answer;
  }
  history_book open() {
    history_book book;
    book.opened(read());
    return book;
  }
  void write(history_book& book) {
    while (auto request = book.next_write()) {
      run(*request);
      book.written();
    }
  }
};

TEST_CASE("a line is read back as it was, whatever was refused") {
  for (auto i = 0; i <= static_cast<int>(last_refusal); ++i) {
    auto e = numbered(1);
    e.refused = static_cast<refusal>(i);
    auto line = line_of(e);
    line.pop_back(); // its end
    CHECK(parse_line(line) == e);
  }
}

TEST_CASE("a line comes back as it was, whatever its texts hold") {
  event e{log_index{7},
          stamp{std::chrono::milliseconds{-5}},
          "n1",
          "a\tb\\n\n\\",
          reason::mass_loss,
          {},
          refusal::would_run_twice,
          {log_index{3}, log_index{4}},
          {{event_kind::action_result, event_action::migrate, event_result::stuck, 2, node_name{"n1"},
            resource_name{"db"}, {device_name{"a"}, device_name{"b"}}, {node_name{"n2"}, node_name{"n3"}},
            {node_name{"n3"}}, log_index{4}, -1, 3, std::chrono::milliseconds{-7}, "a=b", "\tkind=fenced",
            "a\tb\n\\t c\\"},
           {}},
          {.kind = event_kind::report, .cause = "tab\t, line\n, \\t and \\ at its end\\"},
          5};
  auto line = line_of(e);
  CHECK(line.find('\n') == line.size() - 1);
  CHECK(parse_line(std::string_view(line).substr(0, line.size() - 1)) == e);
  CHECK(parse_line(line_of(event{}).substr(0, line_of(event{}).size() - 1)) == event{});
}

TEST_CASE("a line with any one bit changed is none") {
  auto line = line_of(numbered(7));
  line.pop_back();
  for (std::size_t i = 0; i < line.size(); ++i) {
    for (int bit = 0; bit < 8; ++bit) {
      auto bad = line;
      bad[i] = static_cast<char>(bad[i] ^ (1 << bit));
      CHECK_FALSE(parse_line(bad));
    }
    CHECK_FALSE(parse_line(line.substr(0, i)));
  }
}

TEST_CASE("what was written is there after a start, and is not noted again") {
  folder disk;
  {
    auto book = disk.open();
    for (std::uint64_t n = 1; n <= 5; ++n) CHECK(book.note(numbered(n)));
    disk.write(book);
  }
  auto book = disk.open();
  CHECK(newest(book, 3) == std::vector{numbered(3), numbered(4), numbered(5)});
  CHECK_FALSE(book.note(numbered(5)));
  CHECK(book.note(numbered(6)));
  disk.write(book);
  CHECK(disk.open().newest(99).size() == 6);
  CHECK(disk.open().damaged() == 0);
}

TEST_CASE("a new lineage takes the place of what this node alone had, once") {
  folder disk;
  auto book = disk.open();
  for (std::uint64_t n = 1; n <= 9; ++n) book.note(numbered(n));
  auto recovery = numbered(3, "n2 is gone", event_kind::cluster_recovered);
  CHECK(book.note(recovery));
  CHECK(book.note(numbered(4, "new")));
  disk.write(book);
  std::vector all{numbered(1), numbered(2), recovery, numbered(4, "new")};
  CHECK(newest(book, 99) == all);

  book = disk.open();
  CHECK_FALSE(book.note(recovery));
  CHECK(newest(book, 99) == all);
  CHECK(book.damaged() == 0);

  SUBCASE("a second recovery may begin before the first") {
    auto again = numbered(2, "n3 is gone", event_kind::cluster_recovered);
    CHECK(book.note(again));
    disk.write(book);
    CHECK(newest(disk.open(), 99) == std::vector{numbered(1), again});
  }
  SUBCASE("also when the file that it was written to has gone") {
    const std::string long_text(max_shown, 'x');
    std::uint64_t n = 5;
    for (; n * long_text.size() < 3 * max_history_file; ++n) {
      book.note(numbered(n, long_text));
      disk.write(book);
    }
    book = disk.open();
    auto& older = disk.files[history_older];
    REQUIRE(std::string(reinterpret_cast<const char*>(older.data()), older.size()).find("=new\n") == std::string::npos);
    CHECK_FALSE(book.note(recovery));
    CHECK(book.kept().back().index == log_index{n - 1});
    CHECK(book.damaged() == 0);
  }
}

TEST_CASE("a torn end is cut at every byte, and what follows is whole") {
  folder disk;
  auto book = disk.open();
  for (std::uint64_t n = 1; n <= 3; ++n) book.note(numbered(n));
  disk.write(book);
  auto whole = disk.files[history_file];
  auto two = line_of(numbered(1)).size() + line_of(numbered(2)).size();
  for (auto size = two; size < whole.size(); ++size) {
    folder torn;
    torn.files[history_file] = whole;
    torn.files[history_file].resize(size);
    auto again = torn.open();
    CHECK(again.newest(9).size() == 2);
    again.note(numbered(3));
    torn.write(again);
    CHECK(torn.files[history_file] == whole);
  }
}

TEST_CASE("a damaged line costs that line") {
  folder disk;
  auto book = disk.open();
  for (std::uint64_t n = 1; n <= 3; ++n) book.note(numbered(n));
  disk.write(book);
  disk.files[history_file][line_of(numbered(1)).size() + 20] ^= std::byte{1};
  auto again = disk.open();
  CHECK(newest(again, 9) == std::vector{numbered(1), numbered(3)});
  CHECK(again.damaged() == 1);
}

TEST_CASE("a full file becomes the older one; two are kept, and the newest lines are known") {
  folder disk;
  auto book = disk.open();
  std::string text(1000, 'x');
  std::uint64_t n = 0;
  while (n < 14'000) {
    for (int i = 0; i < 100; ++i) book.note(numbered(++n, text));
    disk.write(book);
  }
  CHECK(disk.files.size() == 2);
  std::size_t most = max_history_file + 120'000;
  CHECK(disk.files[history_file].size() <= most);
  CHECK(disk.files[history_older].size() <= most);
  CHECK(disk.files[history_older].size() >= max_history_file);
  CHECK(disk.syncs >= 14'000 * 1000 / 1'000'000);
  CHECK(book.newest(99'999).size() == max_kept_events);
  CHECK(newest(book, 1) == std::vector{numbered(n, text)});
  CHECK(disk.open().newest(99'999) == book.newest(99'999));
}

TEST_CASE("one request at a time; a disk that does not answer costs lines, not memory") {
  folder disk;
  auto book = disk.open();
  book.note(numbered(1));
  CHECK(book.next_write());
  book.note(numbered(2));
  CHECK_FALSE(book.next_write());
  std::string text(1000, 'x');
  for (std::uint64_t n = 3; n < 2000; ++n) book.note(numbered(n, text));
  CHECK(book.lost() > 900);
  book.written();
  auto request = book.next_write();
  REQUIRE(request);
  CHECK(std::get<env::write_at>(request->at(0)).data.size() <= max_unwritten);
}

TEST_CASE("the parts in memory are limited") {
  history_book book;
  for (std::uint64_t n = 1; n <= 200; ++n) {
    auto e = numbered(n);
    e.parts.resize(max_event_parts);
    book.note(std::move(e));
  }
  CHECK(book.kept().size() == max_kept_parts_bytes / weight_of(book.kept().back().parts));
}

event about_node(std::uint64_t n, event_kind kind, const char* node) {
  auto e = numbered(n, "", kind);
  e.data.node = node_name{node};
  return e;
}

event failure_of(std::uint64_t n, const std::string& resource) {
  auto e = numbered(n, "", event_kind::report);
  e.parts = {{.kind = event_kind::monitor_result, .result = event_result::ok, .resource = resource_name{"well"}},
             {.kind = event_kind::monitor_result, .result = event_result::failed, .resource = resource_name{resource}}};
  return e;
}

using numbers = std::vector<std::uint64_t>;

numbers numbers_of(const std::vector<event>& events) {
  numbers out;
  for (const auto& e : events) out.push_back(e.index.value);
  return out;
}

event_list search(folder& disk, const history_book& book, const event_filter& filter, std::size_t count = max_history) {
  return search_files(begin_search(book, count, filter), disk.read());
}

// Writes ordinary entries with these numbers.
void fill(folder& disk, history_book& book, std::uint64_t from, std::uint64_t to, std::size_t bytes = 0) {
  for (auto n = from; n <= to; ++n) {
    book.note(numbered(n, std::string(bytes, 'x')));
    disk.write(book);
  }
}

TEST_CASE("a search finds entries that only the files have, and those that only memory has") {
  folder disk;
  auto book = disk.open();
  book.note(about_node(1, event_kind::node_joined, "n3"));
  book.note(about_node(2, event_kind::node_joined, "n33"));
  book.note(about_node(3, event_kind::standby_on, "n3"));
  const event_filter of_n3{{"n3"}};
  CHECK_FALSE(book.needs_files(10, of_n3));
  fill(disk, book, 4, 5000);
  book.note(about_node(5001, event_kind::standby_off, "n3"));

  CHECK(book.needs_files(10, of_n3));
  CHECK_FALSE(book.needs_files(1, of_n3));
  CHECK_FALSE(book.needs_files(10, {{"n3"}, numbered(4000).at}));
  const auto found = search(disk, book, of_n3);
  CHECK(numbers_of(found.events) == numbers{1, 3, 5001});
  CHECK(found.events.at(0).what == text_of(about_node(1, event_kind::node_joined, "n3")));
  CHECK_FALSE(found.searched_from);
  CHECK(numbers_of(search(disk, book, of_n3, 2).events) == numbers{3, 5001});
  CHECK(numbers_of(search(disk, book, {{"n3"}, numbered(2).at}).events) == numbers{3, 5001});
}

TEST_CASE("a search continues before an entry, and ends at a date") {
  folder disk;
  auto book = disk.open();
  fill(disk, book, 1, 5000);
  const event_filter next_page{.before = log_index{700}};
  CHECK(book.needs_files(3, next_page));
  CHECK(numbers_of(search(disk, book, next_page, 3).events) == numbers{697, 698, 699});
  CHECK(numbers_of(search(disk, book, {.since = numbered(5).at, .until = numbered(7).at}).events) == numbers{5, 6, 7});
  CHECK(numbers_of(book.newest(2, {.until = numbered(4500).at})) == numbers{4499, 4500});
}

TEST_CASE("routine entries are notifications, and probes that found nothing") {
  const event_filter eventful{.without_routine = true};
  CHECK_FALSE(filtered(numbered(1, "", event_kind::notify_pre_done), eventful));
  auto report = numbered(2, "", event_kind::report);
  report.parts = {{.kind = event_kind::notify_result},
                  {.kind = event_kind::probe_result, .result = event_result::stopped}};
  CHECK(filtered(report, {}) == report);
  CHECK_FALSE(filtered(report, eventful));
  report.parts_left_out = 1;
  CHECK(filtered(report, eventful));
  const event_data running{.kind = event_kind::probe_result, .result = event_result::started};
  report.parts.push_back(running);
  CHECK(filtered(report, eventful).value().parts == std::vector{running});
}

TEST_CASE("fencing and failures outlive both files, and a restart") {
  folder disk;
  auto book = disk.open();
  book.note(about_node(1, event_kind::node_joined, "n3"));
  book.note(about_node(2, event_kind::fenced, "n3"));
  book.note(failure_of(3, "db"));
  fill(disk, book, 4, 14'000, 1000);
  for (const auto& each : {book, disk.open()}) {
    const auto found = search(disk, each, {{"n3", "db", "well"}});
    CHECK(numbers_of(found.events) == numbers{2, 3});
    CHECK(found.events.at(1).parts.size() == 1);
    CHECK((found.searched_from > numbered(3).at));
    CHECK(numbers_of(each.newest(9, {{"n3"}})) == numbers{2});
    CHECK(numbers_of(each.newest_fencing(9)) == numbers{2});
    CHECK(each.kept_with_incidents().size() == max_kept_events + 2);
    CHECK(each.newest(99'999).size() == max_kept_events);
    CHECK(each.damaged() == 0);
  }
}

TEST_CASE("a recovery also removes the incidents that this node alone had") {
  folder disk;
  auto book = disk.open();
  book.note(about_node(1, event_kind::fenced, "n3"));
  book.note(about_node(3, event_kind::fenced, "n3"));
  book.note(numbered(2, "n2 is gone", event_kind::cluster_recovered));
  book.note(about_node(4, event_kind::fenced, "n3"));
  for (const std::uint64_t last : {5000U, 18'000U}) {
    fill(disk, book, book.kept().back().index.value + 1, last, last == 5000 ? 0 : 1000);
    CHECK(numbers_of(search(disk, book, {{"n3"}}).events) == numbers{1, 4});
    CHECK(numbers_of(disk.open().newest_fencing(9)) == numbers{1, 4});
  }
}

TEST_CASE("failures displace no fencing, and one resource displaces no other") {
  incident_log log;
  log.note(about_node(1, event_kind::fenced, "n3"));
  log.note(failure_of(2, "db"));
  std::uint64_t n = 3;
  for (; n < 10'000; ++n) log.note(failure_of(n, "flapping"));
  CHECK(log.all().size() == 2 + max_incidents_of_a_subject);
  CHECK(log.all().contains(log_index{2}));

  for (; n < 20'000; ++n) log.note(failure_of(n, "r" + std::to_string(n)));
  CHECK(log.all().contains(log_index{1}));
  CHECK_FALSE(log.all().contains(log_index{2}));
  std::size_t bytes = 0;
  for (const auto& [index, e] : log.all()) bytes += index == log_index{1} ? 0 : carried_line_of(e).size();
  CHECK(bytes <= max_incident_bytes);
  CHECK(bytes > max_incident_bytes - 1000);
}

TEST_CASE("a search warns of entries that a snapshot has skipped, also after a restart") {
  folder f;
  auto book = f.open();
  book.note(numbered(1));
  book.skip_to(log_index{1});
  book.note(numbered(2));
  CHECK_FALSE(book.gap_end());
  book.skip_to(log_index{8});
  book.note(numbered(9));
  book.note(numbered(10));
  f.write(book);
  CHECK(book.gap_end() == numbered(9).at);
  const auto reopened = f.open();
  CHECK(newest(reopened, 10) == newest(book, 10));
  CHECK(search_files(begin_search(reopened, 10, {}), f.read()).searched_from == numbered(9).at);
}

TEST_CASE("history: a write that fails at any step is repeated, and no line is lost or damaged") {
  for (const bool rotates : {false, true})
    for (std::size_t failing = 0; failing < (rotates ? 5 : 1); ++failing) {
      folder disk;
      auto book = disk.open();
      std::uint64_t last = 0;
      do {
        book.note(numbered(++last, std::string(max_shown, 'x')));
        disk.write(book);
      } while (rotates && disk.files[history_file].size() < max_history_file);
      book.note(numbered(++last));
      auto request = book.next_write().value();
      auto* partial = std::get_if<env::write_at>(&request.at(failing));
      if (partial != nullptr) partial->data.resize(10);
      request.resize(failing + (partial != nullptr ? 1 : 0));
      disk.run(request);
      book.write_failed(failing);
      book.note(numbered(++last));
      disk.write(book);
      const auto reopened = disk.open();
      CHECK(reopened.damaged() == 0);
      CHECK(reopened.kept().size() == last);
    }
}

} // namespace troupe::history_test

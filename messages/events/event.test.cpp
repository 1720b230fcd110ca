#include "messages/capnp_guard.hpp"
#include "messages/console/console_codec.hpp"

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

TEST_CASE("a client understands an unknown kind, and links a result to its request") {
  const node_name n2{"n2"};
  const resource_name site{"site"};
  const event request{
      .index = log_index{21},
      .data = {.kind = event_kind::action_requested, .action = event_action::start, .node = n2, .resource = site}};
  event report{.index = log_index{22}, .data = {.kind = event_kind::report, .node = n2}};
  report.parts = {{.kind = event_kind::action_result, .result = event_result::ok, .node = n2, .resource = site}};
  report.parts[0].request = request.index;
  auto all = std::get<event_list>(decode_answer(encode(event_list{{request, report}})).value()).events;
  CHECK(all.at(1).parts.at(0).action == event_action::start);
  CHECK(all.at(1).what == "site started on n2");

  auto bytes = encode_message<wire::console::Answer>([](wire::console::Answer::Builder out) {
    auto list = out.initEvents(1);
    list[0].setWhat("something new");
    list[0].initData().setKind(255);
  });
  all = std::get<event_list>(decode_answer(bytes).value()).events;
  CHECK(all.at(0).data.kind == event_kind::other);
  CHECK(all.at(0).what == "something new");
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

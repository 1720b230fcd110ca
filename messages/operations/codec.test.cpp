#include "messages/operations/codec.hpp"

#include "messages/causes/kinds.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/operations/text.hpp"

#include <doctest/doctest.h>

namespace troupe::operations::codec_test {

const node_name n3{"n3"};

record full_record() {
  const cause why{name_of(cause_kind::last_copy),
                  n3,
                  resource_name{"db"},
                  "x",
                  {n3},
                  {resource_name{"ip"}},
                  1,
                  3,
                  log_index{4},
                  "y"};
  return {.id = log_index{~std::uint64_t{0}},
          .what = remove_node{n3},
          .step = removal_progress{removal_step::drain, {{{resource_name{"db"}, true}}}},
          .owner = "root (0)",
          .began = stamp{std::chrono::seconds{5}},
          .deadline = stamp{},
          .waits_for = why,
          .reserved = {{n3}, {}},
          .shutdown = shut_down{n3, session_id{7}},
          .result = final_result{}};
}

template <class... Kinds>
std::vector<request> blank_requests(std::type_identity<std::variant<Kinds...>>) {
  return {Kinds{}...};
}

TEST_CASE("each kind of operation survives its encoding, and has a description") {
  for (const auto& what : blank_requests(std::type_identity<request>{})) {
    const record blank{.what = what, .step = first_step(what)};
    CHECK(from_bytes<record>(to_bytes(blank)) == blank);
    CHECK(is_encodable(summary_of(blank, {}, {})));
    CHECK_FALSE(describe(what).step.empty());
  }
  CHECK(from_bytes<record>(to_bytes(full_record())) == full_record());
}

TEST_CASE("the commands of operations survive their encoding") {
  const change next{.step = leave_progress{},
                    .effects = {claim{claim_kind::move, "db", {}, {}, n3}, release{}, shut_down{n3}},
                    .timeout = duration{}};
  for (const command::body& what : std::vector<command::body>{
           command::operation_requested{leave{n3}, "note", std::chrono::seconds{9}},
           command::operation_cancelled{log_index{3}, "leave"}, command::operation_reported{log_index{3}},
           command::operation_advanced{log_index{3}, log_index{5}, next}})
    CHECK(command::decode(command::encode({{}, what})).value().what == what);
}

TEST_CASE("the console messages of operations survive their encoding") {
  const console::request preview = console::ask_preview{leave{n3}, 9};
  CHECK(console::decode_request(console::encode(preview)).value().what == preview);
  const console::answer list = console::operation_list{{summary_of(full_record(), {}, {})}, full_record()};
  CHECK(console::decode_answer(console::encode(list)).value() == list);
  CHECK_FALSE(console::may_order(command::operation_advanced{}));
}

TEST_CASE("a cause is stored within the limits of its schema") {
  auto r = full_record();
  r.waits_for->detail.assign(2 * max_cause_detail, 'x');
  r.waits_for->nodes.assign(2 * max_cause_subjects, n3);
  CHECK_FALSE(is_encodable(r));
  r.waits_for = limited(*r.waits_for);
  CHECK(is_encodable(r));
}

} // namespace troupe::operations::codec_test

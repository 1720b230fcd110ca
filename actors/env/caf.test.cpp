// Messages that stay in their process: held, copied and shown as CAF's own are.
#include "actors/env/caf.hpp"

#include <doctest/doctest.h>

namespace troupe::caf_test {

struct note {
  std::string text;
};
struct counted {
  std::shared_ptr<int> value;
};

static_assert(env::local_message<note>);
static_assert(!env::local_message<std::string> && !env::local_message<std::shared_ptr<note>>);

TEST_CASE("a handler that changes a message which others hold as well changes a copy") {
  auto sent = caf::make_message(note{"as sent"});
  auto held = sent;
  std::string seen;
  caf::message_handler handler{[&](note& n) {
    n.text += ", and changed";
    seen = n.text;
  }};
  CHECK(handler(sent));
  CHECK(seen == "as sent, and changed");
  CHECK(held.get_as<note>(0).text == "as sent");
  CHECK(sent.get_as<note>(0).text == "as sent");
}

TEST_CASE("a message that is changed in place is taken apart from its copies") {
  auto first = caf::make_message(note{"one"});
  auto second = first;
  second.get_mutable_as<note>(0).text = "two";
  CHECK(first.get_as<note>(0).text == "one");
  CHECK(second.get_as<note>(0).text == "two");
}

TEST_CASE("a handler gets its own type, also beside another element") {
  std::string seen;
  caf::message_handler handler{[&](const note& n) { seen = n.text; },
                               [&](const note& n, int number) { seen = n.text + std::to_string(number); }};
  auto number = caf::make_message(1), alone = caf::make_message(note{"alone"}),
       beside = caf::make_message(note{"beside "}, 7);
  CHECK(!handler(number));
  CHECK(handler(alone));
  CHECK(seen == "alone");
  CHECK(handler(beside));
  CHECK(seen == "beside 7");
}

TEST_CASE("a handler is chosen by its type, and can answer or skip") {
  caf::behavior handlers{[](const note& n) -> caf::result<note> {
                           if (n.text.empty()) return caf::skip();
                           return note{"re: " + n.text};
                         },
                         [](counted c) mutable { return *c.value + 1; }, [](int number) { return -number; }};
  auto text = caf::make_message(note{"hello"}), empty = caf::make_message(note{}), number = caf::make_message(3),
       pointer = caf::make_message(counted{std::make_shared<int>(6)});
  CHECK(handlers(text)->get_as<note>(0).text == "re: hello");
  CHECK(handlers(pointer)->get_as<int>(0) == 7);
  CHECK(pointer.get_as<counted>(0).value); // a parameter by value is a copy
  CHECK(handlers(number)->get_as<int>(0) == -3);
  CHECK(!handlers(empty));
}

TEST_CASE("the content of a mailbox is copied or moved, and each copy is destroyed") {
  const auto value = std::make_shared<int>(1);
  {
    auto mail = caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, counted{value});
    CHECK(value.use_count() == 2);
    auto copied = mail->copy_content_to_message();
    auto by_element = caf::message::copy(mail->content());
    CHECK(value.use_count() == 4);
    auto moved = mail->move_content_to_message();
    CHECK(value.use_count() == 4);
    CHECK(!mail->content().get_as<counted>(0).value);
    for (const auto& each : {copied, by_element, moved}) {
      REQUIRE(each.match_elements<counted>());
      CHECK(each.get_as<counted>(0).value == value);
    }
  }
  CHECK(value.use_count() == 1);
}

TEST_CASE("what nobody can print is shown as such") {
  CHECK(to_string(caf::make_message(note{"secret"})) == "(<unprintable>)");
}

} // namespace troupe::caf_test

#include "messages/causes/kinds.hpp"
#include "messages/console/console_codec.hpp"
#include "messages/operations/text.hpp"

#include <doctest/doctest.h>

#include <set>

namespace troupe::cause_catalog_test {

TEST_CASE("causes: each kind has its own word, and a pattern that can be filled") {
  std::set<std::string> words;
  for (unsigned i = 0; i < static_cast<unsigned>(cause_kind::end_of_list); ++i) {
    const auto kind = static_cast<cause_kind>(i);
    CHECK(words.insert(name_of(kind)).second);
    CHECK(name_of(kind) == kind);
    CHECK(!operations::cause_text({.kind = name_of(kind), .detail = "detail"}).empty());
  }
}

TEST_CASE("causes: an unknown word from a newer version is kept and shown") {
  const console::answer sent = console::failed{"refused", {"newer-cause"}};
  const auto received = std::get<console::failed>(console::decode_answer(console::encode(sent)).value()).cause;
  CHECK(received.kind == "newer-cause");
  CHECK(!received.is(cause_kind::failed));
  CHECK(operations::cause_text({.kind = "newer-cause", .detail = "detail"}) == "newer-cause: detail");
}

} // namespace troupe::cause_catalog_test

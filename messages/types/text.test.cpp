#include "messages/types/text.hpp"

#include "messages/types/ids.hpp"

#include <doctest/doctest.h>

#include <ostream>

namespace troupe::text_helpers_test {

TEST_CASE("text: trimming removes only the given characters, and only at the ends") {
  CHECK(trimmed(" \ta b\t ") == "a b");
  CHECK(trimmed(" a\n") == "a\n");
  CHECK(trimmed("\v a\r\n", ascii_whitespace) == "a");
  CHECK(trimmed_end(" a ") == " a");
  CHECK(trimmed(" \t").empty());
  CHECK(trimmed({}).empty());
}

TEST_CASE("text: lower case changes only ASCII letters") {
  CHECK(lower_case("@AZ[az1\xc3\x84") == "@az[az1\xc3\x84");
}

TEST_CASE("text: lists of names keep their order") {
  const std::vector nodes{node_name{"n2"}, node_name{"n1"}};
  CHECK(join_names(nodes) == "n2, n1");
  CHECK(join_names(texts_of(nodes), " ") == "n2 n1");
  CHECK(join_names(std::vector<node_name>{}).empty());
}

TEST_CASE("text: a separator ends a field") {
  using fields = std::vector<std::string_view>;
  CHECK(split_fields("", ",").empty());
  CHECK(split_fields("a,,b,", ",") == fields{"a", "", "b"});
  CHECK(split_fields(" a,b", ", ") == fields{"", "a", "b"});
}

TEST_CASE("text: an integer is the whole text, and must fit its type") {
  CHECK(parse_integer("42") == 42U);
  CHECK(parse_integer<int>("-ff", 16) == -255);
  for (const auto* text : {"", "+1", "-1", " 1", "1s", "256"}) CHECK_FALSE(parse_integer<std::uint8_t>(text));
}

} // namespace troupe::text_helpers_test

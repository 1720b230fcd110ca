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

} // namespace troupe::text_helpers_test

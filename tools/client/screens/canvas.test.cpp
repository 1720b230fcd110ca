#include "tools/client/screens/canvas.hpp"

#include <doctest/doctest.h>

namespace troupe::canvas_test {

using namespace screens;
using texts = std::vector<std::string>;

TEST_CASE("texts of others stay texts") {
  CHECK(clean("a\x1b[31mb") == "a?[31mb");
  CHECK(clean("a\nb\tc") == "a b c");
  CHECK(clean("db\xff\xc2\x9b") == "db??"); // no UTF-8, and a control character of 8 bits
  CHECK(clean("a\u202eb") == "a?b");        // turns the direction of writing
  CHECK(clean("Zürich 東京") == "Zürich 東京");
}

TEST_CASE("columns are not bytes") {
  CHECK(columns_of("Zürich") == 6);
  CHECK(columns_of("東京") == 4);
  CHECK(columns_of("e\u0301") == 1);
  CHECK(fit("abc", 5) == "abc  ");
  CHECK(fit("abcdef", 5) == "abcd…");
  CHECK(fit("東京東京", 6) == "東京… ");
  CHECK(fit("abc", 0).empty());
  CHECK(right("7", 3) == "  7");
  line l{{"ab", look::good}, {"cdef", look::plain}};
  CHECK(fit(l, 4) == line{{"ab", look::good}, {"c…", look::plain}});
  CHECK(text_of(fit(l, 8)) == "abcdef  ");
}

TEST_CASE("long texts are broken between words") {
  CHECK(wrap("one two three", 7) == texts{"one two", "three"});
  CHECK(wrap("one two three", 7, 1) == texts{"one tw…"});
  CHECK(wrap("abcdefgh ij", 3) == texts{"abc", "def", "gh", "ij"});
  CHECK(wrap("", 5) == texts{""});
}

TEST_CASE("a terminal without UTF-8 sees letters") {
  CHECK(ascii("● db… ü") == "* db. ?");
  CHECK(ascii("東") == "??");
}

} // namespace troupe::canvas_test

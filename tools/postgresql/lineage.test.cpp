#include "tools/postgresql/lineage.hpp"

#include <doctest/doctest.h>

namespace troupe::postgresql::lineage_test {

using enum repair::kind;

const std::string second = "1\t0/3000\tno recovery target specified\n# promotion 7\n";
const std::string third = second + "\n2\t1/500\tno recovery target specified\n# promotion 9\n";
constexpr lsn end_of_second = (lsn{1} << 32U) + 0x500;

repair of(local_copy own, lsn oldest = 0) {
  const auto same = own.newest_history.empty() ? "" : own.timeline == 3 ? third : second;
  return needed_repair(own, {1, 3, end_of_second + 100, oldest, third, same});
}

TEST_CASE("postgresql: a copy follows if it ends within the primary's history") {
  CHECK(of({1, 1, 0x3000}).needed == none);
  CHECK(of({1, 2, end_of_second, second}).needed == none);
  CHECK(of({1, 3, end_of_second + 100, third}).needed == none);
  CHECK(of({1, 1, 0x3000, "", false}).needed == none);
}

TEST_CASE("postgresql: a copy that has diverged is rewound, unless its changes may have been confirmed") {
  CHECK(of({1, 1, 0x3001}).needed == rewind);
  CHECK(of({1, 2, end_of_second + 1, second}).fork == end_of_second);
  CHECK(of({1, 1, 0x3001, "", false}).needed == copy);
}

TEST_CASE("postgresql: any other copy is replaced") {
  CHECK(of({2, 1, 0x3000}).needed == copy);
  CHECK(of({1, 2, 0x4000, "1\t0/3000\tno recovery target specified\n# promotion 8\n"}).needed == copy);
  CHECK(of({1, 3, end_of_second + 101, third}).needed == copy);
  CHECK(of({1, 4, 0x3000}).needed == copy);
  CHECK(of({1, 1, 0x1000}, 0x2000).needed == copy);
  CHECK(of({1, 1, 0x5000}, 0x4000).needed == copy);
}

TEST_CASE("postgresql: the name of a WAL file says where it begins") {
  CHECK(segment_begin("000000020000000100000003", 1 << 24) == (lsn{1} << 32U) + (3 << 24));
  CHECK_FALSE(segment_begin("00000002.history", 1 << 24));
  CHECK_FALSE(segment_begin("000000020000000100000003.partial", 1 << 24));
}

} // namespace troupe::postgresql::lineage_test

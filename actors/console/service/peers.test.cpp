#include "actors/console/service/peers.hpp"

#include "messages/console/console_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::console_peers_test {

using namespace troupe::console;

TEST_CASE("letters come back as they were, and what is none is nothing") {
  letter l{letter::is::tells, 0x123456789, {std::byte{1}, std::byte{2}}};
  auto bytes = encode(l);
  CHECK(bytes.size() == 11);
  auto read = decode_letter(bytes);
  REQUIRE(read);
  CHECK(read->what == l.what);
  CHECK(read->number == l.number);
  CHECK(read->content == l.content);
  CHECK_FALSE(decode_letter(byte_view(bytes).first(8)));
  bytes[0] = std::byte{5};
  CHECK_FALSE(decode_letter(bytes));
}

TEST_CASE("an answer that is too large for a message loses lines, and says how many") {
  node_facts f;
  for (int i = 0; i < 1000; ++i) f.actors.push_back({"node/resource/r" + std::to_string(i), "resource", 0, 1, {}});
  CHECK(fitting(f, 1 << 20) == f);
  auto less = fitting(f, 20'000);
  CHECK(less.actors.size() == 125);
  CHECK(less.left_out == 875);
  CHECK(encode(answer{less}).size() <= 20'000);
  CHECK(fitting(f, 1) == node_facts{});
}

TEST_CASE("answers are brought together") {
  node_facts one{{node_name{"n3"}}, {{"node", "root", 0, 1, {}}}, {}, {}, {}, {}, 2}, two = one;
  two.silent = {node_name{"n4"}};
  append(one, two);
  CHECK(one.actors.size() == 2);
  CHECK(one.silent == std::vector{node_name{"n3"}, node_name{"n4"}});
  CHECK(one.left_out == 4);
}

} // namespace troupe::console_peers_test

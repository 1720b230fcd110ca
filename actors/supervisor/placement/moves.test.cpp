#include "actors/supervisor/placement/moves.hpp"

#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::moves_test {

using ready_test::of;
using ready_test::plain;
using lines = std::vector<std::string>;

command::assignment placed(const std::string& r, std::vector<const char*> nodes) {
  command::assignment a{resource_name{r}, {}};
  for (auto n : nodes) a.places.push_back({node_name{n}, 0, config::role::started});
  return a;
}

TEST_CASE("what moves, from where and to where") {
  cluster::test::script c(of({plain("db"), plain("web")}));
  CHECK(moves_of(c.s, {placed("db", {"n1"})}).empty()); // it has been nowhere
  c.say(command::assigned{{placed("db", {"n1"}), placed("web", {"n1", "n2"})}});
  CHECK(moves_of(c.s, {placed("db", {"n2"}), placed("web", {"n2", "n3"})}) ==
        lines{"moving db from n1 to n2", "moving web from n1 to n3"});
  CHECK(moves_of(c.s, {placed("db", {}), placed("web", {"n2"})}) ==
        lines{"removing db from n1", "removing web from n1"});
  CHECK(moves_of(c.s, {placed("web", {"n1", "n2", "n3"})}).empty());
}

TEST_CASE("of thousands a few are told") {
  std::vector<config::resource> all;
  std::vector<command::assignment> before, after;
  for (int i = 100; i < 150; ++i) {
    all.push_back(plain(("r" + std::to_string(i)).c_str()));
    before.push_back(placed(all.back().name.text, {"n1"}));
    after.push_back(placed(all.back().name.text, {"n2"}));
  }
  cluster::test::script c(of(all));
  c.say(command::assigned{before});
  auto told = moves_of(c.s, after);
  CHECK(told.size() == max_moves_told + 1);
  CHECK(told.back() == "and 30 more");
}

} // namespace troupe::supervisor::moves_test

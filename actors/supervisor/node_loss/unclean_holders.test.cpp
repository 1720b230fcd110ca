#include "actors/supervisor/node_loss/unclean_holders.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::unclean_holders_test {

struct watched : cluster::test::script {
  unclean_holders unclean;

  // Writes one record, and compares with a fresh search.
  template <class Key>
  std::size_t count_after(const Key& key, std::optional<cluster::record_of_t<Key>> value) {
    cluster::transaction t(s, s.index().next(), s.now(), {});
    value ? t.put(key, *value) : t.erase(key);
    const auto touched = t.commit();
    unclean.note(s, {s.index(), s.now(), cluster::changes_of(s, touched), {}});
    unclean_holders fresh;
    fresh.begin(s);
    CHECK((unclean.keys() == fresh.keys()));
    return unclean.keys().size();
  }
};

TEST_CASE("unclean instances follow failed stops and fencing") {
  watched c;
  c.assemble();
  REQUIRE(c.start("db", "n1") == refusal::none);
  c.unclean.begin(c.s);
  auto member = c.node("n1");
  const cluster::holder_key key{resource_name{"db"}, 0, node_name{"n1"}, member.boot};
  const auto starting = c.s.find(key)->value;
  auto stuck = starting;
  stuck.now = cluster::stop_failed{};
  CHECK(c.count_after(key, stuck) == 1);
  CHECK(c.count_after(key, starting) == 0);
  member.dead_up_to = member.boot;
  CHECK(c.count_after(cluster::member_key{key.node}, member) == 1);
  CHECK(c.count_after(key, std::nullopt) == 0);
}

} // namespace troupe::supervisor::unclean_holders_test

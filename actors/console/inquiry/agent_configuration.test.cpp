// What the kernel records of retired settings, and the configuration that an agent gets from it.
#include "actors/cluster/retired_settings.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::console::agent_configuration_test {

using namespace supervisor::ready_test;
using cluster::allowance;

const node_name n1{"n1"}, n2{"n2"};
constexpr allowance with_primary{3, 1, 1, 1};

// db is a promotable clone with notifications, by itself or through the group "store".
config::cluster example(bool in_group = false) {
  auto c = of({plain("db"), plain("web")});
  auto& db = c.resources[0];
  const config::clone_options clone{.max = {}, .interleave = true, .notify = true};
  db.promotable.emplace();
  db.target = role::promoted;
  db.params["port"] = "1";
  if (in_group)
    c.groups = {{config::group_name{"store"}, {db.name}, clone, false, "ms"}};
  else
    std::tie(db.clone, db.clone_id) = std::pair(clone, "ms");
  c.orders = {supervisor::ready_test::ordered(in_group ? "store" : "db", "web")};
  return c;
}

struct changing : planned {
  explicit changing(const config::cluster& c = example(), std::uint32_t level = known_level)
    : planned(c, level) {
    run("db", "n1");
  }
  void apply(const config::cluster& next) {
    REQUIRE(operator_says(command::config_set{s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  }
  void make_other_changes() {
    auto next = s.config().value;
    for (std::size_t i = 0; i <= cluster::max_kept_versions; ++i) {
      next.late_margin += 1s;
      apply(next);
    }
  }
  [[nodiscard]] config::cluster seen(const char* instance = "db", const node_name& on = n1) const {
    return *configuration_for_agent(s, instance, on);
  }
  [[nodiscard]] const std::optional<cluster::retired_settings>& retired() const { return held("db", "n1")->retired; }
};

TEST_CASE("retired settings: the agent of a removed or replaced resource sees its last configuration") {
  for (const bool in_group : {false, true}) {
    const auto before = example(in_group);
    auto renamed = of({plain("pg"), plain("web")});
    renamed.resources[0].params = before.resources[0].params;
    auto replaced = of({plain("db"), plain("web")});
    replaced.resources[0].params["port"] = "2";
    for (const auto& next : {of({}), renamed, replaced}) {
      changing c(before);
      c.apply(next);
      CHECK(c.seen("db", n2) == next);
      CHECK(c.seen("web") == next);
      CHECK(c.seen("") == next);
      c.make_other_changes();
      REQUIRE(c.join("n1") == refusal::none);
      REQUIRE(c.probe("n1", "db", command::finding::started) == refusal::none);
      CHECK(cluster::decode_snapshot(cluster::encode_snapshot(c.s)).value().content() == c.s.content());
      CHECK(c.retired() == cluster::retired_settings{{}, with_primary, true});
      CHECK(c.seen() == before);
      CHECK(c.seen("db:1") == before);
      const own_knowledge known{n1, false, {}, {}};
      CHECK(partial_status(c.s, known, c.s.now(), status_scope::records, "ms", "db").holders.size() == 1);
    }
  }
}

TEST_CASE("retired settings: the version goes with the last instance") {
  changing c;
  c.apply(of({}));
  c.stop("db", "n1");
  c.done("db", "n1");
  c.make_other_changes();
  CHECK(c.s.all<cluster::kept_version_key>().size() == cluster::max_kept_versions);
  CHECK(c.seen().resources.empty());
}

TEST_CASE("retired settings: at level 12, the definition is left when its version has gone") {
  auto alone = example();
  alone.orders.clear();
  changing c(alone, 12);
  c.apply(of({}));
  CHECK_FALSE(c.retired().has_value());
  CHECK(c.seen() == alone);
  c.make_other_changes();
  CHECK(c.seen().resources == std::vector{alone.resources[0]});
}

TEST_CASE("retired settings: a running instance keeps only what it has lost") {
  for (const bool in_group : {false, true}) {
    changing c(example(in_group));
    auto plain_db = of({plain("db"), plain("new")});
    plain_db.resources[0].params["port"] = "1";
    plain_db.resources[0].priority = 7;
    c.apply(plain_db);
    auto expected = plain_db;
    expected.resources[0] = example().resources[0];
    expected.resources[0].priority = 7;
    CHECK(c.seen() == expected);
    CHECK(c.retired() == cluster::retired_settings{{}, with_primary, true});

    c.apply(of({}));
    CHECK(c.seen() == expected);
    c.apply(example(in_group));
    CHECK_FALSE(c.retired().has_value());
    CHECK(c.seen() == example(in_group));
  }
}

TEST_CASE("retired settings: what a running instance gains applies at once") {
  auto next = example();
  next.resources[0].promotable.reset();
  changing c(next);
  next = example();
  next.resources[0].clone = config::clone_options{.max = 2};
  c.apply(next);
  CHECK(c.retired() == cluster::retired_settings{{}, {2, 1, 1, 1}, true});
  next.resources[0].clone->notify = true;
  CHECK(c.seen() == next);
}

TEST_CASE("retired settings: an instance that must stop gains nothing") {
  changing c(of({plain("db")}));
  c.apply(example());
  CHECK(c.retired() == cluster::retired_settings{{}, cluster::not_cloned, false});
  CHECK(c.seen() == of({plain("db")}));
}

} // namespace troupe::console::agent_configuration_test

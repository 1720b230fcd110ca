#include "actors/cluster/ledger/status_view.hpp"
#include "actors/console/inquiry/excerpt.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/config/numbered.hpp"

namespace troupe::console::partial_status_test {

using namespace supervisor::ready_test;

// db runs on n3, and web has failed on n1. n2 is in standby, and web in maintenance.
static cluster::state_ptr two_services() {
  planned p(of({plain("db"), plain("web")}));
  p.assign("db", {"n3"});
  p.assign("web", {"n1"});
  p.settle();
  p.monitor_fails("web", "n1");
  p.say(command::directive{.kind = command::directive_kind::standby, .subject = "n2"});
  p.say(command::directive{.kind = command::directive_kind::maintenance, .subject = "web"});
  return std::make_shared<const cluster::state>(p.s);
}

TEST_CASE("the records of a partial status equal those of the corrected state") {
  const auto s = two_services();
  const node_name n1{"n1"}, n3{"n3"};
  for (const auto& known : {own_knowledge{n1, false, {}, {}}, own_knowledge{n1, false, {n3}, {}},
                            own_knowledge{n3, true, {}, {{{resource_name{"db"}, 0}}, "no quorum"}}}) {
    auto expected = cluster::status_of(*as_known_here(s, known));
    cluster::show_dates(expected, *s, s->now());
    CHECK((partial_status(*s, known, s->now(), status_scope::records) == expected));
  }
}

TEST_CASE("a partial status has only what was asked for") {
  const auto s = two_services();
  const own_knowledge known{node_name{"n1"}, false, {}, {}};
  const auto nodes = partial_status(*s, known, s->now(), status_scope::nodes);
  CHECK(nodes.members.size() == 3);
  CHECK(nodes.holders.empty());
  REQUIRE(nodes.directives.size() == 1);
  CHECK(nodes.directives[0].subject == "n2");

  const auto db = partial_status(*s, known, s->now(), status_scope::records, "db");
  REQUIRE(db.holders.size() == 1);
  CHECK(db.holders[0].node.text == "n3");
  CHECK(db.failures.empty());
  CHECK(db.directives.size() == 1);

  const auto web = partial_status(*s, known, s->now(), status_scope::records, "web");
  CHECK(web.failures.size() == 1);
  CHECK(web.directives.size() == 2);
}

TEST_CASE("an excerpt has the resources that an ID stands for, and their groups") {
  auto c = of({plain("a"), plain("b"), plain("db"), plain("other")});
  c.groups.push_back({.name = config::group_name{"g"},
                      .members = {resource_name{"a"}, resource_name{"b"}},
                      .clone = {},
                      .clone_id = "all"});
  c.resources.at(2).clone_id = "ms-db";
  auto ip = plain("ip");
  ip.clone = config::clone_options{.max = 2};
  config::add_numbered(c, ip);
  const auto resources_for = [&](const std::string& id) {
    std::string out;
    for (const auto& r : excerpt_of(c, id).resources) out += r.name.text + " ";
    return out;
  };
  for (const std::string id : {"a", "b:1", "g", "g-clone", "all"}) CHECK(resources_for(id) == "a b ");
  for (const std::string id : {"db", "db:0", "db-clone", "ms-db"}) CHECK(resources_for(id) == "db ");
  for (const std::string id : {"ip", "ip:1", "ip-clone"}) CHECK(resources_for(id) == "ip:0 ip:1 ");
  CHECK(resources_for("nothing").empty());
  CHECK(excerpt_of(c, "a").groups.size() == 1);
  CHECK(excerpt_of(c, "db").groups.empty());
}

} // namespace troupe::console::partial_status_test

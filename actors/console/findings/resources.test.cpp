#include "actors/cluster/testing/storage_script.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/testing/planned.hpp"
#include "messages/findings/published.hpp"
#include "messages/findings/testing.hpp"

namespace troupe::console::resource_findings_test {

using command::directive_kind;
using supervisor::ready_test::lines, supervisor::ready_test::ordered, supervisor::ready_test::plain;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"};

// db may run on `allowed`. vip and web need it, and mail needs nothing.
config::cluster shop_on(const std::vector<node_name>& allowed) {
  auto c = supervisor::ready_test::of({plain("db"), plain("mail"), plain("vip"), plain("web")});
  c.devices = {cluster::test::power_switch()};
  c.orders = {ordered("db", "vip"), ordered("vip", "web")};
  c.colocations = {{"vip", {}, "db", {}, score::infinity()}, {"web", {}, "vip", {}, score::infinity()}};
  c.locations = {{"db", allowed.front(), score{100}}, {"mail", n3, score{100}}};
  for (const auto& node : {n1, n2, n3})
    if (!std::ranges::contains(allowed, node)) c.locations.push_back({"db", node, score::minus_infinity()});
  for (auto& r : c.resources) r.monitored = false;
  return c;
}

struct shop : supervisor::ready_test::planned {
  explicit shop(const std::vector<node_name>& allowed = {n1, n2, n3}, void (*change)(config::cluster&) = nullptr)
    : planned([&] {
      auto c = shop_on(allowed);
      if (change != nullptr) change(c);
      return c;
    }()) {
    converge();
  }
  void place() {
    if (auto news = scheduler::changed(scheduler::place_cluster(s).items, s); !news.empty())
      REQUIRE(say(command::assigned{std::move(news)}) == refusal::none);
    ready.begin(s);
  }
  void converge() {
    place();
    settle();
  }
  void request(command::directive d) {
    REQUIRE(operator_says(std::move(d)) == refusal::none);
    converge();
  }
  [[nodiscard]] std::vector<problem> problems() const {
    const node_status view{
        .node = n3, .session = session_id{1}, .cluster = whole_status(s, clock), .replica = {part::leader, n3}};
    auto all = assess_health(view).problems;
    std::erase_if(all, [](const problem& p) { return p.label == urgency::notice; });
    return all;
  }
  // "cause < consequence, consequence; cause"
  [[nodiscard]] std::string outline() const {
    std::string out;
    for (const auto& p : problems()) {
      out += (out.empty() ? "" : "; ") + signature_of(p.cause);
      for (const auto& f : p.consequences) out += (&f == p.consequences.data() ? " < " : ", ") + signature_of(f);
    }
    return out;
  }
  [[nodiscard]] std::string cause(const char* r) const {
    const auto found = diagnosis::cluster_diagnosis(s).root_cause(resource_name{r});
    return found ? text_of(cause_of(*found)) : "";
  }
};

TEST_CASE("resources: those that can run nowhere are listed under the root cause") {
  shop c({n1});
  REQUIRE(c.outline() == "");
  SUBCASE("a stopped dependency") {
    c.request({directive_kind::target_role, "db", false, config::role::stopped});
    CHECK(c.outline() == "dependency-stopped db [db] < resources-blocked db [vip web]");
    CHECK(c.cause("web") == "db is stopped. Run `troupe start db`.");
    CHECK(answer_plan(c.s, {}, n1).others ==
          lines{"vip stays stopped: db is stopped", "web stays stopped: db is stopped"});
  }
  SUBCASE("a standby") {
    c.request({directive_kind::standby, "n1"});
    CHECK(c.outline() == "no-eligible-node db [db] < resources-blocked [vip web]");
    CHECK(c.problems().at(0).cause.what == "db is stopped: no node is eligible, because n1 is in standby");
    CHECK(c.problems().at(0).cause.next_command == "troupe unstandby n1");
    CHECK(c.cause("web") == "n1 is in standby. Run `troupe unstandby n1`.");
  }
  SUBCASE("a ban") {
    c.request({.kind = directive_kind::ban, .subject = "db", .node = n1});
    CHECK(c.cause("web") == "db is banned from n1. Run `troupe unban db n1`.");
  }
  SUBCASE("an unclean node, and then an offline one") {
    c.lose("n1");
    c.place();
    CHECK(c.cause("db") == "db may still be active on n1.");
    c.attempt("n1");
    REQUIRE(c.prove("n1") == refusal::none);
    c.converge();
    CHECK(c.outline().starts_with("node-fenced n1 < resources-blocked [db vip web]"));
    CHECK(c.cause("web") == "n1 is offline.");
  }
  CHECK(c.cause("mail") == "");
}

TEST_CASE("resources: a failure stays visible during the retry, and is a problem of its own") {
  shop c;
  c.monitor_fails("mail", "n3");
  CHECK(c.outline() == "resource-failed n3 mail < action-scheduled mail");
  c.go();
  CHECK(c.outline() == "resource-failed n3 mail < action-running n3 mail");
  c.end("mail", "n3");
  c.go();
  c.end("mail", "n3", command::act_end::failed, 1);
  CHECK(c.outline() == "start-failed n3 mail < action-scheduled mail");
  CHECK(c.cause("mail") == "mail failed to start on n3. Run `troupe cleanup mail`.");
  c.lose("n1");
  CHECK(c.outline().contains("resources-blocked n1 [db vip web]"));
  CHECK(c.outline().contains("; start-failed n3 mail"));
}

TEST_CASE("resources: an action is running, overdue or unknown") {
  shop c;
  c.stop("mail", "n3");
  CHECK(c.outline() == "action-running n3 mail");
  c.clock += std::chrono::seconds{25};
  CHECK(c.outline() == "action-overdue n3 mail < action-running n3 mail");
  REQUIRE(c.say(command::detach{n3, c.session("n3"), c.clock + std::chrono::minutes{1}}, "n3") == refusal::none);
  CHECK(c.outline().contains("action-unknown n3 mail"));
  CHECK_FALSE(c.outline().contains("action-overdue"));
}

TEST_CASE("resources: one that runs twice comes first") {
  shop c;
  REQUIRE(c.operator_says(command::cleanup{resource_name{"mail"}}) == refusal::none);
  c.probe("n2", "mail", command::finding::started);
  CHECK(c.outline().starts_with("multiple-active mail [n2 n3]"));
  CHECK(c.problems().at(0).cause.how == severity::danger);
  REQUIRE(c.operator_says(command::directive{directive_kind::maintenance, "mail"}) == refusal::none);
  CHECK(c.outline().starts_with("multiple-active-unmanaged mail"));
}

TEST_CASE("resources: a move that has no effect names its obstacle") {
  shop c({n1, n2});
  const auto move_to = [&](const node_name& node) {
    c.request({.kind = directive_kind::move, .subject = "db", .to = node});
    return c.problems().at(0).cause;
  };
  SUBCASE("a constraint") {
    CHECK(signature_of(move_to(n3)) == "move-blocked n3 db db");
  }
  SUBCASE("maintenance") {
    c.request({directive_kind::maintenance, "n2"});
    CHECK(move_to(n2).what == "Cannot move db to n2: n2 is in maintenance");
  }
  SUBCASE("a standby") {
    c.request({directive_kind::standby, "n2"});
    CHECK(signature_of(move_to(n2)) == "move-target-standby n2 db db");
  }
  SUBCASE("a ban") {
    c.request({.kind = directive_kind::ban, .subject = "db", .node = n2});
    CHECK(move_to(n2).next_command == "troupe unban db n2");
  }
}

TEST_CASE("resources: a move to an offline node") {
  shop c;
  REQUIRE(c.say(command::detach{n2, c.session("n2"), c.clock + std::chrono::minutes{1}}, "n2") == refusal::none);
  REQUIRE(c.operator_says(command::directive{.kind = directive_kind::move, .subject = "mail", .to = n2}) ==
          refusal::none);
  CHECK(c.outline().contains("move-target-offline n2 mail mail"));
}

TEST_CASE("resources: a failed promotion leads the problem of a missing primary") {
  shop c;
  auto next = shop_on({n1});
  next.resources.resize(2);
  next.orders.clear();
  next.colocations.clear();
  auto& sql = next.resources.emplace_back(plain("sql"));
  sql.promotable.emplace();
  sql.target = config::role::promoted;
  sql.monitored = false;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), next}) == refusal::none);
  CHECK(c.outline().contains("placement-pending sql [sql]"));
  for (const auto* node : {"n1", "n2", "n3"}) c.probe(node, "sql");
  c.converge();
  CHECK(c.outline() == "not-promoted sql; primary-undecided sql");
  c.act(config::action::promote, "sql", "n2");
  c.end("sql", "n2", command::act_end::failed, 1);
  CHECK(c.outline().starts_with("promote-failed n2 sql"));
}

TEST_CASE("resources: of overlapping maintenances, the widest is named") {
  shop c;
  c.request({directive_kind::maintenance, "mail"});
  c.monitor_fails("mail", "n3");
  CHECK(c.outline() == "down-in-maintenance n3 mail mail [mail]");
  for (const std::string subject : {"n3", ""}) {
    c.request({directive_kind::maintenance, subject});
    const auto command = lifting(directive_kind::maintenance, subject);
    CHECK(c.problems().at(0).cause.next_command == command);
    CHECK(c.cause("mail").ends_with("Run `" + command + "`."));
  }
}

TEST_CASE("resources: a stop that waits for the end of a maintenance says so") {
  shop c;
  c.request({directive_kind::maintenance, "web"});
  c.request({directive_kind::target_role, "db", false, config::role::stopped});
  CHECK(c.cause("db") == "web is in maintenance. Run `troupe maintenance off web`.");
  CHECK(c.outline().ends_with("; resource-waiting db [db vip]"));
}

TEST_CASE("resources: one that still runs on a node in maintenance is not called stopped") {
  shop c;
  c.request({directive_kind::maintenance, "n3"});
  c.request({directive_kind::target_role, "mail", false, config::role::stopped});
  CHECK(c.cause("mail") == "n3 is in maintenance. Run `troupe maintenance off n3`.");
  CHECK(c.outline() == "resource-waiting mail [mail]");
}

TEST_CASE("resources: a stopped resource is no cause if the order does not need it to run") {
  const auto with_alternative = [](config::cluster& c) {
    c.orders.emplace_back(ordered("web", "mail")).or_first = {"db"};
  };
  const auto after_stop = [](config::cluster& c) {
    c.orders.emplace_back(ordered("web", "mail")).first_action = config::action::stop;
    c.orders.back().symmetrical = false;
  };
  for (const auto change : {+with_alternative, +after_stop}) {
    shop c({n1}, change);
    c.request({directive_kind::target_role, "web", false, config::role::stopped});
    for (const auto& node : {n1, n2, n3}) c.request({.kind = directive_kind::ban, .subject = "mail", .node = node});
    CHECK(c.cause("mail").starts_with("mail is banned from n"));
  }
}

TEST_CASE("resources: the alert about a wait names the resource and the cause") {
  const shop c;
  const resource_name mail{"mail"};
  node_status view{
      .node = n3, .session = session_id{1}, .cluster = whole_status(c.s, c.clock), .replica = {part::leader, n3}};
  auto& line = *std::ranges::find(view.cluster->services, mail, &service_line::resource);
  line.now = service_state::waits;
  line.cause = resource_cause{"waiting", mail, n3, "n3 is busy", ""};
  const auto all = flattened(assess_health(view).problems);
  const auto waits = std::ranges::find(all, finding_kind::resource_waiting, &finding::kind);
  REQUIRE(waits != all.end());
  CHECK(describe(from_published({}, to_published(*waits))).what == "mail is waiting, because n3 is busy");
}

TEST_CASE("requests: only what the request has to change is an obstacle") {
  shop c({n1, n2}, [](config::cluster& with) {
    with.orders.clear();
    with.colocations.clear();
    with.groups = {{config::group_name{"front"}, {db, resource_name{"vip"}}, {}}};
  });
  const auto obstacle = [&](const command::directive& d) {
    const auto found = diagnosis::cluster_diagnosis(c.s).obstacle(d);
    return found ? cause_of(*found).what : "";
  };
  const command::directive move{.kind = directive_kind::move, .subject = "front", .to = n2};
  c.request({directive_kind::target_role, "vip", false, config::role::stopped});
  CHECK(obstacle(move) == "");
  c.request({directive_kind::maintenance, "n3"});
  CHECK(obstacle({.kind = directive_kind::ban, .subject = "front", .node = n3}) == "");
  CHECK(obstacle({.kind = directive_kind::ban, .subject = "mail", .node = n3}) == "n3 is in maintenance");
  c.request({directive_kind::target_role, "front", false, config::role::stopped});
  CHECK(obstacle(move) == "db is stopped");
}

} // namespace troupe::console::resource_findings_test

#include "agents/systemd/unit_watch.hpp"

#include "agents/systemd/shutdown_order.hpp"

#include <doctest/doctest.h>

namespace troupe::unit_watch_test {

using names = std::set<resource_name>;
const resource_name web{"web"}, db{"db"}, box{"box"};

agents::systemd::unit_watch watch_of_three() {
  config::cluster c;
  for (const auto& [name, agent] : {std::pair{web, config::agent_ref{"systemd", "", "nginx"}},
                                    {db, {"ocf", "heartbeat", "pgsql"}},
                                    {box, {"ocf", "troupe", "container"}}}) {
    c.resources.emplace_back().name = name;
    c.resources.back().agent = agent;
  }
  agents::systemd::unit_watch watch;
  watch.watch(c);
  return watch;
}

bool any(const resource_name&) {
  return true;
}

TEST_CASE("one call asks about all resources that are not held, and none if all are") {
  auto watch = watch_of_three();
  const auto arguments = watch.ask([](const resource_name& r) { return r != db; }).value().arguments;
  CHECK(std::vector(arguments.end() - 4, arguments.end()) ==
        std::vector<std::string>{"--", "docker-*.scope", "libpod-*.scope", "nginx.*"});
  CHECK_FALSE(watch.ask([](const resource_name&) { return false; }).has_value());
}

TEST_CASE("a unit is a hint when it is new, has changed its state, or its resource had an action") {
  auto watch = watch_of_three();
  const auto* starting = "nginx.service loaded activating start-pre start Web\nlibpod-1.scope loaded active running\n";
  for (int i = 0; i < agents::systemd::hints_per_unit; ++i)
    CHECK(watch.take(starting, any).suspects == names{box, web});
  CHECK(watch.take(starting, any).suspects.empty());
  watch.forget(box);
  CHECK(watch.take(starting, any).suspects == names{box});
  const auto news = watch.take("nginx.service loaded active running\npostgresql.socket loaded active listening\n", any);
  CHECK(news.suspects == names{db, web});
}

TEST_CASE("orders against Pacemaker are copied, but not the dependencies of an installed Pacemaker") {
  auto programs_after = [](const std::string& load) {
    agents::systemd::order_copy copy(false);
    copy.ended(agents::exited{
        0, false, "LoadState=" + load + "\nAfter=a.service b.scope c.scope\n\nLoadState=loaded\nAfter=c.scope\n", {}});
    std::vector<std::string> out;
    for (; copy.next(); copy.ended(agents::exited{})) out.push_back(copy.next()->arguments.back());
    return out;
  };
  const std::string scope = "/run/systemd/transient/b.scope.d/zz-troupe-order.conf";
  CHECK(programs_after("loaded") == std::vector<std::string>{scope, "daemon-reload"});
  CHECK(programs_after("not-found") ==
        std::vector<std::string>{scope, "/run/systemd/system/a.service.d/zz-troupe-order.conf", "daemon-reload"});
}

TEST_CASE("each scope of a container is ordered once") {
  agents::systemd::order_copy copy(true);
  CHECK(copy.next().value().arguments.back() == "docker-*.scope");
  const auto* shown = "LoadState=not-found\n\nLoadState=loaded\nAfter=docker-1.scope\n\n"
                      "Id=docker-2.scope\nLoadState=loaded\n\nId=docker-1.scope\nLoadState=loaded\n";
  copy.ended(agents::exited{0, false, shown, {}});
  CHECK(copy.next().value().arguments.back() == "/run/systemd/transient/docker-2.scope.d/zz-troupe-order.conf");
  CHECK(copy.next().value().input.ends_with("Before=trouped.service\n"));
  copy.ended(agents::exited{});
  CHECK(copy.next().value().arguments.back() == "daemon-reload");
}

TEST_CASE("Docker's daemon is ordered itself, unless that would be a cycle") {
  const auto next_after = [](const std::string& unit) {
    agents::systemd::order_copy copy(true);
    CHECK(std::ranges::count(copy.next().value().arguments, "docker.service") == 1);
    const std::string shown = "LoadState=not-found\n\nLoadState=loaded\n\nId=docker.service\nLoadState=loaded\nAfter=";
    copy.ended(agents::exited{0, false, shown + unit + "\n", {}});
    return copy.next() ? copy.next()->arguments.back() : "";
  };
  CHECK(next_after("containerd.service") == "/run/systemd/system/docker.service.d/zz-troupe-order.conf");
  CHECK(next_after("multi-user.target").empty());
}

} // namespace troupe::unit_watch_test

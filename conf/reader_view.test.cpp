#include "conf/reader_view.hpp"

#include "messages/config/secret_reference.hpp"

#include <doctest/doctest.h>

namespace troupe::reader_view_test {

using words = std::vector<std::string>;

config::agent_ref ip_agent() {
  return {"ocf", "heartbeat", "IPaddr2"};
}

config::cluster with_value(const std::string& value) {
  config::cluster c;
  auto& r = c.resources.emplace_back();
  r.name = resource_name{"app"};
  r.agent = {"ocf", "own", "app"};
  r.params = {{"dsn", config::secret_reference("db")}, {"ip", value}};
  r.check.emplace().http = "http://localhost/" + value;
  r.tracks.emplace_back().command = {"/bin/ping", value};
  r.hooks.emplace_back().command = {"/bin/tell", value};
  r.drill.emplace().command = {"/bin/try", value};
  c.devices.emplace_back().params = {{"ip", "10.0.9.1"}, {"login", value}};
  auto& alert = c.alerts.emplace_back();
  alert.params = {{"X-Team", value}};
  alert.recipients = {value};
  return c;
}

TEST_CASE("a reader sees names, programs and the listed values") {
  const auto shown = conf::reader_view(with_value("one"));
  CHECK(shown == conf::reader_view(with_value("two")));
  CHECK(shown.resources[0].params == config::parameters{{"dsn", config::secret_reference("db")}, {"ip", "(secret)"}});
  CHECK(shown.resources[0].check.value_or(config::health_check{}).http == "http://localhost/(secret)");
  CHECK(shown.resources[0].hooks[0].command == words{"/bin/tell", "(secret)"});
  CHECK(shown.devices[0].params.at("ip") == "10.0.9.1");
  CHECK(conf::has_hidden_values(shown));
  CHECK_FALSE(conf::has_hidden_values(with_value("one")));

  auto address = with_value("10.0.0.1");
  address.resources[0].agent = ip_agent();
  CHECK(conf::reader_view(address).resources[0].params.at("ip") == "10.0.0.1");
}

TEST_CASE("a reader's plan does not depend on a guess, also with another agent") {
  const auto active = with_value("right");
  CHECK(conf::with_active_values(with_value("wrong"), active) == active);
  auto guess = with_value("wrong");
  guess.resources[0].agent = ip_agent();
  const auto planned = conf::with_active_values(guess, active);
  CHECK(planned.resources[0].params == active.resources[0].params);
  CHECK(planned.resources[0].agent == ip_agent());
}

TEST_CASE("a reader sees that a hidden value has changed, and no part of it") {
  const auto shown = [](const char* details) { return conf::without_hidden_changes(details, ip_agent()); };
  CHECK(shown("params.ip: a -> b, params.x: a -> b, priority: 1 -> 2") ==
        "params.ip: a -> b, params.x changed, priority: 1 -> 2");
  CHECK(shown(R"(params."a.b": "x\", y: z" -> unset, params.c changed)") ==
        R"(params."a.b" changed, params.c changed)");
  CHECK(shown("priority: 1 -> 2, par...tail of a value, stickiness: 1 -> 2") == "priority: 1 -> 2, par...");
}

} // namespace troupe::reader_view_test

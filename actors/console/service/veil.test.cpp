#include "actors/console/service/veil.hpp"

#include <doctest/doctest.h>

namespace troupe::veil_test {

using namespace console;

TEST_CASE("who may only look sees no password, neither in the configuration nor in what an agent said") {
  config_answer told;
  config::fence_device power;
  power.params = {{"ip", "10.0.0.9"}, {"password", "hunter2"}};
  told.configuration.devices = {power};
  conf::secrets known;
  known.learn(told.configuration);

  answer a = told;
  hide_secrets(a, known);
  CHECK(std::get<config_answer>(a).configuration.devices[0].params ==
        config::parameters{{"ip", "10.0.0.9"}, {"password", "(secret)"}});

  node_facts facts;
  facts.outputs.resize(1);
  facts.outputs[0].text = "login as admin with hunter2 failed";
  a = facts;
  hide_secrets(a, known);
  CHECK(std::get<node_facts>(a).outputs[0].text.empty());

  a = event_list{{{.what = "fencing of n1 failed: hunter2 is wrong",
                   .parts = {{.value = "hunter2", .cause = "hunter2"}},
                   .data = {.cause = "hunter2"}}}};
  hide_secrets(a, known);
  CHECK(std::get<event_list>(a).events[0].what == "fencing of n1 failed: (secret) is wrong");
  CHECK(std::get<event_list>(a).events[0].data.cause == "(secret)");
  CHECK(std::get<event_list>(a).events[0].parts[0] == event_data{.value = "(secret)", .cause = "(secret)"});
}

TEST_CASE("passwords are masked in the problems of a status") {
  const finding f{.cause = "password=hunter2", .what = "login failed: password=hunter2"};
  answer a = node_status{.health = health_report{{{f, {f}}}}};
  hide_secrets(a, {});
  const auto& p = std::get<node_status>(a).health->problems.at(0);
  CHECK(p.cause.what.find("hunter2") == std::string::npos);
  CHECK(p.consequences.at(0).cause.find("hunter2") == std::string::npos);
}

TEST_CASE("the output of failed agents needs the right `values`, and has its passwords masked") {
  conf::secrets known;
  known.learn_value("hunter2");
  answer a = explanation{.outputs = {{.text = "a line of the journal\nhunter2 is wrong\n"}}};
  hide_secrets(a, known);
  CHECK(std::get<explanation>(a).outputs.at(0).text == "a line of the journal\n(secret) is wrong\n");
  hide_values(a, known, {});
  CHECK(std::get<explanation>(a).outputs.empty());
}

TEST_CASE("a known password is masked in attributes and warnings, but not in the reader's own words") {
  conf::secrets known;
  known.learn_value("hunter2");
  answer a = attribute_value{"db=hunter2"};
  hide_secrets(a, known);
  CHECK(std::get<attribute_value>(a).value == "db=(secret)");

  a = plan_answer{};
  std::get<plan_answer>(a).tried = {{.warnings = {{.text = "it failed: hunter2 is wrong"}}}};
  hide_secrets(a, known);
  CHECK(std::get<plan_answer>(a).tried.at(0).warnings.at(0).text == "it failed: (secret) is wrong");

  a = failed{"there is no resource hunter2"};
  hide_secrets(a, known);
  CHECK(std::get<failed>(a).why == "there is no resource hunter2");
}

TEST_CASE("readers see the path of no URL, also if the configuration no longer has it") {
  const auto shown = [](const std::string& text) {
    answer a = event_list{{{.what = text}}};
    hide_values(a, {}, {});
    return std::get<event_list>(a).events.at(0).what;
  };
  CHECK(shown("health check http://db:81/k3y failed: status 500") ==
        "health check http://db:81/(secret) failed: status 500");
  CHECK(shown("track https://a/k3y: no response; track http://b/x/k3y") ==
        "track https://a/(secret): no response; track http://b/(secret)");
  CHECK(shown("track http://a/ and http://b:80, or http://") == "track http://a/ and http://b:80, or http://");
}

} // namespace troupe::veil_test

#include "agents/alert/call.hpp"

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <ctime>

namespace troupe::alert_call_test {

using namespace agents::alert;
using namespace std::chrono_literals;

const stamp noon{std::chrono::milliseconds{1'700'000'000'123}}; // 2023-11-14 22:13:20.123 UTC

config::alert mail() {
  config::alert a;
  a.name = config::alert_name{"mail"};
  a.program = "/opt/alert.sh";
  a.events = {config::alert_event::node};
  a.params = {{"email_sender", "troupe@example.com"}};
  a.timeout = 30s;
  return a;
}
event lost() {
  return {config::alert_event::node, log_index{42}, 1, noon, "n2", "n2 is lost", {{"desc", "lost"}, {"nodeid", "2"}}};
}

TEST_CASE("an alert program gets the node's variables, and a webhook does not") {
  const cluster_commands here{"/opt/commands", "/run/c.sock", {{"https_proxy", "p"}, {"email_sender", "node"}}};
  auto a = mail();
  auto given = call_of(a, "", trial(a, noon), "shop", here).environment;
  CHECK(given.at("https_proxy") == "p");
  CHECK(given.at("email_sender") == "troupe@example.com");
  CHECK(given.at("PATH") == "/opt/commands:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  CHECK(given.at("LC_ALL") == "C");
  a.params["LANG"] = "de_DE.UTF-8";
  CHECK_FALSE(call_of(a, "", trial(a, noon), "shop", here).environment.contains("LC_ALL"));
  a.program.clear();
  a.url = "https://chat.example.com/hook";
  given = call_of(a, "", trial(a, noon), "shop", here).environment;
  CHECK_FALSE(given.contains("https_proxy"));
  CHECK_FALSE(given.contains("TROUPE_CONTROL"));
}

TEST_CASE("a program is told as Pacemaker tells it") {
  auto c = call_of(mail(), "boss@example.com", lost(), "shop");
  CHECK(c.arguments == std::vector<std::string>{"/opt/alert.sh"});
  CHECK(c.timeout == 30s);
  for (const auto& [name, value] : std::map<std::string, std::string>{{"kind", "node"},
                                                                      {"node", "n2"},
                                                                      {"recipient", "boss@example.com"},
                                                                      {"node_sequence", "42"},
                                                                      {"timestamp_epoch", "1700000000"},
                                                                      {"timestamp_usec", "123000"},
                                                                      {"desc", "lost"}}) {
    CHECK(c.environment.at("CRM_alert_" + name) == value);
    CHECK(c.environment.at("CRM_notify_" + name) == value);
  }
  CHECK(c.environment.at("email_sender") == "troupe@example.com");
}

TEST_CASE("a web hook is told on curl's input, where no list of processes shows it") {
  auto a = mail();
  a.program.clear();
  a.url = "https://example.com/\"hook\"";
  a.params = {{"Authorization", "Bearer secret"}, {"X-Empty", ""}};
  auto e = lost();
  e.text = "n2 said \"no\"\nand left";
  auto c = call_of(a, "", e, "shop");
  CHECK(c.arguments == std::vector<std::string>{web_client, "--disable", "--config", "-"});
  CHECK(c.input.starts_with("url = \"https://example.com/\\\"hook\\\"\"\n"));
  CHECK(c.input.find("header = \"Authorization: Bearer secret\"\n") != std::string::npos);
  CHECK(c.input.find("header = \"X-Empty;\"\n") != std::string::npos); // with a ':' curl would leave it out
  CHECK(c.input.find("proto = \"=http,https\"\n") != std::string::npos);
  auto at = c.input.find("data-binary = \"") + 15;
  std::string body; // as curl reads it
  for (; c.input[at] != '"'; ++at) body += c.input[at] == '\\' ? c.input[++at] : c.input[at];
  auto read = nlohmann::json::parse(body);
  CHECK(read["text"] == e.text);
  CHECK(read["cluster"] == "shop");
  CHECK(read["facts"]["desc"] == "lost");
  CHECK(read["time"] == 1'700'000'000'123);
}

TEST_CASE("times as date writes them") {
  ::setenv("TZ", "UTC", 1);
  ::tzset();
  CHECK(time_text(noon, "") == "22:13:20.123000");
  CHECK(time_text(noon, "%H:%M:%S.%06N") == "22:13:20.123000");
  CHECK(time_text(noon, "%Y-%m-%d %3N %N %%N %%") == "2023-11-14 123 123000000 %N %");
  CHECK(time_text(noon, "%") == "%");
}

TEST_CASE("a trial has what its kind needs") {
  auto a = mail();
  a.events = {config::alert_event::resource};
  CHECK(call_of(a, "", trial(a, noon), "shop").environment.at("CRM_alert_interval") == "0");
}

TEST_CASE("a refusal is an answer about the event, not an outage") {
  using agents::exited;
  auto a = mail();
  CHECK(result_of(a, exited{}).failure.empty());
  CHECK(result_of(a, exited{1, false, "", ""}).refused);
  for (int status : {75, 127, 137}) CHECK_FALSE(result_of(a, exited{status, false, "", ""}).refused);
  CHECK_FALSE(result_of(a, exited{1, true, "", ""}).refused);
  a.program.clear();
  CHECK(result_of(a, exited{22, false, "400", ""}).refused);
  for (const char* http : {"000", "408", "429", "503"}) CHECK_FALSE(result_of(a, exited{22, false, http, ""}).refused);
}

TEST_CASE("the HTTP status decides the result of a webhook") {
  using agents::exited;
  auto a = mail();
  a.program.clear();
  CHECK(result_of(a, exited{56, false, "200", "curl: (56) Recv failure"}).failure.empty());
  CHECK(result_of(a, exited{22, false, "503", ""}).failure == "HTTP status 503");
  CHECK(result_of(a, exited{0, false, "304", ""}).failure.starts_with("HTTP status 304"));
  CHECK(result_of(a, exited{7, false, "000", "curl: (7) Failed to connect"}).failure.ends_with("Failed to connect"));
}

TEST_CASE("params replace the content type of a webhook") {
  auto a = mail();
  a.program.clear();
  CHECK(call_of(a, "", lost(), "shop").input.find("Content-Type: application/json") != std::string::npos);
  a.params = {{"content-type", "text/plain"}};
  CHECK(call_of(a, "", lost(), "shop").input.find("application/json") == std::string::npos);
}

} // namespace troupe::alert_call_test

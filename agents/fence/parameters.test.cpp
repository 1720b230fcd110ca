// What a fence agent receives, and which parameters are reported. No agent is run here.
#include "agents/fence/parameters.hpp"

#include "agents/fence/ineffective.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/fence/shutting_out.hpp"

#include <doctest/doctest.h>

namespace troupe::fence_parameters_test {

using namespace agents::fence;
using namespace std::chrono_literals;

static const agents::metadata& described() {
  static const auto parsed = agents::parse_metadata(R"(<resource-agent name="fence_x"><parameters>
    <parameter name="missing_as_off"><content type="boolean"/></parameter>
    <parameter name="own_flag"><content type="boolean" default="0"/></parameter>
    <parameter name="lanplus"><content type="boolean" default="1"/></parameter>
    <parameter name="ssh" obsoletes="secure"><content type="boolean" default="1"/></parameter>
    <parameter name="ssl"><content type="boolean"/></parameter>
    <parameter name="ssl_insecure"><content type="boolean"/></parameter>
    <parameter name="ssl_secure"><content type="boolean"/></parameter>
    <parameter name="skip_os_shutdown"><content type="string" default="true"/></parameter>
    <parameter name="method"><content type="string" default="onoff"/></parameter>
    <parameter name="plug" obsoletes="port"><content type="string"/></parameter>
    <parameter name="delay"><content type="second" default="0"/></parameter>
    </parameters></resource-agent>)");
  return *parsed;
}

// The agent's input for `monitor`, without the line of the action.
static std::string sent(config::parameters params, const agents::metadata* m) {
  call_of c;
  c.what = action::monitor;
  c.params = std::move(params);
  c.described = m;
  auto input = call({}, c)->input;
  return input.substr(input.find('\n') + 1);
}

static config::fence_device device_with(config::parameters params) {
  config::fence_device d;
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}};
  d.params = std::move(params);
  return d;
}

static std::string names_in(const std::vector<ineffective_parameter>& found) {
  std::string out;
  for (const auto& p : found) out += (out.empty() ? "" : " ") + p.name + (p.unsafe ? "!" : "");
  return out;
}

static std::string reported(config::parameters params, const agents::metadata* m = &described()) {
  return names_in(ineffective_parameters(device_with(std::move(params)), m));
}

TEST_CASE("a false flag is omitted in every spelling, with and without metadata") {
  for (const auto* m : {&described(), static_cast<const agents::metadata*>(nullptr)})
    for (const std::string name : {"missing_as_off", "missing-as-off"}) {
      for (const char* no : {"false", "False", "0", "no", "OFF", "\"false\"", "false "})
        CHECK(sent({{name, no}}, m) == "");
      CHECK(sent({{name, "true"}}, m) == name + "=true\n");
    }
  CHECK(sent({{"own_flag", "0"}}, &described()) == "");
  CHECK(sent({{"own_flag", "false"}}, nullptr) == "");
}

TEST_CASE("a false value is passed to an agent that reads it") {
  CHECK(sent({{"lanplus", "false"}, {"skip_os_shutdown", "false"}}, &described()) ==
        "lanplus=false\nskip_os_shutdown=false\n");
  CHECK(sent({{"delay", "0"}, {"lanplus", "false"}, {"password", "no"}}, nullptr) ==
        "delay=0\nlanplus=false\npassword=no\n");
}

TEST_CASE("a false ssl_insecure verifies the certificate, and does not turn TLS off") {
  CHECK(sent({{"ssl_insecure", "false"}}, &described()) == "ssl=1\n");
  CHECK(sent({{"ssl_insecure", "false"}, {"ssl", "false"}}, &described()) == "");
}

TEST_CASE("a password is sent over TLS, unless ssl is false") {
  CHECK(sent({{"password", "x"}}, &described()) == "password=x\nssl=1\n");
  CHECK(sent({{"passwd_script", "/x"}}, &described()) == "passwd_script=/x\nssl=1\n");
  CHECK(sent({{"password", "x"}, {"ssl", "ja"}}, &described()) == "password=x\nssl=1\n");
  CHECK(sent({{"password", "x"}, {"ssl_insecure", "true"}}, &described()) == "password=x\nssl_insecure=true\n");
  CHECK(sent({{"password", "x"}, {"ssl", "false"}}, &described()) == "password=x\n");
}

TEST_CASE("each parameter without its effect is reported") {
  CHECK(reported(
            {{"method", "onoff"}, {"lanplus", "0"}, {"missing_as_off", "no"}, {"action", "reboot"}, {"delay", "9"}}) ==
        "");
  CHECK(reported({{"action", "off"}, {"method", "Cycle"}, {"pcmk_delay_max", "9"}}, nullptr) ==
        "action method pcmk_delay_max");
  CHECK(reported({{"ssh", "false"}}) == "ssh");
  CHECK(reported({{"secure", "false"}, {"ssh", "true"}}) == "secure");
  CHECK(reported({{"own_flag", "ja"}}) == "own_flag");
  CHECK(reported({{"ssl_secure", "false"}}) == "ssl_secure");
  CHECK(reported({{"ssl", "false"}, {"ssl_insecure", "true"}}) == "ssl");
  CHECK(reported({{"plug", "1"}, {"port", "2"}}) == "port");
  CHECK(reported({{"delay", "600"}}) == "delay");
  CHECK(names_in(unknown_parameters(device_with({{"colour", "red"}, {"own-flag", "1"}}), described())) == "colour");

  auto overridden = device_with({{"port", "2"}});
  overridden.plugs = {{node_name{"n1"}, "3"}};
  CHECK(names_in(ineffective_parameters(overridden, &described())) == "port");
}

TEST_CASE("a default of the agent that cannot be honoured is reported") {
  auto other = described();
  for (auto& p : other.parameters) {
    if (p.name == "method") p.usual = "cycle";
    if (p.name == "delay") p.usual = "5";
    if (p.name == "missing_as_off") p.usual = "1";
  }
  CHECK(reported({{"missing_as_off", "false"}}, &other) == "missing_as_off! delay method");
  CHECK(reported({{"method", "onoff"}, {"delay", "5"}}, &other) == "");
}

TEST_CASE("the configured waits are read as the agent reads them") {
  CHECK(configured_waits({{"delay", "\"10\""}, {"power-wait", "+4"}, {"login_timeout", "60"}}) == 14s);
}

TEST_CASE("a bare metal machine of Google Cloud gives no power proof") {
  CHECK_FALSE(unfit(device_with({{"baremetalsolution", "true"}}), nullptr).empty());
  CHECK(unfit(device_with({{"baremetalsolution", "false"}}), nullptr).empty());
}

TEST_CASE("network fencing in Azure is no power proof") {
  config::fence_device d;
  d.agent = "fence_azure_arm";
  CHECK(unfit(d, nullptr).empty());
  for (const char* name : {"network-fencing", "network_fencing"}) {
    for (const char* enabled : {"1", "on", "True", "\"yes\""}) {
      d.params = {{name, enabled}};
      CHECK_FALSE(unfit(d, nullptr).empty());
    }
    d.params = {{name, "False"}};
    CHECK(unfit(d, nullptr).empty());
    CHECK(sent(d.params, nullptr) == "");
  }
}

TEST_CASE("network fencing in AWS is no power proof, even with an asynchronous power-off") {
  config::fence_device d;
  d.agent = "fence_aws_vpc_net";
  d.params = {{"onfence_poweroff", "1"}};
  CHECK_FALSE(unfit(d, nullptr).empty());
}

} // namespace troupe::fence_parameters_test

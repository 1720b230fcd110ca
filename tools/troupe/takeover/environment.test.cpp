#include "tools/troupe/takeover/environment.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::cli::takeover::environment_test {

using agents::variable_map;
using sentences = std::vector<std::string>;

const std::string usual_limits =
    "LimitNOFILE=524288\nLimitNOFILESoft=1024\nDefaultLimitNOFILE=524288\nDefaultLimitNOFILESoft=1024\n";

std::string script_output(const std::vector<std::string>& entries, const std::string& rest = usual_limits) {
  std::string out = "Authorized use only\npacemaker-variables=";
  for (const auto& each : entries) {
    for (char c : each) out += fmt::format("{:02x}", static_cast<unsigned char>(c));
    out += "00";
  }
  return out + "\n" + rest;
}

TEST_CASE("takeover: the operator's variables are carried over, and those of the unit are not") {
  const auto found = parse_environment(script_output(
      {"https_proxy=http://u:p@proxy?a=b", "TEXT=two\nlines", "EMPTY=", "INVOCATION_ID=1", "NOTIFY_SOCKET=/run/n",
       "PCMK_debug=yes", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", "HA_SBIN_DIR=/x", "OLD=\xe9"}));
  REQUIRE(found);
  CHECK(found->variables ==
        variable_map{{"EMPTY", ""}, {"TEXT", "two\nlines"}, {"https_proxy", "http://u:p@proxy?a=b"}});
  CHECK(found->limits.empty());
  const auto report = environment_report("n1", "", *found);
  CHECK(report.carried == sentences{"Variables for [environment] in node.toml on n1: EMPTY, TEXT, https_proxy"});
  CHECK(report.lost ==
        sentences{"Agents on n1 will not get Pacemaker's variable HA_SBIN_DIR: Troupe sets this variable itself",
                  "Agents on n1 will not get Pacemaker's variable OLD: the value is not UTF-8"});
  CHECK(parse_environment(script_output({"PATH=/opt/bin:/bin"}))->variables == variable_map{{"PATH", "/opt/bin:/bin"}});
  CHECK(parse_environment(script_output({"PATH=/opt/bin::.:/bin:$PATH"}))->variables ==
        variable_map{{"PATH", "/opt/bin:/bin"}});
}

TEST_CASE("takeover: limits that differ from systemd's defaults are carried over") {
  const auto found = parse_environment(
      script_output({}, "pacemaker-umask=026\nLimitNOFILE=524288\nLimitNOFILESoft=2000\nDefaultLimitNOFILE=524288\n"
                        "DefaultLimitNOFILESoft=1024\nLimitMEMLOCK=infinity\nLimitMEMLOCKSoft=infinity\n"
                        "DefaultLimitMEMLOCK=65536\nDefaultLimitMEMLOCKSoft=65536\n"));
  REQUIRE(found);
  CHECK(found->limits == variable_map{{"LimitMEMLOCK", "infinity"}, {"LimitNOFILE", "2000:524288"}});
  CHECK(found->umask == "026");
  CHECK(install_limits_script(*found).find("[Service]\nLimitMEMLOCK=infinity\nLimitNOFILE=2000:524288\n") !=
        std::string::npos);
}

TEST_CASE("takeover: incomplete output is no environment") {
  CHECK(parse_environment("").value() == node_environment{});
  CHECK_FALSE(parse_environment(usual_limits));
  CHECK_FALSE(parse_environment(script_output({"A=b"}, "")));
  CHECK_FALSE(parse_environment("pacemaker-variables=413\n" + usual_limits));
  CHECK_FALSE(parse_environment("pacemaker-variables=41zz\n" + usual_limits));
}

TEST_CASE("takeover: node.toml is extended, and keeps what it has") {
  const node_environment found{{{"A", "say \"a\""}, {"B", "b"}}, {}, {}, "026"};
  const auto extended = with_environment("name = 'n1'\n[watchdog]", found).value();
  CHECK(extended ==
        "agent-umask = \"026\"\nname = 'n1'\n[watchdog]\n[environment]\nA = \"say \\\"a\\\"\"\nB = \"b\"\n");
  CHECK(with_environment(extended, found).value() == extended);

  const std::string own = "agent-umask = '077'\n[environment] # ours\nA = 'own'\n[watchdog]\n";
  CHECK(with_environment(own, found).value() ==
        "agent-umask = '077'\n[environment] # ours\nB = \"b\"\nA = 'own'\n[watchdog]\n\n");
  CHECK(
      environment_report("n1", own, found).lost ==
      sentences{"A has another value in node.toml on n1 than under Pacemaker. Agents will get the value from node.toml",
                "Agents on n1 will get the umask 077 from node.toml. Under Pacemaker it is 026"});
  CHECK(with_environment("environment = { A = 'own' }\n", found).error().text ==
        "cannot add variables to `environment` in node.toml. Add them yourself: B");
}

} // namespace troupe::cli::takeover::environment_test

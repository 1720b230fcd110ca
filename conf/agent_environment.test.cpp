#include "conf/agent_environment.hpp"

#include "conf/node_file.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::agent_environment_test {

const std::string head = "name = \"n1\"\nlisten = [\"10.0.0.1:5410\"]\n";

std::string errors_in(const std::string& rest) {
  diagnostics found;
  return parse_node_file(head + rest, found) ? "" : found.text("f");
}

bool is_refused(const std::string& rest, const std::string& message) {
  return errors_in(rest).find(message) != std::string::npos;
}

TEST_CASE("node.toml: variables and the umask of agents") {
  diagnostics found;
  const auto read =
      parse_node_file(head + "agent-umask = '027'\n[environment]\nno_proxy = ''\nPATH = '/opt/bin:/bin'\n", found);
  REQUIRE(read);
  CHECK(read->environment == std::map<std::string, std::string>{{"PATH", "/opt/bin:/bin"}, {"no_proxy", ""}});
  CHECK(read->agent_umask == 027);
  CHECK(parse_node_file(head, found)->agent_umask == 022);
}

TEST_CASE("node.toml: variables that cannot work are refused") {
  for (const std::string name : {"LC_ALL", "OCF_ROOT", "OCF_RESKEY_CRM_meta_timeout", "CRM_alert_rc", "TROUPE_CONTROL"})
    CHECK(is_refused("[environment]\n" + name + " = 'x'\n", "environment." + name + ": Troupe sets this variable"));
  for (const std::string name : {"''", "1st", "a-b", "'a=b'"})
    CHECK(is_refused("[environment]\n" + name + " = 'x'\n", "is not a variable name"));
  for (const std::string directories : {"", "/bin:", "/opt/bin:$PATH", "bin", "/bin::/sbin"})
    CHECK(is_refused("[environment]\nPATH = '" + directories + "'\n", "not an absolute path"));
  CHECK(is_refused("[environment]\nPORT = 5\n", "environment.PORT: must be a string"));
  CHECK(is_refused("environment = ['A=b']\n", "environment: must be a table"));
  for (const std::string mode : {"22", "'22'", "'088'"})
    CHECK(is_refused("agent-umask = " + mode + "\n", "agent-umask: is not a umask"));
}

TEST_CASE("node.toml: the limits of [environment]") {
  std::string full = "[environment]\n";
  for (std::size_t i = 0; i < max_variables; ++i) full += "V" + std::to_string(i) + " = ''\n";
  CHECK(errors_in(full).empty());
  CHECK(is_refused(full + "MORE = ''\n", "257 variables"));
  CHECK(errors_in("[environment]\nA = '" + std::string(max_variable_value, 'x') + "'\n").empty());
  CHECK(is_refused("[environment]\nA = '" + std::string(max_variable_value + 1, 'x') + "'\n", "environment.A"));
}

TEST_CASE("node.toml for a report has no value of a variable, however it is written") {
  for (const std::string written :
       {"[environment]\nKEY = 'hidden' # was hidden\n", "environment.KEY = '''\nhidden\n'''\n",
        "environment = { KEY = 'hidden' }\n", "[environment]\nKEY = 1.5\n"})
    CHECK(without_environment_values(head + written) == head + "environment = { KEY = \"(secret)\" }\n");
  CHECK(without_environment_values(head + "[environment]\nKEY = hidden\n").find("hidden") == std::string::npos);
  CHECK(without_environment_values(head + "# a comment\n") == head + "# a comment\n");
}

} // namespace troupe::conf::agent_environment_test

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/secrets.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::validate_hooks_test {

std::string with_hook(const std::string& hook) {
  return cluster_text::with_rest(
      "[resource.vip]\nagent = 'troupe:address'\nparams = { ip = '10.0.0.200/24' }\nhook = " + hook + "\n");
}

// The keys of all errors and warnings.
std::string reported(const std::string& text) {
  diagnostics found;
  parse_cluster_file(text, found);
  std::string out;
  for (const auto& d : found.sorted()) out += (out.empty() ? "" : " ") + d.found.key.text();
  return out;
}

TEST_CASE("a hook that could never run is reported with its key") {
  const std::string good = "{ on = ['active'], command = ['/bin/a', 'b'], user = 'nobody' }";
  CHECK(reported(with_hook(good)).empty());
  CHECK(reported(with_hook("{ on = [], command = ['/bin/a'] }")) == "resource.vip.hook.on");
  CHECK(reported(with_hook("{ on = ['fault'], command = ['a'] }")) == "resource.vip.hook.command");
  CHECK(reported(with_hook("[" + good + ", { on = ['fault'], command = ['/a'], user = 'a:b' }]")) ==
        "resource.vip.hook[1].user");
  CHECK(reported(with_hook("{ on = ['fault'], command = ['/a'], nodes = ['n9'] }")) == "resource.vip.hook.nodes");
  CHECK(reported(with_hook("{ on = ['fault'], command = ['/a', '" + std::string(mask) + "'] }")) ==
        "resource.vip.hook");
  CHECK(reported(cluster_text::with_rest("[resource.a]\nagent = 'ocf:heartbeat:Dummy'\nmonitored = false\nhook = " +
                                         good + "\n")) == "resource.a.hook");
}

TEST_CASE("a password in the arguments of a hook is masked") {
  diagnostics found;
  const auto c =
      parse_cluster_file(with_hook("{ on = ['active'], command = ['/a', '--password', 'hunter22'] }"), found);
  REQUIRE(c);
  CHECK(without_secrets(*c).resources.at(0).hooks.at(0).command.at(2) == mask);
  secrets known;
  known.learn(*c);
  CHECK(known.masked("refused hunter22") == "refused " + std::string(mask));
}

} // namespace troupe::conf::validate_hooks_test

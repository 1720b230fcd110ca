#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::validate_checks_test {

std::string refused_keys(const std::string& check) {
  diagnostics found;
  parse_cluster_file(cluster_text::with_rest(cluster_text::dummy("a", "check = { " + check + " }\n")), found);
  std::string out;
  for (const auto& d : found.sorted()) out += d.found.key.text();
  return out;
}

TEST_CASE("a health check needs exactly one valid target") {
  for (const std::string good : {"http = 'https://{node}.example.com'", "http = 'http://[::1]/a?b=c@d'",
                                 "tcp = '{address}:1'", "tcp = '[::1]:80'", "command = ['/bin/test', '']"})
    CHECK_MESSAGE(refused_keys(good) == "", good);
  CHECK(refused_keys("") == "resource.a.check");
  CHECK(refused_keys("tcp = 'a:1', http = 'http://a'") == "resource.a.check");
  for (const std::string url :
       {"a:80", "ftp://a", "http://", "http://a:0", "http://u:p@a/", "http://{adress}/", "http://a/b c"})
    CHECK_MESSAGE(refused_keys("http = '" + url + "'") == "resource.a.check.http", url);
  for (const std::string endpoint : {"80", ":80", "a:", "a:65536", "::1:80", "a/b:80"})
    CHECK_MESSAGE(refused_keys("tcp = '" + endpoint + "'") == "resource.a.check.tcp", endpoint);
  CHECK(refused_keys("command = ['true']") == "resource.a.check.command");
  CHECK(refused_keys("tcp = 'a:1', role = 'promoted'") == "resource.a.check.role");
}

} // namespace troupe::conf::validate_checks_test

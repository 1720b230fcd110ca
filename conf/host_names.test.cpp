#include "conf/host_names.hpp"

#include "conf/node_file.hpp"
#include "conf/toml/units.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::host_names_test {

result<std::string> resolve(const std::string& name) {
  if (name == "n1") return "10.0.0.1";
  if (name == "n2.example.org") return "fd00::2";
  return failure("unknown");
}

TEST_CASE("an address may have a host name, and may omit the port") {
  auto read = [](const char* text) { return text_of(parse_node_address(text, resolve).value()); };
  CHECK(read("n1") == "10.0.0.1:5410");
  CHECK(read("n2.example.org:7") == "[fd00::2]:7");
  CHECK(read("10.0.0.3") == "10.0.0.3:5410");
  CHECK(read("fd00::3") == "[fd00::3]:5410");
  CHECK(read("[fd00::3]") == "[fd00::3]:5410");
  CHECK(read("[fd00::3]:9") == "[fd00::3]:9");
}

TEST_CASE("a malformed address is never looked up") {
  for (std::string text :
       {"", ".", ":1", "10.0.1", "10.0.0.256", "5410", "0x7f", "n1:", "n1:0", "n 1", "[n1]", "a:b:1"})
    CHECK_MESSAGE(!parse_node_address(text, [](const std::string&) { return resolve("n1"); }), text);
}

TEST_CASE("an unknown name is one error, at its place") {
  diagnostics found;
  CHECK(!parse_node_file("name = 'a'\nlisten = ['n1', 'n9']\n", found, resolve));
  auto errors = found.sorted();
  std::erase_if(errors, [](const diagnostic& d) { return d.found.level != severity::error; });
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].at == position{2, 17});
}

TEST_CASE("a name stands for one address that other nodes can reach") {
  CHECK(choose_address("n1", {"fd00::1", "10.0.0.1", "127.0.1.1", "10.0.0.1"}, {}).value() == "10.0.0.1");
  CHECK(choose_address("n1", {"127.0.1.1"}, {"fe80::1%eth0", "fd00::1"}).value() == "fd00::1");
  CHECK(choose_address("localhost", {"::1", "127.0.0.1"}, {}).value() == "127.0.0.1");
  CHECK(!choose_address("n1", {"127.0.1.1"}, {}));
  CHECK(!choose_address("n1", {"127.0.1.1"}, {"10.0.0.1", "10.0.0.10"}));
}

} // namespace troupe::conf::host_names_test

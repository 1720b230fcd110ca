#include "tools/client/views/config_text.hpp"

#include "conf/cluster/cluster_file.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::config_text_test {

using namespace std::chrono_literals;

console::config_answer answered() {
  conf::diagnostics found;
  auto c = conf::parse_cluster_file(R"([cluster]
name = "shop"
[node.n1]
key = "troupe-ed25519:ZXhhbXBsZS1rZXktb2Ytbm9kZS1uMS1ub3QtcmVhbCE="
addresses = ["10.0.0.1:5410"]
[resource.ip]
agent = "ocf:heartbeat:IPaddr2"
params = { ip = "10.0.0.9" }
monitor = { interval = "10s" }
[[location]]
resource = "ip"
node = "n1"
score = 5
[fence.f]
agent = "fence_ipmilan"
targets = ["n1"]
)",
                                    found);
  REQUIRE_MESSAGE(c, found.text("f"));
  console::event e{log_index{17}, stamp{0ms}, "n2", "root (0)", reason::operator_request, "", refusal::none, {}, {}};
  return {log_index{17}, *c, e};
}

TEST_CASE("config: the version of a file is found below other comments, and in the files of released versions") {
  CHECK(base_version_of("# our cluster\n\n" + config_text(answered())) == 17);
  CHECK(base_version_of("[cluster]\r\n  #:troupe-version 18\r\n") == 18);
  CHECK(base_version_of("# ours\n# The configuration of cluster shop: version 95.\n") == 95);
  for (const auto* other : {"", "# version 95.", "[cluster]", "#:troupe-version x", "#:troupe-version 99999999999999999999"})
    CHECK_FALSE(base_version_of(other));
}

TEST_CASE("config: a file that says which version it is, since when and by whom") {
  CHECK(config_text(answered()) == R"(# The configuration of cluster shop: version 17.
# Applied 1970-01-01 00:00:00Z by root on n2.
# Comments from the applied file are not stored.
# To change it, edit this file and run `troupe apply FILE --version 17`.
#:troupe-version 17

[cluster]
name = "shop"
stickiness = 1

[node.n1]
key = "troupe-ed25519:ZXhhbXBsZS1rZXktb2Ytbm9kZS1uMS1ub3QtcmVhbCE="
addresses = ["10.0.0.1:5410"]

[resource.ip]
agent = "ocf:heartbeat:IPaddr2"
params = { ip = "10.0.0.9" }
monitor = { interval = "10s", timeout = "20s" }

[fence.f]
agent = "fence_ipmilan"
targets = ["n1"]

[[location]]
resource = "ip"
node = "n1"
score = 5
)");
}

TEST_CASE("config: what the history has forgotten is not made up") {
  auto a = answered();
  a.applied.reset();
  CHECK(config_text(a).find("\n"
                            "# The time and author of this version are no longer in this node's history.\n") !=
        std::string::npos);
  a.version = log_index{0};
  CHECK(config_text(a).find("version 0.\n"
                            "# Applied by `troupe init`.\n") != std::string::npos);
  CHECK(config_json(a)["at"].is_null());
  CHECK(config_json(a)["user"].is_null());
}

TEST_CASE("config --json says the same under the file's keys") {
  auto j = config_json(answered());
  CHECK(j["version"] == 17);
  CHECK(j["at"] == "1970-01-01 00:00:00.000Z");
  CHECK(j["node"] == "n2");
  CHECK(j["user"] == "root (0)");
  CHECK(
      j["configuration"].dump() ==
      R"({"cluster":{"name":"shop","stickiness":1},)"
      R"("node":{"n1":{"key":"troupe-ed25519:ZXhhbXBsZS1rZXktb2Ytbm9kZS1uMS1ub3QtcmVhbCE=","addresses":["10.0.0.1:5410"]}},)"
      R"("resource":{"ip":{"agent":"ocf:heartbeat:IPaddr2","params":{"ip":"10.0.0.9"},"monitor":{"interval":"10s","timeout":"20s"}}},)"
      R"("fence":{"f":{"agent":"fence_ipmilan","targets":["n1"]}},"location":[{"resource":"ip","node":"n1","score":5}]})");
}

} // namespace troupe::cli::config_text_test

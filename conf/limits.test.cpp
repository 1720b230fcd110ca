// A cluster.toml reaches each public limit, and is refused just above it.
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/keys.hpp"
#include "messages/public_limits.hpp"

#include <doctest/doctest.h>

#include <functional>

namespace troupe::conf::limits_test {

using cluster_text::dummy;
using section_maker = std::function<std::string(std::size_t)>;

// The first error, with `count` sections beside three nodes and one fence device. Empty: the file is accepted.
std::string refusal_with(std::size_t count, const section_maker& section) {
  std::string text;
  for (std::size_t i = 0; i < count; ++i) text += section(i);
  diagnostics found;
  if (parse_cluster_file(cluster_text::with_rest(text), found)) return {};
  for (const auto& each : found.sorted())
    if (each.found.level == severity::error) return each.found.what;
  return "refused without an error";
}

section_maker nodes_with(const std::string& more) {
  return [more](std::size_t i) {
    public_key key{};
    key.bytes[0] = static_cast<std::byte>(i % 256);
    key.bytes[1] = static_cast<std::byte>(1 + i / 256);
    return "[node.x" + std::to_string(i) + "]\nkey = \"" + text_of(key) +
           "\"\naddresses = [\"10.0.1.1:" + std::to_string(6000 + i) + "\"]\n" + more;
  };
}

section_maker clones_with(const std::string& more) {
  return [more](std::size_t i) {
    return dummy("r" + std::to_string(i), "clone = { max = 125, node-max = 125, numbered = true }\n" + more);
  };
}

TEST_CASE("limits: 1,024 nodes, of which 128 are not light") {
  CHECK(refusal_with(public_limits::nodes - 3, nodes_with("light = true\n")) == "");
  CHECK(refusal_with(public_limits::nodes - 2, nodes_with("light = true\n")) == "1025 entries are too many");
  CHECK(refusal_with(public_limits::full_nodes - 3, nodes_with("")) == "");
  CHECK(refusal_with(public_limits::full_nodes - 2, nodes_with("")) == "129 nodes are not light, and the limit is 128");
}

TEST_CASE("limits: 512 fence devices") {
  auto device = [](std::size_t i) {
    const auto name = "d" + std::to_string(i);
    return "[fence." + name + "]\nagent = \"fence_dummy\"\ntargets = [\"n1\"]\nparams = { ip = \"" + name + "\" }\n";
  };
  CHECK(refusal_with(public_limits::fence_devices - 1, device) == "");
  CHECK(refusal_with(public_limits::fence_devices, device) == "513 entries are too many");
}

TEST_CASE("limits: 20,000 resources and groups" * doctest::test_suite("slow")) {
  auto single = [](std::size_t i) { return dummy("r" + std::to_string(i)); };
  auto grouped = [&](std::size_t i) {
    return single(i) + "[group.g" + std::to_string(i) + "]\nmembers = [\"r" + std::to_string(i) + "\"]\n";
  };
  CHECK(refusal_with(public_limits::groups, grouped) == "");
  CHECK(refusal_with(public_limits::resources + 1, single) == "20001 entries are too many");
}

TEST_CASE("limits: 50,000 constraints of a kind" * doctest::test_suite("slow")) {
  auto location = [](std::size_t i) {
    const auto name = "r" + std::to_string(i / 3);
    return (i % 3 == 0 ? dummy(name) : "") + "[[location]]\nresource = \"" + name + "\"\nnode = \"n" +
           std::to_string(1 + i % 3) + "\"\nscore = 1\n";
  };
  CHECK(refusal_with(public_limits::constraints, location) == "");
  CHECK(refusal_with(public_limits::constraints + 1, location).starts_with("50001 "));
}

TEST_CASE("limits: numbered instances and their parameters are counted before they are expanded") {
  CHECK(refusal_with(160, clones_with("")) == "");
  CHECK(refusal_with(161, clones_with("")) == "20125 resources, counting each numbered instance");
  const auto large = clones_with("params = { a = \"" + std::string(60'000, 'x') + "\" }\n");
  CHECK(refusal_with(2, large) == "");
  CHECK(refusal_with(3, large) == "the parameters take 22506375 bytes, counting each numbered instance");
}

} // namespace troupe::conf::limits_test

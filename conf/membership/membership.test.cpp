#include "conf/membership/local_files.hpp"
#include "conf/membership/node_text.hpp"
#include "conf/membership/without_node.hpp"

#include <doctest/doctest.h>

#include <filesystem>

namespace troupe::conf::membership_test {

TEST_CASE("a node is removed with its locations, fence targets and own fence devices") {
  node_name n1{"n1"}, n2{"n2"};
  config::cluster c;
  c.fencing = config::fencing_policy::devices;
  for (const auto& name : {n1, n2}) c.nodes.emplace_back().name = name;
  c.locations = {{"db", n2, score{1}}, {"db", n1, score{2}}, {"web", n2, score{3}}};
  c.tickets = {{.name = "t", .what = "db", .locations_after = 2}};
  c.devices.resize(2);
  c.devices[0].targets = {n2};
  c.devices[1].targets = {n1, n2};
  c.devices[1].plugs = {{n1, "1"}, {n2, "2"}};

  auto rest = without_node(c, n2).configuration;
  CHECK(rest.nodes == std::vector{c.nodes[0]});
  CHECK(rest.locations == std::vector{c.locations[1]});
  CHECK(rest.tickets[0].locations_after == 1);
  REQUIRE(rest.devices.size() == 1);
  CHECK(rest.devices[0].targets == std::vector{n1});
  CHECK(!rest.devices[0].plugs.contains(n2));
  CHECK(without_node(rest, n1).configuration.fencing == config::fencing_policy::none);
}

TEST_CASE("in a rollback, a node that has joined or was replaced keeps its fence devices and bans") {
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  config::cluster earlier;
  for (const auto& name : {n1, n2}) earlier.nodes.emplace_back().name = name;
  earlier.resources.emplace_back().name = resource_name{"web"};
  earlier.fencing = config::fencing_policy::devices;
  earlier.devices.resize(1);
  earlier.devices[0].name = device_name{"pdu"};
  earlier.devices[0].targets = {n1, n2};
  earlier.devices[0].plugs = {{n1, "1"}, {n2, "2"}};

  auto active = earlier;
  active.nodes[1].key.bytes[0] = std::byte{1};
  active.nodes.emplace_back().name = n3;
  active.devices[0].plugs = {{n1, "8"}, {n2, "9"}};
  active.devices.insert(active.devices.begin(), config::fence_device{})->name = device_name{"bmc3"};
  active.devices[0].targets = {n3};
  active.locations = {{"web", n1, score::minus_infinity()}, {"web", n3, score::minus_infinity()}};

  const auto next = with_nodes_of(earlier, active);
  CHECK(next.nodes == active.nodes);
  CHECK(next.locations == std::vector{active.locations[1]});
  REQUIRE(next.devices.size() == 2);
  CHECK(next.devices[0] == active.devices[0]);
  CHECK(next.devices[1].plugs == decltype(next.devices[1].plugs){{n1, "1"}, {n2, "9"}});

  earlier.devices.clear();
  earlier.fencing = config::fencing_policy::none;
  CHECK(with_nodes_of(earlier, active).fencing == config::fencing_policy::devices);
}

TEST_CASE("replacing the seeds keeps the rest of node.toml") {
  std::vector<seed> seeds{{node_name{"n2.example"}, {{"fd00::2", 7}}, {}}};
  auto text = with_seeds("name = 'n1'\n[seed.old]\nkey = 'x'\n# mine\n[watchdog]", seeds);
  CHECK(text.starts_with("name = 'n1'\n# mine\n[watchdog]\n\n[seed.\"n2.example\"]\naddresses = [\"[fd00::2]:7\"]\n"));
  CHECK(with_seeds(text, seeds) == text);
}

TEST_CASE("host names in node.toml are looked up again only after the file was modified") {
  auto data = (std::filesystem::temp_directory_path() / "troupe-XXXXXX").string();
  REQUIRE(::mkdtemp(data.data()) != nullptr);
  file_content file{"name = 'n1'\nlisten = ['n1']\ndata = '" + data + "'\n", {}};
  auto start = [&](const result<std::string>& in_dns) {
    diagnostics found;
    auto read = parse_with_host_cache(file, found, [&](const std::string&) { return in_dns; });
    if (read && !read->new_cache.empty()) CHECK(replace_file(host_cache(data), read->new_cache, 0600));
    return read ? read->settings.listen[0].host : "";
  };
  CHECK(start(failure("down")).empty());
  CHECK(start("10.0.0.1") == "10.0.0.1");
  CHECK(start("10.0.0.2") == "10.0.0.1");
  ++file.status.st_mtim.tv_sec;
  CHECK(start(failure("down")) == "10.0.0.1");
  ++file.status.st_mtim.tv_sec;
  CHECK(start("10.0.0.2") == "10.0.0.2");
  std::filesystem::rename(host_cache(data), data + "/elsewhere");
  std::filesystem::create_symlink("elsewhere", host_cache(data));
  CHECK(start(failure("down")).empty()); // a symbolic link is not followed
  std::filesystem::remove_all(data);
}

} // namespace troupe::conf::membership_test

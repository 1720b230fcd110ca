#include "actors/console/service/host_warnings.hpp"

#include "messages/findings/kinds.hpp"
#include "transport/endpoint.hpp"

#include <doctest/doctest.h>

namespace troupe::host_warnings_test {

static console::host_warnings for_disk(std::uint64_t total_mib, std::uint64_t free_mib,
                                       const console::host_warnings& active = {}) {
  return console::disk_warnings(node_name{"n1"}, {total_mib << 20, free_mib << 20}, active);
}

TEST_CASE("host warnings: the free space limit depends on the size of the disk") {
  using sizes = std::pair<std::uint64_t, std::uint64_t>;
  for (auto each : {sizes{48, 16}, sizes{1000, 100}, sizes{1'000'000, 512}}) {
    CHECK(for_disk(each.first, each.second).empty());
    CHECK(for_disk(each.first, each.second - 1).contains(console::finding_kind::disk_space_low));
  }
}

TEST_CASE("host warnings: the disk warning does not flap at its limit") {
  auto active = for_disk(1000, 99);
  CHECK(for_disk(1000, 124, active) == active);
  CHECK(for_disk(1000, 125, active).empty());
}

TEST_CASE("host warnings: a disk with free space can run out of inodes") {
  CHECK(console::disk_warnings(node_name{"n1"}, {1U << 30, 1U << 29, 3}, {})
            .contains(console::finding_kind::disk_inodes_low));
}

TEST_CASE("host warnings: an unfinished takeover is reported with or without Pacemaker") {
  using enum console::finding_kind;
  for (const std::string running : {"", "pacemaker"}) {
    const auto warnings = console::pacemaker_warnings(node_name{"n1"}, {running, "", true});
    CHECK(urgency_of(warnings.at(takeover_unfinished)) == console::urgency::critical);
    CHECK(warnings.contains(pacemaker_running) == !running.empty());
  }
  CHECK(console::pacemaker_warnings(node_name{"n1"}, {}).empty());
}

TEST_CASE("host warnings: a thousand dead paths make one short warning") {
  transport::path_problem dead{node_name{"n2"}, transport::parse_endpoint("10.0.0.2:1").value(),
                               transport::path_fault::unreachable};
  auto warnings = console::path_warnings(node_name{"n1"}, std::vector(1000, dead));
  REQUIRE(warnings.size() == 1);
  CHECK(warnings.at(console::finding_kind::network_down).cause ==
        "n2 at 10.0.0.2:1, n2 at 10.0.0.2:1, n2 at 10.0.0.2:1, n2 at 10.0.0.2:1 and others");
}

} // namespace troupe::host_warnings_test

#include "actors/console/service/host_warnings.hpp"

#include "transport/endpoint.hpp"
#include "transport/packet_sizes.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace host_warning_detail {

constexpr std::size_t max_paths_shown = 4;

// "n2 at 10.0.0.2:5410, n3 at 10.0.0.3:5410"
std::string paths_with(transport::path_fault fault, const std::vector<transport::path_problem>& problems) {
  std::string text;
  std::size_t shown = 0;
  for (const auto& problem : problems) {
    if (problem.fault != fault) continue;
    if (shown++ == max_paths_shown) return text + " and others";
    text += fmt::format("{}{} at {}", text.empty() ? "" : ", ", problem.peer.text, transport::to_text(problem.address));
  }
  return text;
}

} // namespace host_warning_detail

host_warnings path_warnings(const node_name& self, const std::vector<transport::path_problem>& problems) {
  using host_warning_detail::paths_with;
  using transport::path_fault;
  constexpr const char* check_mtu = "check the MTU of the interfaces, switches and tunnels on that path";
  host_warnings out;
  if (auto paths = paths_with(path_fault::unreachable, problems); !paths.empty())
    out["trouble/network/unreachable"] = {
        fmt::format("a redundant network is down: {} cannot reach {}", self.text, paths),
        "repair that network, or correct the addresses in cluster.toml"};
  if (auto paths = paths_with(path_fault::tcp_blocked, problems); !paths.empty())
    out["trouble/network/tcp"] = {fmt::format("TCP is blocked from {} to {}, although UDP passes", self.text, paths),
                                  "open that port for TCP in each firewall"};
  if (auto paths = paths_with(path_fault::datagrams_too_big, problems); !paths.empty())
    out["trouble/network/mtu"] = {
        fmt::format("MTU black hole from {} to {}: datagrams of {} bytes are lost, which the cluster may need",
                    self.text, paths, transport::max_datagram),
        check_mtu};
  if (auto paths = paths_with(path_fault::full_packets_lost, problems); !paths.empty())
    out["trouble/network/ethernet-mtu"] = {
        fmt::format("MTU black hole from {} to {}: packets of {} bytes are lost. The cluster uses smaller packets, but "
                    "services may be affected",
                    self.text, paths, transport::ethernet_mtu),
        check_mtu, severity::remark};
  return out;
}

host_warnings disk_warnings(const node_name& self, const env::disk_space& space, const host_warnings& active) {
  host_warnings out;
  auto check = [&](const std::string& name, std::uint64_t available, std::uint64_t limit, const char* state) {
    if (available >= limit + (active.contains(name) ? limit / 4 : 0)) return;
    out[name] = {fmt::format("the data disk of {0} {1}: {0} leaves the cluster when it cannot write its journal",
                             self.text, state),
                 "delete other files on the filesystem of the data directory, or enlarge it"};
  };
  check("trouble/data/space", space.free_bytes,
        std::clamp(space.total_bytes / 10, min_free_space_limit, max_free_space_limit), "is nearly full");
  if (space.free_inodes) check("trouble/data/inodes", *space.free_inodes, free_inode_limit, "is nearly out of inodes");
  return out;
}

} // namespace troupe::console

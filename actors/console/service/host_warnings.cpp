#include "actors/console/service/host_warnings.hpp"

#include "messages/findings/kinds.hpp"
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
  host_warnings out;
  auto check = [&](path_fault fault, finding_kind kind, std::size_t bytes = 0) {
    const finding f{
        .kind = kind, .node = self, .count = static_cast<std::uint32_t>(bytes), .cause = paths_with(fault, problems)};
    if (!f.cause.empty()) out[kind] = describe(f);
  };
  check(path_fault::unreachable, finding_kind::network_down);
  check(path_fault::tcp_blocked, finding_kind::tcp_blocked);
  check(path_fault::datagrams_too_big, finding_kind::mtu_too_small, transport::max_datagram);
  check(path_fault::full_packets_lost, finding_kind::mtu_below_ethernet, transport::ethernet_mtu);
  return out;
}

host_warnings disk_warnings(const node_name& self, const env::disk_space& space, const host_warnings& active) {
  host_warnings out;
  auto check = [&](finding_kind kind, std::uint64_t available, std::uint64_t limit) {
    const finding f{.kind = kind, .node = self};
    if (available < limit + (active.contains(kind) ? limit / 4 : 0)) out[kind] = describe(f);
  };
  check(finding_kind::disk_space_low, space.free_bytes,
        std::clamp(space.total_bytes / 10, min_free_space_limit, max_free_space_limit));
  if (space.free_inodes) check(finding_kind::disk_inodes_low, *space.free_inodes, free_inode_limit);
  return out;
}

host_warnings pacemaker_warnings(const node_name& self, const env::pacemaker_presence& found) {
  host_warnings out;
  const finding unfinished{.kind = finding_kind::takeover_unfinished, .node = self};
  if (found.takeover_unfinished) out[unfinished.kind] = describe(unfinished);
  const bool running = !found.running.empty();
  const finding f{.kind = running ? finding_kind::pacemaker_running : finding_kind::pacemaker_enabled,
                  .node = self,
                  .name = running ? found.running : found.enabled};
  if (!f.name.empty()) out[f.kind] = describe(f);
  return out;
}

} // namespace troupe::console

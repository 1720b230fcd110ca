#include "tools/agent_commands/drbd_peers.hpp"

#include "messages/types/text.hpp"

#include <cstdint>
#include <optional>

namespace troupe::agent_commands {

namespace drbd_detail {

constexpr std::uint64_t max_ids = 64; // the bits of the mask

} // namespace drbd_detail

result<drbd_peers> read_drbd_peers(const std::function<std::string(const std::string&)>& variable) {
  auto resource = variable("DRBD_RESOURCE");
  if (resource.empty()) return failure("DRBD_RESOURCE is not set: this is a handler for drbd.conf");
  drbd_peers out{"drbd-outdated-" + resource, {}, {}};
  auto said = variable("UP_TO_DATE_NODES");
  if (said.empty()) {
    if (auto peer = variable("DRBD_PEER"); !peer.empty()) out.outdated.push_back(peer);
    return out;
  }
  auto mask = said.starts_with("0x") ? parse_integer(std::string_view(said).substr(2), 16) : std::nullopt;
  auto own = parse_integer(variable("DRBD_MY_NODE_ID"));
  if (!mask || !own || *own >= drbd_detail::max_ids)
    return failure("UP_TO_DATE_NODES or DRBD_MY_NODE_ID is not a "
                   "valid number");
  auto is_current = [&](std::uint64_t id) { return ((*mask >> id) & 1U) != 0; };
  if (!is_current(*own)) return failure("the data on this node is not up to date");
  for (std::uint64_t id = 0; id < drbd_detail::max_ids; ++id)
    if (auto name = variable("DRBD_NODE_ID_" + std::to_string(id)); id != *own && !name.empty())
      (is_current(id) ? out.current : out.outdated).push_back(name);
  return out;
}

} // namespace troupe::agent_commands

#include "actors/supervisor/placement/moves.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

namespace {

// The nodes of the first that are not among those of the second.
std::string only_in(const std::vector<command::placement>& one, const std::vector<command::placement>& other) {
  std::string out;
  for (auto& p : one)
    if (std::ranges::find(other, p.node, &command::placement::node) == other.end())
      out += (out.empty() ? "" : ", ") + p.node.text;
  return out;
}

} // namespace

std::vector<std::string> moves_of(const cluster::state& s, const std::vector<command::assignment>& news) {
  std::vector<std::string> out;
  std::size_t more = 0;
  for (auto& item : news) {
    auto* before = s.find(cluster::assignment_key{item.resource});
    auto from = before ? only_in(before->value.places, item.places) : std::string{};
    if (from.empty()) continue;
    auto to = only_in(item.places, before->value.places);
    if (out.size() == max_moves_told)
      ++more;
    else
      out.push_back(to.empty() ? fmt::format("removing {} from {}", item.resource.text, from)
                               : fmt::format("moving {} from {} to {}", item.resource.text, from, to));
  }
  if (more > 0) out.push_back(fmt::format("and {} more", more));
  return out;
}

} // namespace troupe::supervisor

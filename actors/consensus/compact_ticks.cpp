#include "actors/consensus/compact_ticks.hpp"

#include "messages/types/digest.hpp"

#include <algorithm>
#include <utility>

namespace troupe::consensus {

namespace roster_detail {

std::byte bit_of(std::size_t index) {
  return static_cast<std::byte>(1U << (index % 8));
}

std::size_t bytes_for(std::size_t nodes) {
  return (nodes + 7) / 8;
}

std::uint32_t milliseconds_of(duration age) {
  const auto count = std::chrono::floor<std::chrono::milliseconds>(age).count();
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(count, 0, UINT32_MAX));
}

} // namespace roster_detail

tick_roster::tick_roster(std::vector<node_name> nodes)
  : nodes_(std::move(nodes)) {
  std::ranges::sort(nodes_);
  std::string names;
  for (const auto& node : nodes_) names += node.text + '\n';
  fingerprint_ = get_le<std::uint64_t>(short_digest_of(view_of(names)), 0);
}

tick tick_roster::compact(const tick& full, std::size_t ages, std::uint64_t turn) const {
  tick out{full.number, full.chosen, {}, full.mute, full.stalled};
  silence_map map{fingerprint_, byte_buffer(roster_detail::bytes_for(nodes_.size())), {}};
  std::vector<silence_map::age> known;
  for (const auto& silent : full.silent) {
    const auto at = std::ranges::lower_bound(nodes_, silent.node);
    if (at == nodes_.end() || *at != silent.node) {
      out.silent.push_back(silent);
      continue;
    }
    const auto index = static_cast<std::uint16_t>(at - nodes_.begin());
    map.bits[index / 8U] |= roster_detail::bit_of(index);
    if (silent.age < never_heard) known.push_back({index, roster_detail::milliseconds_of(silent.age)});
  }
  for (std::size_t i = 0; i < std::min(ages, known.size()); ++i)
    map.ages.push_back(known[(turn * ages + i) % known.size()]);
  out.compact = std::move(map);
  return out;
}

void tick_roster::expand(tick& received, const node_name& sender, const node_name& self) const {
  const auto map = std::exchange(received.compact, std::nullopt);
  if (!map) return;
  if (map->roster != fingerprint_ || map->bits.size() != roster_detail::bytes_for(nodes_.size())) {
    received.silent.clear();
    for (const auto& node : nodes_)
      if (node != sender && node != self) received.silent.push_back({node, never_heard});
    return;
  }
  std::vector<duration> ages(nodes_.size(), never_heard);
  for (const auto& told : map->ages)
    if (told.index < ages.size()) ages[told.index] = std::chrono::milliseconds{told.milliseconds};
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if ((map->bits[i / 8] & roster_detail::bit_of(i)) != std::byte{}) received.silent.push_back({nodes_[i], ages[i]});
}

} // namespace troupe::consensus

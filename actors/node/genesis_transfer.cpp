#include "actors/node/genesis_transfer.hpp"

#include <algorithm>

namespace troupe::node {

std::optional<formation::genesis_part> part_of_genesis(const lineage_id& lineage, byte_view encoded,
                                                       std::uint64_t offset) {
  if (offset >= encoded.size()) return std::nullopt;
  const auto data = encoded.subspan(offset, std::min<std::size_t>(formation::max_part, encoded.size() - offset));
  return formation::genesis_part{lineage, encoded.size(), offset, byte_buffer(data.begin(), data.end())};
}

genesis_download::step genesis_download::add(const node_name& from, const formation::genesis_part& part, instant now) {
  const bool same =
      open_ && open_->from == from && open_->offer.lineage == part.lineage && open_->offer.size == part.size;
  if (part.data.empty()) {
    if (open_ && now < open_->at + patience) return {};
    if (!same) open_ = progress{from, part, now};
  } else {
    if (!same || part.offset != open_->data.size()) return {};
    open_->data.insert(open_->data.end(), part.data.begin(), part.data.end());
  }
  open_->at = now;
  if (open_->data.size() < part.size) return {.ask = formation::ask_genesis{part.lineage, open_->data.size()}};
  step done{.whole = std::move(open_->data), .member = open_->offer.member};
  open_.reset();
  return done;
}

} // namespace troupe::node

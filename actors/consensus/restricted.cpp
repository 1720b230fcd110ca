#include "actors/consensus/restricted.hpp"

#include <algorithm>

namespace troupe::consensus {

namespace restricted_detail {

struct allow_list {
  bool votes; // a voter may have the only remaining copy of a chosen slot, so its log must be believed
  journal_id sender;

  bool operator()(pre_vote& m) const {
    m.round = 0;
    if (!votes) m.chosen = {};
    return true;
  }
  bool operator()(pre_vote_answer& m) const {
    if (!votes) m = {}; // it still ends the boot wait of a sole voter
    return true;
  }
  bool operator()(ack& m) const {
    if (!votes) m.wards.clear();
    return true;
  }
  bool operator()(tick& m) const { return votes && m.number.proposer != sender; } // only as a relay
  bool operator()(learn&) const { return true; }
  bool operator()(snapshot_ask&) const { return true; }
  bool operator()(promise&) const { return votes; }
  bool operator()(accepted&) const { return votes; }
  bool operator()(refusal&) const { return votes; }
  bool operator()(learned&) const { return votes; }
  bool operator()(snapshot_chunk&) const { return votes; }
  template <class Other>
  bool operator()(Other&) const {
    return false;
  }
};

} // namespace restricted_detail

bool restricted_nodes::admit(const node_name& sender, const std::vector<voter>& voters, peer_message& incoming) const {
  if (!names.contains(sender)) return true;
  if (auto* notice = std::get_if<fork_notice>(&incoming.body)) {
    notice->can_lead = false;
    return true;
  }
  const bool votes = std::ranges::count(electors, sender) > 0 || std::ranges::count(voters, sender, &voter::node) > 0;
  auto& sent = std::get<message>(incoming.body);
  return std::visit(restricted_detail::allow_list{votes, sent.sender}, sent.body);
}

} // namespace troupe::consensus

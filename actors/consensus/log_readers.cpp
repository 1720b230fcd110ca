#include "actors/consensus/log_readers.hpp"

#include <utility>

namespace troupe::consensus {

bool log_readers::admit(const node_name& from, const message& incoming, slot_number chosen) {
  if (!std::holds_alternative<learn>(incoming.body) && !std::holds_alternative<snapshot_ask>(incoming.body))
    return true;
  if (applied_ >= chosen) return members_.contains(from);
  if (members_.contains(from)) waiting_.insert_or_assign(from, incoming);
  return false;
}

void log_readers::set_members(const std::vector<node_name>& members) {
  members_ = {members.begin(), members.end()};
  waiting_.clear();
}

std::map<node_name, message> log_readers::take_ready(slot_number chosen) {
  if (applied_ < chosen) return {};
  return std::exchange(waiting_, {});
}

} // namespace troupe::consensus

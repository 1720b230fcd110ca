// The attribute by which a node announces that it is about to leave, if its standby is not its own claim.
#pragma once

#include "messages/command/command.hpp"

namespace troupe::cluster {

inline constexpr const char* leaving_attribute = "troupe-leaves";

// The mark counts only for this session. Without a session, the item removes it.
inline command::attribute_item leaving_mark(const node_name& node, std::optional<session_id> session) {
  command::attribute_item mark{node, command::lifetime::reboot, leaving_attribute, std::nullopt};
  if (session) mark.value = std::to_string(session->value);
  return mark;
}

} // namespace troupe::cluster

#include "actors/cluster/rules/unreadable.hpp"

namespace troupe::cluster {

applied apply_unreadable(state& s, log_index at, const std::string& why) {
  TROUPE_ASSERT(at == s.index().next(), "commands are applied one after the other");
  transaction t(s, at, s.now(), {});
  t.commit();
  return {.answer = {at, refusal::broken}, .touched = {}, .bug = "cannot decode the command: " + why};
}

} // namespace troupe::cluster

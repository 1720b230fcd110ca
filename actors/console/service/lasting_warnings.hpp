// Selects the findings about the whole cluster that the leader sends as alerts. A finding must be present at two
// consecutive looks, so an ordinary failover sends only its own events. What the alerts about an outage or a lost node
// have said is not sent again as a finding.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/diagnosis/own_knowledge.hpp"
#include "actors/threads/thinker.hpp"
#include "actors/watching/observed.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

inline constexpr std::chrono::minutes ordinary_reboot{10}; // of a fenced server

struct found_warnings {
  std::vector<finding> current;                      // without those that a node publishes itself
  std::vector<command::published_finding> published; // by this or an earlier leader
  bool are_wanted = false;                           // by an alert
  std::vector<finding> urgent{}; // of `current`: a weighted track has failed on the holder, and no outage says so
};

// `current` is empty if no alert would report them. It includes the failover forecast. `now` is cluster time.
[[nodiscard]] found_warnings find_warnings(const cluster::state& s, stamp now, const own_knowledge& known = {});

// Those of `found.current` that are urgent, are published already, or are also in `before`.
[[nodiscard]] std::vector<finding> lasting_warnings(const found_warnings& found, const std::vector<finding>& before);

// Answers one cluster::state_is with find_warnings(), and ends.
struct warning_search_state {};
using warning_search_actor = caf::stateful_actor<warning_search_state, watching::observed<threads::thinker>>;
caf::behavior warning_search(warning_search_actor* self, const watching::directory_ptr& directory, own_knowledge known);

} // namespace troupe::console

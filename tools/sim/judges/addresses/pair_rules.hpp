// The terms of `pair-failover` (docs/internals/safety-addresses.md), applied to the simulated machines.
#pragma once

#include "tools/sim/judges/user/situation.hpp"

namespace troupe::sim {

[[nodiscard]] bool is_plain_pair(const config::cluster& c, std::size_t voters);
// The address has the key, and the key acts.
[[nodiscard]] bool fails_over_in_pair(const situation& w, const std::string& resource);
[[nodiscard]] std::vector<const config::resource*> pair_addresses(const situation& w);
[[nodiscard]] const node_name& peer_of(const situation& w, const node_name& node);

// By the newest state of the log: no stop, ban, maintenance or operator's standby.
[[nodiscard]] bool is_allowed_in_pair(const situation& w, const std::string& resource, const node_name& node);

// --- at any instant until now ---

// It is a virtual machine that is paused with its clock, so it neither sends nor answers.
[[nodiscard]] bool is_suspended(const situation& w, const node_name& node, instant at);
[[nodiscard]] bool gets_claims(const situation& w, const node_name& listener, instant at);
// Its request for the address reaches the peer, and the answer returns. False with `ignore-arp`.
[[nodiscard]] bool gets_arp_answers(const situation& w, const config::resource& r, const node_name& asker, instant at);

// The last instant since `since` at which the test holds. It may depend only on faults, and hold because of them.
[[nodiscard]] std::optional<instant> last_time(const situation& w, instant since,
                                               const std::function<bool(instant)>& test);

} // namespace troupe::sim

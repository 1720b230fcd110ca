// What a restricted node may put into the log (docs/guide/security.md).
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// --- checked by the leader, which knows the authenticated sender ---

// Whether a restricted author may submit the command. Every kind of command that is not listed is refused.
bool only_concerns_author(const state& s, const command::command& c);

// Client ids are public, and the kernel refuses a client's older sequence numbers. So each node has its own range of
// ids. Otherwise a restricted node could block the leader's commands by using the leader's id.
client_id client_id_of(const node_name& node, std::uint64_t random);
bool owns_client_id(const node_name& node, client_id client);

// --- checked by the kernel ---

// A restricted node tries to lift or replace a standby that it did not set.
bool overrides_standby(const state& s, const command::provenance& from, const command::directive& d);
// False if a restricted node claims an instance that it is never asked to probe.
bool may_report_stray(const state& s, const node_name& node, const command::probed& found);
// A restricted node can only trigger an `on-fail` policy that one of the resource's monitors has.
config::consequence reported_policy(const state& s, const holder_key& at, config::consequence claimed);
// False if `next` restricts all online voters.
bool keeps_a_leader(const state& s, const config::cluster& next);

} // namespace troupe::cluster

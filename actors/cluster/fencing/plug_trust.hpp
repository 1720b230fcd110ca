// Which plugs are known to be wrong. Such a plug proves nothing and is not switched (docs/internals/safety-fencing.md).
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// A hash of the settings that select the target's outlet. Passwords and timeouts are not among them: a change of those
// does not fix a wrong plug. It is stored in the log, so it must not change within a level.
std::uint64_t plug_identity(const config::fence_device& device, const node_name& target);

// nullptr: no such device switches the target's power.
const config::fence_device* power_device_of(const config::cluster& c, const plug_key& plug);

// nullptr: the plug that the device has for the target now is trusted.
const plug_distrust* distrust_in(const plug_record& record, const config::fence_device& device,
                                 const node_name& target);

bool is_plug_distrusted(const state& s, const device_name& device, const node_name& target);

// The plug is no unused outlet: it was on, as was another one of its level, while the target was online.
bool was_seen_on(const state& s, const config::fence_device& device, const node_name& target);

// When a plug of this fencing level was last found to be wrong. Unset: all are trusted.
std::optional<log_index> distrusted_since(const state& s, const node_name& target, std::uint32_t level);

// An operator has asked to fence the online node after its plug at this level was found to be wrong.
bool would_test_plugs(const state& s, const node_name& target, std::uint32_t level);

} // namespace troupe::cluster

// Who obeys a message on a disk of SBD? Only of such a node the message proves a death: where no sbd runs, it lies
// there for ever while the machine lives.
//
// So each node says in the log that its own sbd obeys, and has a watchdog, as soon as it has seen that itself (the
// device's check, tools/fence_sbd). The word names the boot, and counts for no other one. It has to outlast the loss of
// its node, so it is an attribute for ever.
//
// Where the configuration names no disks, each node uses those of its own sbd. Then the word names these, too: a
// message on another disk, which an old file still names, would lie there for ever as well.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/command.hpp"
#include "messages/config/config.hpp"

#include <optional>
#include <string>

namespace troupe::fencing {

bool needs_obedience(const config::fence_device& d);

// What the words of both nodes have to agree on beside the boot; empty: the file says it. `own`: this machine's.
std::string disks_to_agree_on(const config::fence_device& d, const std::string& own);

// What `self` has to say, now that its check came out so; none: that stands there already.
std::optional<command::attributes> word_of(const cluster::state& s, const node_name& self, const device_name& device,
                                           bool obeys, const std::string& disks = {});

// Why a message to the target would prove nothing; empty: it does.
std::string disobedience(const cluster::state& s, const node_name& target, const device_name& device,
                         const std::string& disks = {});

} // namespace troupe::fencing

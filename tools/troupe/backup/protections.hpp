// A restore brings back what runs, and weakens no protection that is active (docs/guide/recover.md). Pure.
//
// For each setting that limits what a node or a user may do or read, or what counts as fenced, the stricter of the two
// values wins. Where neither is stricter, as with the plugs of a fence device, the active value describes the hardware
// of today and wins.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

namespace troupe::backup {

// `restored` has all nodes of `active`. With `exact`, only the protections of single nodes stay. It is an error if the
// result would still be weaker.
result<config::cluster> with_active_protections(config::cluster restored, const config::cluster& active,
                                                const std::set<node_name>& newer_nodes, bool exact);

} // namespace troupe::backup

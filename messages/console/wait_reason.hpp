// Why an instance of a resource is waiting. "The node" and "the resource" below are the ones that block it.
#pragma once

#include <cstdint>
#include <string_view>

namespace troupe::console {

enum class wait_reason : std::uint8_t {
  act_open,         // its own action is in progress
  not_joined,       // the node is restarting or suspected
  unclean,          // the node is lost and not yet fenced
  gated,            // the node is being fenced, or an earlier fence action may still take effect
  not_probed,       // the probe on the node has not finished
  active_elsewhere, // it may be active on the node
  predecessor,      // the resource must start first
  ordered_stop,     // the resource must stop first
  kept_apart,       // the resource runs on the same node, which a colocation forbids
  failed_stop,      // its stop failed: it needs fencing or a cleanup
  not_touched,      // it failed, and on-fail forbids a stop: it needs fencing or a cleanup
  turn,             // the instance on the node goes first
  notices,          // the other instances are being notified
  unmanaged,        // maintenance, or managed = false
  not_let_in,       // the node has no storage access yet
  no_room,          // the resource must free capacity first
  serial,           // the resource goes first in a serial order
  guest_in_use,     // it hosts the node, where the resource must stop first
  guest_alive,      // it hosts the node, which is not known to be off
  replaces,         // the resource is active on the node, and may be the same service
  health_check,     // its own health check has not passed yet
  launch_fault,     // the node cannot launch agents
  lease_expired,    // the node has not yet confirmed the expiry of its address lease
  positions,        // no instance is shown to have all confirmed commits yet; the node has not given its position
  demotion_notice,  // the notification that the lost primary is demoted has failed on the node
  lagging,          // its promotion score has fallen
  alone,            // its own node stopped it for lack of quorum
  fence_ordered,    // of a node, not an instance: an operator has requested its fencing
  unknown,          // sent by a newer daemon
};
std::string_view name_of(wait_reason why); // on the wire and in JSON: "active-elsewhere"

} // namespace troupe::console

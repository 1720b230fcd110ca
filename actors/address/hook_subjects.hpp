// What the log says about each address, as far as its hooks depend on it. Pure.
#pragma once

#include "actors/cluster/changes.hpp"
#include "messages/address/tracking.hpp"

#include <map>

namespace troupe::address {

struct hook_subject {
  std::vector<config::hook> hooks{}; // those that this node runs
  std::string ip{};                  // without the prefix length
  // The addresses of its group that are wanted, or itself alone. They decide its state.
  std::vector<resource_name> members{};
  std::vector<condition_id> conditions{}; // of the members on this node: carriers and required tracks
  bool is_wanted = true;                  // neither it nor a resource that it depends on is stopped
  bool is_removed = false;

  // Set by read_progress():
  bool is_left_alone = false; // in maintenance, or unmanaged
  bool awaits_probe = false;  // on this boot of this node
  bool is_held = false;       // the same
  bool awaits_gate = false;   // a member was found here or has left maintenance, and its gate is not confirmed yet
  bool was_found = false;     // it is held because a probe found it here
};

[[nodiscard]] bool has_hooks(const config::cluster& c, const node_name& node);

// All addresses, also those without hooks: a hook that is added later must know that the state is not new.
[[nodiscard]] std::map<resource_name, hook_subject> hook_subjects(const cluster::state& s, const node_name& node);
[[nodiscard]] bool changes_hook_subjects(const cluster::delta& d);

// Cheap enough for every delta. It also applies to an address that was removed.
void read_progress(hook_subject& subject, const cluster::state& s, const resource_name& name, const node_name& node,
                   const boot_id& boot);

} // namespace troupe::address

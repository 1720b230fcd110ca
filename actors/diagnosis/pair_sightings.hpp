// Who serves the addresses of a plain pair that is apart. The log may not know it, so the views ask here. Pure.
#pragma once

#include "actors/diagnosis/own_knowledge.hpp"
#include "messages/console/console.hpp"

#include <map>
#include <optional>

namespace troupe::console {

struct pair_sighting {
  node_name serving{};          // empty: this node sees nobody serve it
  bool stands_in = false;       // `serving` is this node, and not the logged holder
  bool is_unwanted = false;     // `serving` is the peer, and has missed a stop, ban or standby
  bool is_stopped = false;      // nobody serves it, as requested
  std::optional<finding> why{}; // nobody serves it; described
};

// Only the addresses about which the holders in the log do not tell the truth.
using pair_sightings = std::map<resource_name, pair_sighting>;
[[nodiscard]] pair_sightings sightings_of(const cluster::state& s, const own_knowledge& known);

// One sentence for `why`.
[[nodiscard]] std::string text_of(const resource_name& resource, const pair_sighting& seen, const node_name& self);

// Why `troupe address stand-in` cannot apply to this resource.
[[nodiscard]] std::optional<failed> override_refusal(const cluster::state& s, const resource_name& resource);

// Why `pair-failover` does not act. Empty: it does.
[[nodiscard]] std::string why_no_plain_pair(const cluster::state& s);

} // namespace troupe::console

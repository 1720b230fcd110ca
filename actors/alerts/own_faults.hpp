// What a node without quorum reports by itself: its loss of quorum, and the faults of its addresses and hooks. It
// remembers them in a file until it has reported their end, so a restart loses no all-clear. Pure.
#pragma once

#include "actors/address/hook_failure.hpp"
#include "actors/address/own_addresses.hpp"
#include "actors/cluster/state.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::alerts {

inline constexpr const char* own_faults_file = "open-alerts";

struct own_state { // from the root, after each change
  address::own_addresses addresses{};
  std::vector<address::hook_failure> hooks{};
};

// Without the failures of hooks that the log has.
[[nodiscard]] std::vector<console::finding> own_faults(const cluster::state& s, const node_name& self,
                                                       const own_state& own);

// In the words of a pair. Empty if `pair-failover` does not act.
[[nodiscard]] std::string pair_loss_text(const node_name& self, const address::local_status& status,
                                         const std::vector<resource_name>& pair_addresses);

struct open_faults {
  bool lacks_quorum = false;
  std::vector<console::finding> findings{};

  struct changes {
    std::vector<console::finding> raised, cleared;
  };
  // With quorum, the log gets the new ones.
  changes follow(const std::vector<console::finding>& present);

  [[nodiscard]] std::string text() const; // empty: there is none
  // Leaves out what is unreadable.
  [[nodiscard]] static open_faults read(const std::string& text, const node_name& self);
};

} // namespace troupe::alerts

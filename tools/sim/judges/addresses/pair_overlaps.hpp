// When both nodes of a plain pair may serve one address. Each case ends three seconds after its cause:
//
// - A total split: neither claims nor ARP pass. Only the second node by name yields to ARP, so only its requests count.
//   With `ignore-arp`, only the claims count.
// - A node begins while it gets neither from its peer, which still hears it.
// - Both begin at once while only ARP passes, because of a cut or a frozen daemon.
// - A node that was cut off has missed a later change of the address, of its maintenance or of `tolerate`.
#pragma once

#include "tools/sim/judges/addresses/pair_rules.hpp"

namespace troupe::sim {

class pair_overlaps {
public:
  explicit pair_overlaps(const situation& w)
    : world_(w) {}

  void follow_log(); // after each command
  void reached(const node_name& node, log_index index);

  // Both nodes serve the address now. Ask when the second one begins, and regularly from then on.
  [[nodiscard]] bool is_excused(const std::string& resource);
  // One of them has stopped. False: that was too late.
  [[nodiscard]] bool end(const std::string& resource);

private:
  struct terms { // what a node must know of an address to keep away from its peer
    config::parameters params;
    duration tolerate{};
    bool is_left_alone = false;
    bool operator==(const terms&) const = default;
  };
  struct change {
    terms to;
    log_index index;
    instant at;
  };

  [[nodiscard]] bool may_begin(const config::resource& r) const;
  [[nodiscard]] bool has_missed_change(const std::string& resource, const node_name& node) const;
  void extend(const config::resource& r, instant& cause) const;

  const situation& world_;
  std::map<std::string, instant> causes_; // of the overlaps that last: when their cause was last seen
  std::map<std::string, change> changes_; // the latest
  std::map<node_name, log_index> read_;
};

} // namespace troupe::sim

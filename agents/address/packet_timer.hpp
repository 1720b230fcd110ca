// Renews the lease without a transaction of nftables. Each transaction begins a new generation of the ruleset, at which
// `iptables-save` and `nft list` start over, and is an audit record.
//
// Packets on the loopback interface trigger rules that change sets:
//
//   start   adds the round's number to the started sets, each with a short timeout: its window
//   grant   finds the shortest window that still has the round, and restarts that window's element of `renewed` with
//           the length minus the window
//
// The lease therefore ends no later than its length after the start, whenever the grant arrives. Each packet goes to
// both tables, and is confirmed by reading them. If that fails, the caller uses a transaction.
#pragma once

#include "agents/address/frames.hpp"
#include "agents/address/gate_tables.hpp"

namespace troupe::agents::address {

class packet_timer {
public:
  // The rules to install. They ignore the packets for all earlier rules, and those of other daemons.
  [[nodiscard]] const gate_rules::renewal_rules& new_rules(duration length);
  [[nodiscard]] bool has_rules_for(duration length) const;

  // True if both tables have recorded the start.
  bool start(gate_tables& tables, duration length);
  // True if the lease runs in both tables until shortly before `end`. It needs a successful start().
  bool grant(gate_tables& tables, instant end);

private:
  void send(const ip_address& step);

  duration length_{};
  gate_rules::renewal_rules rules_;
  std::uint32_t round_ = 0;
  descriptor socket_;
};

} // namespace troupe::agents::address

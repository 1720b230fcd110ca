// The gates and the two timers of host.hpp. This object has the true state, and restores it in nftables whenever
// another program has changed the tables. The tables exist only while there is a gate.
//
// An ordinary renewal is made by packets (packet_timer.hpp). The two timers in nftables serve for all other cases.
//
// Rejected: a second copy in a table with `flags owner`, which `nft flush ruleset` skips. `nft list ruleset` prints
// such a table, and Linux then refuses the whole saved file while the daemon runs. A restart of the firewall would
// leave the machine without one.
#pragma once

#include "agents/address/gate_tables.hpp"
#include "agents/address/host.hpp"
#include "agents/address/packet_timer.hpp"

#include <optional>

namespace troupe::agents::address {

using gate_map = std::map<ip_address, gate>;

class firewall {
public:
  explicit firewall(std::string table)
    : table_(std::move(table)) {}

  // Adopts the tables of an earlier daemon. All other calls need one success of this.
  result<void> open();
  [[nodiscard]] bool is_open() const { return tables_.has_value(); }
  result<void> repair();
  result<void> start_timer(duration length);
  result<void> set_gates(gate_map all, bool swap_timers); // a swap needs has_spare()

  [[nodiscard]] const gate_map& installed() const { return gates_; }
  [[nodiscard]] bool has_spare() const { return spare_end_.has_value(); }
  [[nodiscard]] instant lease_end() const { return active_end_; }
  [[nodiscard]] bool drops(const ip_address& ip) const;
  [[nodiscard]] bool needs_repair() const { return damaged_; }
  [[nodiscard]] int notification_fd() const { return tables_->notification_fd(); }

private:
  netlink::or_errno<void> adopt(gate_tables& from);
  void notice_changes();
  netlink::or_errno<void> run_spare_until(instant end);
  netlink::or_errno<void> update(const gate_map& all, bool swap_timers);
  result<void> rebuild();
  [[nodiscard]] std::size_t spare() const { return 1 - active_; }

  std::string table_;
  std::uint32_t boot_ = 0;
  std::optional<gate_tables> tables_;

  gate_map gates_;
  std::size_t active_ = 0;
  // Both ends count from before the timer was started.
  instant active_end_{};
  std::optional<instant> spare_end_;
  duration length_{}; // of the last timer that was started
  packet_timer packets_;
  bool started_by_packet_ = false; // the spare timer; otherwise the swap starts it in Linux, for its remaining time
  bool damaged_ = false;           // the tables may differ from this state
};

} // namespace troupe::agents::address

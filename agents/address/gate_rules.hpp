// The layout of the gates in nftables: one table of the family inet, and one of the family arp with the same name.
//
// The rules change only with the length of the lease. All state is in sets, which both tables have:
//
//   gated4, gated6     the addresses with a gate
//   closed4, closed6   those whose gate is closed
//   timer0, timer1     an element with a timeout, while the timer runs
//   active0, active1   an element, if the timer is the active one
//   boot               identifies the boot, so that a table from a saved ruleset of an earlier boot is not adopted
//   started0 to 3      the rounds that began a short time ago (packet_timer.hpp)
//   renewed            an element with a timeout, while a renewal by packet lasts. Its key is the number of the window
//   original           the element 1, unless the table was loaded from a saved ruleset. Such a table drops nothing
//
// An element must always be restarted with the timeout that it was created with. A restart changes only its expiry, and
// Linux refuses a whole saved ruleset if one element expires later than its timeout allows.
#pragma once

#include "agents/address/netlink.hpp"

#include <array>
#include <chrono>
#include <string>

namespace troupe::agents::address::gate_rules {

// Indexed by ip_address::is_v6.
inline constexpr std::array gated_sets{"gated4", "gated6"};
inline constexpr std::array closed_sets{"closed4", "closed6"};
// Indexed by the timer. The only key of these sets is 0.
inline constexpr std::array timer_sets{"timer0", "timer1"};
inline constexpr std::array active_sets{"active0", "active1"};
inline constexpr const char* boot_set = "boot";
inline constexpr const char* original_set = "original";
inline constexpr std::array started_sets{"started0", "started1", "started2", "started3"};
inline constexpr const char* renewed_set = "renewed";

inline constexpr std::uint8_t renewal_protocol = 253; // for experiments (RFC 3692); sending it needs CAP_NET_RAW

// The rules for renewals by packet. The source of such a packet tells the step, and its destination the round.
struct renewal_rules {
  std::chrono::milliseconds length{}; // 0: there are no such rules
  ip_address start{}, grant{};

  // How long a round stays in a started set: 1/64 to 1/8 of the length, and at least two ticks.
  [[nodiscard]] std::chrono::milliseconds window(std::size_t set) const;
};

// Two transactions. The first creates what is missing of the tables and sets. The second replaces all rules.
netlink::request sets(const std::string& table);
netlink::request rules(const std::string& table, const renewal_rules& renewal);

} // namespace troupe::agents::address::gate_rules

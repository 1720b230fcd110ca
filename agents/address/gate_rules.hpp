// The layout of the gates in nftables: one table of the family inet, and one of the family arp with the same name.
//
// The rules never change. All state is in sets, which both tables have:
//
//   gated4, gated6     the addresses with a gate
//   closed4, closed6   those whose gate is closed
//   timer0, timer1     an element with a timeout, while the timer runs
//   active0, active1   an element, if the timer is the active one
//   boot               identifies the boot, so that a table from a saved ruleset of an earlier boot is not adopted
#pragma once

#include "agents/address/netlink.hpp"

#include <array>
#include <string>

namespace troupe::agents::address::gate_rules {

// Indexed by ip_address::is_v6.
inline constexpr std::array gated_sets{"gated4", "gated6"};
inline constexpr std::array closed_sets{"closed4", "closed6"};
// Indexed by the timer. The only key of these sets is 0.
inline constexpr std::array timer_sets{"timer0", "timer1"};
inline constexpr std::array active_sets{"active0", "active1"};
inline constexpr const char* boot_set = "boot";

// Two transactions. The first creates what is missing of the tables and sets. The second replaces all rules.
netlink::request sets(const std::string& table);
netlink::request rules(const std::string& table);

} // namespace troupe::agents::address::gate_rules

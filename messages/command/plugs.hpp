// What the cluster knows about the plug of one node on one fence device.
#pragma once

#include "messages/types/ids.hpp"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

namespace troupe::command {

enum class plug_event : std::uint8_t {
  reads_off,    // the plug was off, and the node answered afterwards
  survived_off, // the plug was switched off, and the node answered afterwards
  reads_on,     // the plug was on while the node was online
  call_failed,  // the first failed call of an attempt that is still open
  powered_on,
  power_on_failed,
  power_on_dropped, // a pending power-on is no longer needed
  supply_on,        // the plug and another one of its level were on while the node was online
  no_off_sent,      // of an attempt that was closed before its executor had sent an `off`
};

struct plug_report {
  device_name device{};
  node_name target{};
  plug_event event{};
  log_index about{};          // call_failed, no_off_sent: the attempt; reads_on: plug_distrust::since; else the boot
  std::uint64_t identity = 0; // of a reading and of survived_off: see cluster::plug_identity
  std::string note{};         // the error of a call; at most max_note bytes
  bool operator==(const plug_report&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

struct plug_key {
  node_name target{};
  device_name device{};
  auto operator<=>(const plug_key&) const = default;
};

struct plug_distrust {
  log_index since{};
  std::uint64_t identity = 0; // the record applies only while the configuration names this plug
  bool survived_off = false;  // the plug has power, but not the node's, so a reading cannot restore trust
  stamp victims_until{};      // after `survived_off`: a node that goes down until then may have been on this plug
  node_name went_down_with{}; // the evidence is indirect: the node went down when the plug of that node was off
  log_index lost_boot{};      // of indirect evidence: if this boot rejoins, it did not lose power
  bool operator==(const plug_distrust&) const = default;
};

struct pending_power_on {
  log_index since{};
  node_name executor{}; // that tried last, or is making the first try
  std::uint32_t failures = 0;
  std::string last_error{};
  bool operator==(const pending_power_on&) const = default;
};

struct plug_record { // removed when all parts are unset
  std::optional<plug_distrust> distrust{};
  std::optional<pending_power_on> power_on{};
  std::uint64_t seen_on = 0; // the identity of the plug at the last `supply_on`; 0: none
  std::uint64_t proven = 0;  // the level_identity with which it has passed a fence test; 0: none
  bool operator==(const plug_record&) const = default;
};

} // namespace troupe::cluster

// The fault plan is data: what goes wrong, where, when and for how long. A seed and a scenario file expand to the same
// list, so that a failure which a sweep found can be written down, shortened by hand and kept.
//
// Each kind names itself and its parameters once; printing and parsing both walk `visit`. `at` counts from the start
// of the run. `lasts` is 0 for what happens at one moment or stays until heal; else the fault ends by itself.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace troupe::sim {

struct rate { // parts in a million
  std::uint32_t ppm = 0;
  auto operator<=>(const rate&) const = default;
};

using nodes = std::vector<node_name>; // empty: all of them
[[nodiscard]] bool includes(const nodes& list, const node_name& node);

namespace faults {
// --- the parameters that several kinds share ---
template <std::size_t Size>
struct literal {
  constexpr literal(const char (&from)[Size]) { std::copy_n(from, Size, text); }
  char text[Size]{};
};
template <literal Name>
struct of_world {
  static constexpr std::string_view name = Name.text;
  bool operator==(const of_world&) const = default;
  void visit(auto&&) {}
};
template <literal Name>
struct of_machine {
  static constexpr std::string_view name = Name.text;
  node_name node{};
  bool operator==(const of_machine&) const = default;
  void visit(auto&& field) { field("node", node); }
};
template <literal Name>
struct of_machines {
  static constexpr std::string_view name = Name.text;
  nodes machines{};
  bool operator==(const of_machines&) const = default;
  void visit(auto&& field) { field("machines", machines); }
};
template <literal Name>
struct of_devices {
  static constexpr std::string_view name = Name.text;
  nodes target{};
  bool operator==(const of_devices&) const = default;
  void visit(auto&& field) { field("target", target); }
};
template <literal Name>
struct of_agents {
  static constexpr std::string_view name = Name.text;
  nodes on{};
  std::string slice{};
  bool operator==(const of_agents&) const = default;
  void visit(auto&& field) { field("on", on), field("slice", slice); }
};

// --- machines ---
struct power_loss { // off at once, unsynced writes at the mercy of the disk; boots after `lasts`
  static constexpr std::string_view name = "power-loss";
  node_name node;
  bool stays_off = false; // neither a fence device nor an operator can power it on earlier
  bool operator==(const power_loss&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("stays-off", stays_off);
  }
};

// SIGTERM; the machine powers off when the daemon has exited, and boots `lasts` later
using machine_shutdown = of_machine<"machine-shutdown">;
// SIGKILL of the daemon alone: its children live on; it is back after `lasts`
using daemon_restart = of_machine<"daemon-restart">;
// told to leave in order (SIGTERM); it is started again `lasts` after it has ended
using daemon_leaves = of_machine<"daemon-leaves">;
struct pause { // the machine stands still, services included; `clock_stops`: and so does its monotonic clock
  static constexpr std::string_view name = "pause";
  node_name node;
  bool clock_stops = false;
  bool operator==(const pause&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("clock-stops", clock_stops);
  }
};
struct clock_drift { // the monotonic clock runs faster by `by` parts in a million (slower: negative)
  static constexpr std::string_view name = "clock-drift";
  node_name node;
  std::int64_t by = 0;
  bool operator==(const clock_drift&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("by", by);
  }
};
inline constexpr duration longest_jump = std::chrono::hours{24 * 366 * 20}; // of a calendar
struct calendar_jump { // the calendar is set forward by this much (back: negative), and back again after `lasts`
  static constexpr std::string_view name = "calendar-jump";
  node_name node;
  duration by{};
  bool operator==(const calendar_jump&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("by", by);
  }
};
// --- network: from each of `from` to each of `to`; streams are slowed where datagrams are lost ---
struct partition { // nothing passes between the two sides; one_way: nothing from `from` to `to`, the rest passes
  static constexpr std::string_view name = "partition";
  nodes from;
  nodes to;
  bool one_way = false;
  bool operator==(const partition&) const = default;
  void visit(auto&& field) {
    field("from", from);
    field("to", to);
    field("one-way", one_way);
  }
};
// These three affect all links. The cluster must tolerate them, so no judge takes them as an excuse.
struct mtu_black_hole { // larger IP packets are dropped silently
  static constexpr std::string_view name = "mtu-black-hole";
  std::int64_t mtu = 1400;
  bool operator==(const mtu_black_hole&) const = default;
  void visit(auto&& field) { field("mtu", mtu); }
};
struct network_fails { // one of two networks; needs `--also two-networks`
  static constexpr std::string_view name = "network-fails";
  bool second = false;
  bool only_tcp = false;
  bool operator==(const network_fails&) const = default;
  void visit(auto&& field) {
    field("second", second);
    field("only-tcp", only_tcp);
  }
};
// daemons that start from now on have their own address and their seeds on the second network
using renumbering = of_world<"renumbering">;
template <literal Name>
struct of_packets {
  static constexpr std::string_view name = Name.text;
  nodes from{};
  nodes to{};
  rate of{};
  bool operator==(const of_packets&) const = default;
  void visit(auto&& field) { field("from", from), field("to", to), field("of", of); }
};
using loss = of_packets<"loss">;
using duplication = of_packets<"duplication">;
struct delay { // each packet is late by this much
  static constexpr std::string_view name = "delay";
  nodes from;
  nodes to;
  duration by{};
  bool operator==(const delay&) const = default;
  void visit(auto&& field) {
    field("from", from);
    field("to", to);
    field("by", by);
  }
};
struct reordering { // each datagram is late by a random time up to this: they overtake one another
  static constexpr std::string_view name = "reordering";
  nodes from;
  nodes to;
  duration up_to{};
  bool operator==(const reordering&) const = default;
  void visit(auto&& field) {
    field("from", from);
    field("to", to);
    field("up-to", up_to);
  }
};
using tcp_blocked = of_machine<"tcp-blocked">; // the node's firewall drops TCP and passes UDP
struct port_closed { // the firewall of `to` drops datagrams and incoming connections; its outgoing connections work
  static constexpr std::string_view name = "port-closed";
  nodes from;
  nodes to;
  bool operator==(const port_closed&) const = default;
  void visit(auto&& field) {
    field("from", from);
    field("to", to);
  }
};

// --- agents: any node, slice or action where the field is empty ---
struct agent_slow {
  static constexpr std::string_view name = "agent-slow";
  nodes on;
  std::string slice;
  std::string action;
  duration by{};
  bool operator==(const agent_slow&) const = default;
  void visit(auto&& field) {
    field("on", on);
    field("slice", slice);
    field("action", action);
    field("by", by);
  }
};
struct agent_fails { // ends with this exit code; whether its work was done is the seed's choice
  static constexpr std::string_view name = "agent-fails";
  nodes on;
  std::string slice;
  std::string action;
  std::int64_t status = 1;
  bool operator==(const agent_fails&) const = default;
  void visit(auto&& field) {
    field("on", on);
    field("slice", slice);
    field("action", action);
    field("status", status);
  }
};
struct agent_hangs { // never ends by itself; TERM or KILL end it
  static constexpr std::string_view name = "agent-hangs";
  nodes on;
  std::string slice;
  std::string action;
  bool operator==(const agent_hangs&) const = default;
  void visit(auto&& field) {
    field("on", on);
    field("slice", slice);
    field("action", action);
  }
};
struct agent_stuck { // not even KILL ends it: uninterruptible sleep, until the machine goes down or all is healed
  static constexpr std::string_view name = "agent-stuck";
  nodes on;
  std::string slice;
  std::string action;
  bool wakes = false; // the calls end with the fault, as when a storage server returns
  bool operator==(const agent_stuck&) const = default;
  void visit(auto&& field) {
    field("on", on);
    field("slice", slice);
    field("action", action);
    field("wakes", wakes);
  }
};
using agent_missing = of_agents<"agent-missing">; // its program is not there: an upgrade, or it was never installed
// the host cannot start resource agents or health checks, as when /run is full
using launch_fails = of_agents<"launch-fails">;
using stop_leaves = of_agents<"stop-leaves">; // a stop ends with 0, and processes of the service run on
using boot_starts = of_agents<"boot-starts">; // the system itself starts this service whenever such a machine boots
struct service_dies { // the service itself ends, unasked; an empty slice: one of those that run there
  static constexpr std::string_view name = "service-dies";
  node_name node;
  std::string slice;
  bool role_only = false; // it runs on, and is promoted no more
  bool check_only = false; // it runs on, and fails its health check until it is restarted
  bool operator==(const service_dies&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("slice", slice);
    field("role-only", role_only);
    field("check-only", check_only);
  }
};
// --- what addresses track. The cluster's own traffic is not affected ---

struct carrier_loss {
  static constexpr std::string_view name = "carrier-loss";
  nodes machines;
  std::string interface; // "eth0" has the addresses that name no interface
  bool operator==(const carrier_loss&) const = default;
  void visit(auto&& field) {
    field("machines", machines);
    field("interface", interface);
  }
};

struct service_network_cut { // from "eth0", which keeps its carrier. Of all machines: as with port isolation
  static constexpr std::string_view name = "service-network-cut";
  nodes machines{};
  bool one_way = false; // their own ARP requests are lost, but they answer those of others
  bool operator==(const service_network_cut&) const = default;
  void visit(auto&& field) {
    field("machines", machines);
    field("one-way", one_way);
  }
};
using addresses_removed = of_machines<"addresses-removed">; // once, as by a network manager

// a machine outside the cluster answers for all addresses
using addresses_duplicated = of_world<"addresses-duplicated">;

// the service on port 9000, which the cluster does not manage
using tracked_service_fails = of_machines<"tracked-service-fails">;

// --- fence devices, by the machine they act upon ---
struct fence_fails { // says so, whatever it is asked, and nothing happens
  static constexpr std::string_view name = "fence-fails";
  nodes target;
  bool replaceable = false; // only devices that have others on a later level
  nodes asked_by{};         // only when these ask: their way to the device is cut
  bool silent = false;      // the agent hangs instead of reporting the failure
  bool operator==(const fence_fails&) const = default;
  void visit(auto&& field) {
    field("target", target);
    field("replaceable", replaceable);
    field("asked-by", asked_by);
    field("silent", silent);
  }
};
// says that it is done, and nothing happens; asked for the state it tells the truth
using fence_lies = of_devices<"fence-lies">;
using fence_hangs = of_devices<"fence-hangs">; // the agent never answers, and nothing happens
struct fence_late { // says that it failed, and the power goes `by` later
  static constexpr std::string_view name = "fence-late";
  nodes target;
  duration by{};
  bool operator==(const fence_late&) const = default;
  void visit(auto&& field) {
    field("target", target);
    field("by", by);
  }
};
using sbd_missing = of_devices<"sbd-missing">; // tells the judges what the draw of that name does
using wrong_plug = of_devices<"wrong-plug">; // the devices switch and read an unused outlet, which is off
using fence_on_fails = of_devices<"fence-on-fails">; // `on` fails; all other actions work

// --- disks ---
// EIO from each sync; what was to be written may be gone for good
using disk_sync_fails = of_machine<"disk-sync-fails">;
using disk_full = of_machine<"disk-full">; // ENOSPC from whatever would make a file longer
struct disk_slow { // each request takes this much longer
  static constexpr std::string_view name = "disk-slow";
  node_name node;
  duration by{};
  bool operator==(const disk_slow&) const = default;
  void visit(auto&& field) {
    field("node", node);
    field("by", by);
  }
};
using disk_hangs = of_machine<"disk-hangs">; // no request finishes until the fault ends; a reboot does not help
using disk_replaced = of_machine<"disk-replaced">; // power goes, and comes back after `lasts` with an empty disk
using disk_snapshot = of_machine<"disk-snapshot">; // a copy of the disk is kept; see restores.hpp
// the machine reboots from its latest disk_snapshot, or with an empty disk
using disk_restored = of_machine<"disk-restored">;
using recovered = of_machine<"recovered">; // the machine reboots after `troupe recover`
using disk_bit_flip = of_machine<"disk-bit-flip">; // one bit of one file changes, on the platter
// these machines are powered on, their daemons are started, and their stuck agents end
using repair = of_machines<"repair">;
using heal = of_world<"heal">; // all of the above ends, and every machine that is off boots

} // namespace faults

using fault_kind =
    std::variant<faults::power_loss, faults::daemon_restart, faults::daemon_leaves, faults::pause, faults::clock_drift,
                 faults::calendar_jump, faults::partition, faults::loss, faults::duplication, faults::delay,
                 faults::reordering, faults::agent_slow, faults::agent_fails, faults::agent_hangs, faults::agent_stuck,
                 faults::agent_missing, faults::stop_leaves, faults::boot_starts, faults::service_dies,
                 faults::fence_fails, faults::fence_lies, faults::fence_hangs, faults::fence_late,
                 faults::disk_sync_fails, faults::disk_full, faults::disk_slow, faults::disk_bit_flip,
                 faults::disk_replaced,
                 // The following kinds come from incidents (optional_draws.cpp).
                 faults::disk_snapshot, faults::disk_restored, faults::recovered, faults::mtu_black_hole,
                 faults::network_fails, faults::renumbering, faults::disk_hangs, faults::tcp_blocked,
                 faults::machine_shutdown, faults::port_closed, faults::launch_fails, faults::wrong_plug,
                 faults::fence_on_fails, faults::carrier_loss, faults::tracked_service_fails,
                 faults::service_network_cut, faults::addresses_removed, faults::addresses_duplicated,
                 faults::sbd_missing, faults::repair, faults::heal>;
inline constexpr std::size_t default_fault_kinds = 28; // the first kinds of the variant, of which the basic plan consists
static_assert(std::is_same_v<std::variant_alternative_t<default_fault_kinds - 1, fault_kind>, faults::disk_replaced>);

struct fault {
  duration at{};
  duration lasts{};
  fault_kind what;
  bool operator==(const fault&) const = default;
};

std::string_view name_of(const fault& f);

// One fault as a table of a scenario file.
std::string to_toml(const fault& f);
// The same in one line, for a story: "power-loss node=n1 lasts=5s".
std::string describe(const fault& f);
std::string show(duration d); // "250ms", "5s": the largest unit that divides it

} // namespace troupe::sim

// What should run, as values: the content of cluster.toml after validation, as it travels in the log (ConfigSet) and
// lives in the state. conf/ makes it from text; the kernel, the scheduler and the resource actors read it.
//
// Lists are sorted by name unless their order means something (group members). Names refer within one value: a
// configuration is whole or refused. All durations are > 0 unless said otherwise.
//
// Members are bound to the fields of schema/config.capnp by position. Append a new member here and a new field there.
#pragma once

#include "messages/public_limits.hpp"
#include "messages/types/compiled_once.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/score.hpp"
#include "messages/types/time.hpp"
#include "messages/types/voter.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::config {

// --- limits: one place, checked by conf and asserted where they matter ---
inline constexpr std::size_t max_nodes = public_limits::nodes;
inline constexpr std::size_t max_full_nodes = public_limits::full_nodes; // that are not light
using troupe::max_voters;
inline constexpr std::size_t max_addresses = 8;   // of one node
inline constexpr std::size_t max_attributes = 64; // of one node
inline constexpr std::size_t max_amounts = 16;    // kinds of capacity, of one node or resource
inline constexpr std::size_t max_choices = 32;    // of an order that needs any of several
inline constexpr std::size_t max_resources = public_limits::resources;
inline constexpr std::size_t max_groups = public_limits::groups;
inline constexpr std::size_t max_constraints = public_limits::constraints; // of each kind
inline constexpr std::size_t max_devices = public_limits::fence_devices;
inline constexpr std::size_t max_parameters = 256;   // of one resource or device
inline constexpr std::size_t max_monitors = 16;      // of one resource
inline constexpr std::uint32_t max_instances = 128;  // of one clone
inline constexpr std::size_t max_name = 63;          // bytes of a name
inline constexpr std::size_t max_text = 64 * 1024;   // bytes of one parameter's value
inline constexpr std::uint32_t max_failures = 1'000; // tolerated, or before a node is left
inline constexpr std::uint32_t max_timeouts = 100;   // of a monitor, tolerated
inline constexpr std::uint32_t max_depth = 255;      // of a monitor
inline constexpr std::uint32_t max_fence_level = 9;
inline constexpr std::uint32_t max_fence_retries = 20;
inline constexpr std::uint32_t lowest_max_operations = 4, highest_max_operations = 4'096;
inline constexpr std::chrono::minutes longest_migration{240};
inline constexpr std::chrono::hours longest_shutdown_lock{168};
inline constexpr std::size_t max_alerts = 32;
inline constexpr std::size_t max_recipients = 16;  // of one alert
inline constexpr std::size_t max_url = 2'048;      // bytes; also of a recipient
inline constexpr std::size_t max_time_format = 64; // bytes

using group_name = label<struct group_name_tag>;
using alert_name = label<struct alert_name_tag>;
using parameters = std::map<std::string, std::string>;
using amounts = std::map<std::string, std::int32_t>; // of capacity, by its kind: cpu = 8. None below 0

struct address { // "10.0.0.1:5410" or "[fd00::1]:5410"; literal addresses only: a name server is a dependency
  std::string host;
  std::uint16_t port = 0;
  auto operator<=>(const address&) const = default;
};

struct node {
  node_name name;
  public_key key;
  std::vector<address> addresses; // at least one; tried in order
  std::optional<bool> voter;      // see voters()
  std::map<std::string, std::string> attributes;
  bool witness = false; // keeps the log, may vote, and never runs anything; then `voter` says nothing
  // For the following, see node_kinds.hpp.
  bool light = false;      // runs services, and neither votes nor keeps the log; a guest is one
  resource_name runs_in{}; // of a guest: the virtual machine that it is
  amounts capacity{};
  bool always_fence = false; // it runs things that the cluster does not manage, so it is never safe to leave unfenced
  bool opt_in = false;       // see unassigned_on()
  bool evacuate = false;     // see messages/command/evacuation.hpp
  std::string site{};        // empty: in no site
  bool restricted = false;   // the other nodes accept only its reports about itself
  [[nodiscard]] bool is_always_fenced() const { return always_fence || evacuate; }
  bool operator==(const node&) const = default;
};

// --- resources ---
enum class action : std::uint8_t { start, stop, promote, demote };

struct agent_ref { // "ocf:heartbeat:IPaddr2"; "systemd:keystone" has no provider
  std::string standard;
  std::string provider;
  std::string type;
  auto operator<=>(const agent_ref&) const = default;
};

// Unpromoted: of a promotable one that is not promoted; only a colocation says it.
enum class role : std::uint8_t { stopped, started, promoted, unpromoted };

// What follows when an operation fails.
enum class consequence : std::uint8_t {
  usual,   // stopped and started again, elsewhere by its failures; of a stop: the node is fenced
  ignore,  // nothing; of a monitor only
  block,   // nothing is done to it, here or elsewhere, before a cleanup
  stop,    // it is stopped, and wanted nowhere before somebody starts it
  standby, // the node is put on standby, and so emptied
  fence,   // the node is fenced
  demote,  // it runs on unpromoted; of a promotion, and of a monitor of the promoted one
};
inline constexpr consequence last_consequence = consequence::demote;

struct monitor {
  duration interval{};
  duration timeout{};
  std::optional<role> only_in;         // unset: whenever it runs
  std::uint32_t tolerate_failures = 0; // in a row, before the service counts as failed
  std::uint32_t depth = 0;             // how thoroughly the agent looks: its OCF_CHECK_LEVEL
  std::optional<std::uint32_t> tolerate_timeouts{}; // the same of calls without an answer; unset: one, or as of failures
  consequence on_fail = consequence::usual;
  bool operator==(const monitor&) const = default;
};

struct clone_options {
  std::optional<std::uint32_t> max; // unset: one per node
  std::uint32_t node_max = 1;
  bool interleave = false;
  bool ordered = false;
  bool notify = false;
  bool operator==(const clone_options&) const = default;
};

struct promotable_options { // implies a clone
  std::uint32_t max = 1;
  std::uint32_t node_max = 1;
  std::optional<std::int32_t> score{}; // of an instance whose agent has said none; unset: that one is not promoted
  std::uint32_t failure_threshold = 0; // after so many failures on a node it is not promoted there; 0: no limit
  bool agent_elects = false;           // the agent scores a replica only when the primary is gone
  bool by_position = false;            // the primary is chosen by the action `position`, not by scores (level 13)
  bool operator==(const promotable_options&) const = default;
};

// Ways to know that a boot is dead, weakest last. A resource names those it accepts.
enum class proof_kind : std::uint8_t { power, reboot, storage, watchdog, operator_word, assumed };

// What follows when something that is to run once is found running twice.
enum class twice_policy : std::uint8_t {
  keep,    // the one that belongs there stays
  restart, // both are stopped, then one is started
  stop,    // both are stopped, and it is wanted nowhere before somebody starts it
  block,   // it is put into maintenance
};

// An instance of a numbered clone is a resource of its own, "NAME:NUMBER", which runs once (numbered.hpp).
struct instance_number {
  std::uint32_t number = 0;
  std::uint32_t max = 1; // how many there are
  std::uint32_t node_max = 1;
  bool operator==(const instance_number&) const = default;
};

// Tests the service itself after its agent has reported success. Exactly one of `http`, `tcp` and `command` is set.
inline constexpr std::size_t max_check_arguments = 64;
struct health_check {
  std::string http; // URL
  std::string tcp;  // HOST:PORT
  std::vector<std::string> command;
  duration timeout = std::chrono::seconds{10};
  std::optional<role> only_in; // unset: in any role
  bool operator==(const health_check&) const = default;
};

// A condition of an address, which each node that could hold the address tests all the time.
// Exactly one of `http`, `tcp`, `command` and `interface` is set.
inline constexpr std::size_t max_tracks = 16; // of one address
struct track {
  std::string http; // URL
  std::string tcp;  // HOST:PORT
  std::vector<std::string> command;
  std::string interface; // must have carrier
  duration interval = std::chrono::seconds{1};
  duration timeout = std::chrono::seconds{1};
  std::uint32_t fall = 2;  // consecutive failures until the condition has failed
  std::uint32_t rise = 2;  // consecutive successes until it holds again
  std::int32_t weight = 0; // 0: a failure is avoided; above 0: score while it holds; below 0: while it fails
  bool required = false;   // the address does not run where the condition fails, even if it then runs nowhere
  std::vector<node_name> nodes{}; // sorted: those that test it; empty: all
  std::string user{};             // of the command; empty: the daemon's user
  bool operator==(const track&) const = default;
};

// A program that a node runs when an address enters one of these states there.
enum class hook_state : std::uint8_t { active, backup, fault, stopped };
inline constexpr std::size_t max_hooks = 16; // of one address
inline constexpr std::uint32_t max_hook_retries = 100;
struct hook {
  std::set<hook_state> on; // at least one
  std::vector<std::string> command;
  duration timeout = std::chrono::seconds{60};
  std::uint32_t retries = 0;
  std::string user{};             // empty: the daemon's user
  std::vector<node_name> nodes{}; // sorted: those that run it; empty: all
  bool ignore_exit_code = false;
  bool operator==(const hook&) const = default;
};

// A test of a node that `troupe drill` runs, such as `nginx -t`.
inline constexpr std::chrono::seconds longest_drill_test{60};
struct drill_test {
  std::vector<std::string> command;
  duration timeout = std::chrono::seconds{20};
  bool operator==(const drill_test&) const = default;
};

struct resource {
  resource_name name;
  agent_ref agent;
  parameters params;
  duration start_timeout{}; // these two: 0 if the limit of the systemd unit applies; read them with timeout_of()
  duration stop_timeout{};
  duration promote_timeout{};
  duration demote_timeout{};
  std::vector<monitor> monitors; // by interval
  std::optional<clone_options> clone;
  std::optional<promotable_options> promotable;
  role target = role::started; // promotable ones: promoted
  bool managed = true;
  std::int32_t priority = 0;
  std::optional<score> stickiness;         // unset: the cluster's
  std::uint32_t failure_threshold = 0;     // failures on a node before it is left; 0: never
  std::optional<duration> failure_timeout; // after which a failure is forgotten; unset: never
  std::set<proof_kind> accepts;
  std::map<action, consequence> on_fail{}; // what is not here follows as usual
  duration migrate{}; // timeout of each half of a live migration; 0: no live migration
  amounts uses{};                         // of its node's capacity
  std::optional<twice_policy> on_twice{}; // unset: keep
  bool any_health = false;                // its node's health does not count for it
  bool critical = true;                   // false: what it is with does not move for its sake
  std::optional<instance_number> numbered{};
  std::optional<health_check> check{};
  std::string clone_id{}; // see clone_id.hpp
  std::vector<std::string> shared{}; // parameters that are exempt from conf/conflicts
  std::vector<track> tracks{};       // of an address
  std::optional<drill_test> drill{};
  bool monitored = true; // false: it has no monitor on purpose
  // Of an address:
  bool pair_failover = false; // either node of a pair may serve it without quorum
  bool ignore_arp = false;    // an answer to ARP does not show that the peer serves it
  std::vector<hook> hooks{};
  duration failback_delay{};
  bool operator==(const resource&) const = default;
};

struct group { // members run on one node, in this order
  group_name name;
  std::vector<resource_name> members; // at least one; a resource is in one group at most
  std::optional<clone_options> clone;
  bool numbered = false; // no group at all: its members are the instances of a numbered clone
  std::string clone_id{}; // see clone_id.hpp
  bool operator==(const group&) const = default;
};

// --- constraints; `what` names a resource or a group ---
struct location {
  std::string what;
  node_name node; // empty: those that `where` speaks of
  score weight;
  std::string where{};    // a condition (condition.hpp)
  std::string score_of{}; // the attribute of a node that says how much, in place of `weight`; unset there: it must not
  bool promoted = false;  // it says where it is promoted, not where it runs
  bool look = true;       // false: where it forbids, nobody looks whether it runs there
  bool operator==(const location&) const = default;
};

// What happens to a running resource when its ticket is revoked. For a ticket of the promoted role, `stop` demotes.
enum class ticket_loss : std::uint8_t { stop, freeze, fence };

struct ticket { // see ticket.hpp
  std::string name;
  std::string what;      // the resource or group that needs the ticket
  bool promoted = false; // only the promoted role needs it
  ticket_loss on_loss = ticket_loss::stop;
  // Of a ticket that was written as a location: how many locations follow it. It is part of the digest, and has no
  // effect on placement.
  std::uint32_t locations_after = 0;
  bool operator==(const ticket&) const = default;
};

struct colocation { // `what` goes where `with` is
  std::string what;
  std::optional<role> what_role;
  std::string with;
  std::optional<role> with_role;
  score weight = score::infinity();
  std::string by{};                // an attribute: nodes that have the same value count as one place
  std::optional<bool> influence{}; // whether `with` moves for the sake of `what`; unset: if that is critical
  bool operator==(const colocation&) const = default;
};

// Serial: neither needs the other, but the two are never started or stopped at the same time.
enum class order_kind : std::uint8_t { mandatory, optional, serial };

struct order {
  std::string first;
  action first_action = action::start;
  std::string then;
  action then_action = action::start;
  order_kind kind = order_kind::mandatory;
  bool symmetrical = true; // the inverse order for stopping
  std::vector<std::string> or_first{}; // any of these does as well as `first`
  std::uint32_t at_least = 0;          // so many instances of them do; 0: not said
  bool operator==(const order&) const = default;
};

// --- fencing ---
struct fence_device {
  device_name name;
  std::string agent;                      // "fence_ipmilan"
  std::vector<node_name> targets;         // sorted
  std::map<node_name, std::string> plugs; // where the device names a target otherwise
  parameters params;
  bool reboot = true;      // off then on; false: off and stay off
  std::uint32_t level = 1; // lower levels are tried first
  std::uint32_t retries = 2;
  duration timeout{}; // of one call of the agent
  duration budget{};  // of one attempt: all calls, retries and the read-back
  proof_kind proves = proof_kind::power; // or storage: see storage_fencing.hpp
  std::string site{};                    // empty: the site of its targets
  bool shared_plugs = false;             // its plugs are exempt from conf/conflicts
  bool last_resort = false;              // used only after the other levels have had their full timeouts
  bool operator==(const fence_device&) const = default;
};

// --- alerts: who is told of what happens ---
enum class alert_event : std::uint8_t { node, fencing, resource, attribute };
enum class alert_severity : std::uint8_t { info, warning, critical };
enum class alert_format : std::uint8_t { json, slack };

struct alert {
  alert_name name;
  std::string program;                 // an absolute path; or
  std::string url;                     // where a JSON object is posted to
  std::vector<std::string> recipients; // each is told by itself; none: it is told once, without a name
  std::set<alert_event> events;        // at least one
  parameters params;                   // environment of the program, or headers
  std::string timestamp_format;        // empty: the usual one
  duration timeout{};                  // of one call
  alert_severity min_severity = alert_severity::info;
  duration fold_repeats{}; // repeats of an event within this time become one summary; 0: off
  std::string ca_file{};   // empty: the system's certificate authorities
  std::string proxy{};
  alert_format format = alert_format::json; // of a webhook's body
  std::string user{};                       // who runs `program`; empty: the daemon's user
  bool operator==(const alert&) const = default;
};

// --- what users may change who are neither root nor the daemon's own ---
enum class right : std::uint8_t { standby, maintenance, move, start, cleanup, fence, attributes, values };
inline constexpr std::size_t max_granted = 64;   // users and groups that have one right
inline constexpr std::size_t max_user_name = 255; // bytes
// Users by their names, and groups as "%NAME"; sorted. A right that nobody has is not in it.
using access_rights = std::map<right, std::vector<std::string>>;

enum class fencing_policy : std::uint8_t {
  devices, // what needs a proof of death gets it from a device
  none,    // no device configured: what needs a proof waits for an operator
  off,     // declared: a lost node is assumed dead, and may not be
};

enum class no_quorum_policy : std::uint8_t { stop, freeze };
enum class mass_loss_policy : std::uint8_t { wait, fence };
enum class removal_policy : std::uint8_t { stop, release }; // of what runs, and is taken out of the configuration

// Which of equally good nodes gets a resource. Whatever it is, none gets more than its capacity.
enum class placement_policy : std::uint8_t {
  spread,   // the one with the fewest resources
  balanced, // the one with the most capacity left
  packed,   // the first one
};

// What a node's attributes "#health..." add to every score there: these for colours, numbers as they are.
struct health_scores {
  score red = score::minus_infinity();
  score yellow{};
  score green{};
  score base{}; // once
  bool operator==(const health_scores&) const = default;
};

inline constexpr duration default_tolerate = std::chrono::seconds{2};
inline constexpr duration default_restart_grace = std::chrono::seconds{5};
inline constexpr duration default_boot_grace = std::chrono::seconds{120};
inline constexpr duration default_late_margin = std::chrono::seconds{10};
inline constexpr std::uint32_t default_max_operations = 512;

struct cluster {
  std::string name;
  duration tolerate = default_tolerate; // the longest silence that costs no membership
  duration restart_grace = default_restart_grace;
  duration boot_grace = default_boot_grace;
  duration late_margin = default_late_margin; // after a fence attempt closed, before its target gets acts
  no_quorum_policy no_quorum = no_quorum_policy::stop;
  mass_loss_policy mass_loss = mass_loss_policy::wait;
  fencing_policy fencing = fencing_policy::none;
  score stickiness{1}; // staying put is the default
  std::vector<node> nodes;
  std::vector<resource> resources;
  std::vector<group> groups;
  std::vector<location> locations; // constraints: in file order
  std::vector<colocation> colocations;
  std::vector<order> orders;
  std::vector<fence_device> devices;
  std::vector<alert> alerts;
  access_rights access;
  placement_policy placement = placement_policy::spread;
  std::optional<health_scores> health;                   // unset: it does not count
  std::optional<duration> shutdown_lock; // so long services wait for a node that has left in order; unset: they move
  removal_policy on_removal = removal_policy::stop;
  std::vector<ticket> tickets;
  parameters attributes; // initial values of cluster attributes
  std::uint32_t max_operations = default_max_operations; // on one node at a time, including those that sleep

  static constexpr std::size_t member_count = 25; // for the codec, which can count only the members of an aggregate

  TROUPE_DECLARE_SPECIAL_MEMBERS(cluster);
  bool operator==(const cluster&) const = default;
};

// Who votes at genesis, sorted by name. Nodes that say voter = true: exactly these. Otherwise chosen among those that
// do not say false: the first ones by name, an odd number up to max_voters, because the last of an even number raises
// the majority without raising the losses that can be borne. Of an even number a witness makes an odd one.
std::vector<node_name> voters(const cluster& c);
// Who should vote once the cluster runs and half of the voters may go on alone: the same, but both of
// two nodes if each can be proved dead by a device. One of them at the forming: the other one may come later.
std::vector<node_name> electors(const cluster& c);
// A device of the cluster can read that its power is off.
bool can_be_proved_dead(const cluster& c, const node_name& n);
bool is_witness(const cluster& c, const node_name& n);

std::string_view name_of(action a); // "start" ...
std::string_view name_of(role r);
std::string_view name_of(alert_event e); // "node" ...
std::string_view name_of(right r);       // "standby" ...
std::string_view name_of(consequence c); // "fence" ...
std::string_view name_of(twice_policy p);
std::string_view name_of(placement_policy p);
std::string_view name_of(order_kind k);
std::string_view name_of(ticket_loss l);
std::string_view name_of(alert_severity s);
std::string_view name_of(alert_format f);
// What was started as the one is the other one, too: they differ at most in how they are looked after.
bool is_same_service(const resource& a, const resource& b);
consequence on_fail(const resource& r, action a);
// Only the executing node knows the limit of a systemd unit. All others allow for `longest_unit_timeout`.
inline constexpr duration least_unit_timeout = std::chrono::seconds{100};
inline constexpr duration unit_timeout_margin = std::chrono::seconds{10}; // added to the unit's limit
inline constexpr duration longest_unit_timeout = std::chrono::hours{1} + unit_timeout_margin;
bool uses_unit_limit(const resource& r, action a);
duration timeout_of(const resource& r, action a);

} // namespace troupe::config

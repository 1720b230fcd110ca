// The holder's side of the lease protocol (docs/internals/safety-addresses.md): keeps the gates in line with this
// node's lease record, and carries out the operations of the agent troupe:address. Pure.
//
// One call of the host is in progress at a time. Before follow() is first called, only operations that need no lease
// are carried out, and only orders change a gate.
#pragma once

#include "actors/address/announcer.hpp"
#include "actors/address/call.hpp"
#include "actors/address/orders.hpp"
#include "actors/address/renewal.hpp"
#include "agents/address/host.hpp"
#include "agents/processes.hpp"

#include <deque>
#include <utility>

namespace troupe::address {

using agents::address::gate;
using agents::address::gates;

// A firewall reload can fail one call. After this many a start fails.
inline constexpr std::uint32_t max_firewall_failures = 3;

// Calls of the host. Each is answered with host_done(), and `inspect` with inspected().
struct start_timer {
  duration length;
};
struct set_gates {
  gates all;
  bool swap_timers = false;
  std::vector<config::virtual_ip> places{};
};
struct add_address {
  config::virtual_ip address;
};
struct remove_address {
  config::virtual_ip address;
};
struct inspect {
  agents::address::question what;
};
// These have no answer.
struct open_gates { // set_gates, queued behind the call in progress
  gates all;
  std::vector<config::virtual_ip> places{};
};
struct announce {
  config::virtual_ip address;
};
struct call_result {
  std::uint64_t id = 0;
  agents::exited how;
};
// A lease_confirmed is to be submitted, and answered with confirmation_ended().
using output = std::variant<start_timer, set_gates, add_address, remove_address, inspect, open_gates, announce,
                            call_result, requests, lease_confirmed>;

class holder {
public:
  holder(std::uint64_t first_round, planted_bugs bugs)
    : renewal_(first_round, bugs)
    , bugs_(bugs) {}

  // This node's record, or nullptr. The daemon must have applied its own join.
  void follow(const lease_record* lease, log_index version, log_index applied, instant now);
  void advance(log_index applied) { applied_ = applied; }
  void obey(orders given, instant now); // before each next()
  void give_up_addresses();             // removes all that have a gate; otherwise one that leaves the record stays
  void request(std::uint64_t id, call what, instant now); // replaces a waiting call for the same resource
  // The monitors of all served addresses share one survey. True: this one has succeeded, and needs no request().
  [[nodiscard]] bool passes_by_survey(const call& what, instant now) const;
  [[nodiscard]] bool renews_survey(instant now); // true: call next()
  void answered(const node_name& voter, const lease_answer& answer, instant now);
  void peer_returned(instant now) { announcer_.begin_again(now); }
  void links_changed() { must_survey_ = true; }
  void host_done(const result<void>& outcome, instant now);
  void inspected(const result<agents::address::survey>& found, instant now);
  void confirmation_ended(bool accepted, instant now);

  // What to do now. Call it after each input, and at next_deadline().
  [[nodiscard]] std::vector<output> next(instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const;

  [[nodiscard]] service service_of(const resource_name& resource, const std::string& ip, instant now) const;
  // The IP address of each resource of which it is known whether this node serves it.
  [[nodiscard]] std::map<resource_name, std::string> known_addresses(instant now) const;
  void forget_all_but(const std::set<resource_name>& configured);
  [[nodiscard]] const std::string& firewall_error() const { return firewall_error_; }
  [[nodiscard]] std::vector<std::string> take_restored() { return std::exchange(restored_, {}); } // IP addresses
  [[nodiscard]] bool is_starved(instant now) const; // gates are closed for lack of grants
  [[nodiscard]] std::optional<instant> lease_runs_until() const { return renewal_.runs_until(); }

private:
  struct open_call {
    std::uint64_t id = 0;
    call what;
    instant deadline{};
    bool answered = false; // it has timed out while the host is still at work
  };
  struct reading_gates {};
  struct cleaning {
    std::string ip;
  };
  struct surveying {
    std::vector<config::virtual_ip> addresses;
  };
  struct restoring {
    config::virtual_ip address;
  };
  struct adding { // by an order
    order what;
  };
  struct looking {
    std::vector<order> at;
  };
  struct starting_own_timer {
    instant until{};
  };
  struct swapping_own_timer {
    instant until{};
  };
  using host_call = std::variant<std::monostate, reading_gates, start_timer, set_gates, cleaning, surveying, restoring,
                                 open_call, adding, looking, starting_own_timer, swapping_own_timer>;
  enum class swap : std::uint8_t { none, granted, own };

  // holder.cpp
  [[nodiscard]] gates leased_gates(bool has_timer) const;
  [[nodiscard]] gates wanted_gates(swap swaps, instant now) const;
  [[nodiscard]] std::vector<config::virtual_ip> places() const;
  [[nodiscard]] bool may_confirm(instant now) const;
  [[nodiscard]] duration renewal_margin() const;
  void find_leftovers();
  void find_unlisted_gates();
  void open_pinned_gates(instant now);
  void begin_host_call(instant now);
  void firewall_done(const result<void>& outcome, instant now);
  void gates_read(const result<agents::address::survey>& found, instant now);

  // holder_calls.cpp
  [[nodiscard]] const held_address* entry_of(const resource_name& resource) const;
  [[nodiscard]] bool can_begin(const call& c, instant now) const;
  [[nodiscard]] std::optional<std::string> cannot_succeed(const call& c) const;
  [[nodiscard]] bool is_being_removed(const std::string& ip) const;
  void reply(const open_call& c, agents::exited how);
  void end_hopeless_calls(instant now);
  void begin_call(instant now);
  void call_done(const open_call& c, const result<void>& outcome, instant now);
  void monitor_done(const open_call& c, const result<agents::address::survey>& found, instant now);

  // holder_upkeep.cpp
  [[nodiscard]] bool may_restore(const std::string& ip) const;
  bool begin_upkeep(instant now);
  void saw(const config::virtual_ip& address, const agents::address::address_status& status, instant now);
  void survey_done(const surveying& asked, const result<agents::address::survey>& found, instant now);
  void restore_done(const config::virtual_ip& address, const result<void>& outcome, instant now);

  // holder_orders.cpp
  [[nodiscard]] order_kind order_for(const std::string& ip) const;
  [[nodiscard]] bool lists(const std::string& ip) const;
  [[nodiscard]] bool has_timer_for(const std::string& ip, instant at) const;
  [[nodiscard]] std::optional<instant> own_timer_due() const;
  [[nodiscard]] std::optional<bool> ordered_result(const call& c) const;
  void apply_orders(gates& wanted, swap swaps, instant now) const;
  void find_withdrawn();
  bool begin_own_renewal(instant now);
  bool begin_order(instant now);
  void own_timer_done(const host_call& ended, const result<void>& outcome);
  void adding_done(const order& what, const result<void>& outcome, instant now);
  void looking_done(const looking& asked, const result<agents::address::survey>& found);
  void is_gone(const std::string& ip);

  [[nodiscard]] bool is_idle() const { return std::holds_alternative<std::monostate>(busy_); }

  renewal renewal_;
  announcer announcer_;
  planted_bugs bugs_;
  std::optional<log_index> applied_; // unset: not joined yet
  std::optional<lease_record> lease_;
  std::set<std::string> kept_; // its IP addresses that are not surplus
  log_index version_;

  std::optional<gates> gates_;      // as last requested; unset: not read yet
  bool gates_in_doubt_ = false;     // the last request has failed
  std::set<std::string> leftovers_; // freed addresses that may still be on an interface
  std::set<resource_name> stopped_; // they need no gate, which would outlive a daemon that exits without quorum
  std::string firewall_error_;
  std::uint32_t firewall_failures_ = 0; // since gates were last set
  std::optional<instant> firewall_retry_, cleanup_retry_, confirm_retry_;

  bool must_survey_ = false;
  std::optional<instant> survey_pause_;
  instant surveyed_at_{};
  std::set<config::virtual_ip> missing_; // they were served, and something else has removed them
  std::vector<std::string> restored_;

  orders orders_;
  std::map<std::string, order> resuming_; // no order keeps them away any more, and the lease record has them
  std::set<std::string> withdrawn_;       // their removal has begun
  std::set<std::string> cannot_add_;
  std::optional<instant> own_spare_, own_timer_; // when they end
  std::optional<instant> add_retry_;

  std::map<resource_name, std::string> known_; // IP addresses
  std::set<std::string> present_;
  std::set<std::string> getting_gates_; // by the call in progress
  std::set<std::string> inherited_;     // an earlier daemon has left their gates
  instant adopts_until_{};
  bool has_unlisted_gates_ = false; // they were read before the join

  host_call busy_;
  std::deque<open_call> calls_; // at most one for each resource
  bool confirming_ = false;
  log_index confirmed_; // the version
  std::vector<output> out_;
};

} // namespace troupe::address

// Decides which addresses with `pair-failover` this node serves (docs/internals/safety-addresses.md). Pure.
//
// It keeps no decision. An address that is active stays unless a rule ends it, and the conditions of a begin are
// checked again in every step until it is active. So a pause at any point cannot open a gate on old evidence.
#pragma once

#include "actors/address/arp_watch.hpp"
#include "actors/address/orders.hpp"
#include "actors/address/pair_view.hpp"
#include "actors/address/peer_claims.hpp"
#include "actors/address/plants.hpp"
#include "actors/address/saved_gaps.hpp"
#include "agents/address/host.hpp"

#include <functional>
#include <set>

namespace troupe::address {

// If both still serve after this time, the node that should yield cannot hear the other, which then yields instead.
inline constexpr duration longest_conflict = std::chrono::milliseconds{2500};

// When a split heals, ARP can pass this long before the claims do. With the pause between two requests, a conflict that
// only ARP shows still ends within three seconds.
inline constexpr duration claims_follow_within = std::chrono::milliseconds{1750};

struct arp_round {
  std::vector<agents::address::neighbour_question> questions;
  duration wait{};
};

struct pair_step {
  orders to_holder{};
  std::optional<pair_claims> to_peer{};
  std::optional<arp_round> to_ask{};           // answer with arp_answered()
  std::optional<addresses_served> to_report{}; // answer with report_ended()
  bool announces = false;                      // neighbours may have learned the peer's MAC address
  bool peer_stood_in = false;                  // its hooks may have redirected the addresses
};

class stand_in {
public:
  using service_of = std::function<service(const pair_address&)>;

  stand_in(node_name self, std::uint64_t daemon, instant now, planted_bugs bugs = {});

  void follow(pair_view view, instant now);
  void set_overrides(stand_in_overrides overrides) { overrides_ = std::move(overrides); }
  void begin_leaving() { is_leaving_ = true; } // no further stand-in begins
  void stand_down() { is_shutting_down_ = true; }
  void timer_starts() { peer_.send_soon(); } // so that no gate outlasts its claim
  void receive(const pair_claims& told, instant now);
  void arp_answered(const result<agents::address::neighbour_answers>& answers, instant now);
  void report_ended(bool accepted, instant now);
  void restore_gaps(const gap_meters& saved); // of an earlier daemon
  // Of the addresses that this node has served last, if the log may lack some of their downtime.
  [[nodiscard]] gap_meters unreported_gaps(instant now) const;

  // Call it after each input, after each change of a service, and at next_deadline().
  [[nodiscard]] pair_step next(const service_of& services, instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const { return deadline_; }

  [[nodiscard]] const pair_view& view() const { return view_; }
  [[nodiscard]] bool has(const resource_name& resource) const { return entries_.contains(resource); }
  [[nodiscard]] bool is_apart(instant now) const;
  [[nodiscard]] bool has_log(instant now) const;
  void describe(local_status& out, instant now) const; // adds to the addresses that `out` has

private:
  struct entry {
    pair_address is;
    service has{};
    order_kind ordered = order_kind::leave;
    instant ordered_at{};
    obstacle why_not = obstacle::none;
    std::optional<instant> conflict_since{};
    bool is_senior = false; // in that conflict: this node is the second, and served before its peer stood in
    instant active_since{};
    instant began_at{}; // as a stand-in
    arp_watch arp{};    // only that of `is.first` is used
    gap_meter gap{};
    instant served_at{};      // the last sign that either node served it
    instant unclaimed_at{};   // when the peer last said that it does not serve it
    bool served_last = false; // this node did
    bool was_absent = false;  // this daemon has not seen all of the gap
    bool missed_log = false;  // the log cannot know when the gap began
  };

  // stand_in.cpp
  void notice_pause(instant now);
  void notice_contact(instant now);
  [[nodiscard]] bool shares_log(instant now) const;
  [[nodiscard]] bool is_together(instant now) const;
  [[nodiscard]] bool is_late(instant now) const;
  [[nodiscard]] instant begins_from() const;
  [[nodiscard]] const arp_watch& arp_of(const entry& e) const { return entries_.at(e.is.first).arp; }
  [[nodiscard]] bool asks_for(const entry& e) const { return !e.is.ignores_arp && !e.is.interface.empty(); }
  [[nodiscard]] bool is_claimed(const entry& e, instant now) const;
  [[nodiscard]] obstacle rule_against(const entry& e, instant now) const;
  [[nodiscard]] bool has_served_longer(const entry& e) const;
  [[nodiscard]] bool must_yield(entry& e, instant now);
  [[nodiscard]] obstacle against_keeping(entry& e, instant now);
  [[nodiscard]] bool may_begin_alone(const entry& e, instant now) const;
  [[nodiscard]] std::optional<obstacle> against_beginning(const entry& e, instant now) const;
  void decide(entry& e, instant now);
  [[nodiscard]] bool keeps_contested() const;
  [[nodiscard]] duration ask_interval(instant now) const;
  [[nodiscard]] std::optional<arp_round> next_round(instant now);
  void set_deadline(instant now);

  // stand_in_reports.cpp
  [[nodiscard]] bool keeps_gaps(const entry& e) const;
  void measure(entry& e, const service& has, instant now);
  [[nodiscard]] bool sees_peer_serving(const entry& e, instant now) const;
  [[nodiscard]] std::optional<addresses_served> own_report(instant now);
  [[nodiscard]] std::optional<addresses_served> peer_report(instant now) const;
  [[nodiscard]] std::optional<addresses_served> next_report(instant now);

  node_name self_;
  planted_bugs bugs_;
  pair_view view_;
  stand_in_overrides overrides_;
  bool is_leaving_ = false, is_shutting_down_ = false;
  std::map<resource_name, entry> entries_;
  std::set<resource_name> claimed_sets_; // by their first address; as of this step

  peer_claims peer_;
  instant together_at_;    // moved on by this daemon's pauses
  instant adoption_due_{}; // once the key has stopped acting
  instant peer_left_at_{};
  std::optional<instant> peer_starts_since_; // an address that it does not claim yet
  std::uint32_t stand_ins_ = 0;
  std::optional<instant> stood_in_at_; // first, since the pair was last together
  bool announces_ = false, peer_stood_in_ = false;

  std::vector<resource_name> asked_; // in the round that is running
  bool is_asking_ = false;
  instant asked_at_{};

  bool is_reporting_ = false;
  instant backlog_ends_{};                           // of the messages that have waited during a pause
  std::map<resource_name, gap_meter> reported_gaps_; // until the report is accepted
  instant report_at_{};
  std::optional<instant> deadline_;
};

} // namespace troupe::address

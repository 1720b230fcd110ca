// What of the cluster's state concerns this node, and what that means for each instance here.
//
// It takes the feed that any follower of the ledger gets, keeps only this node's part of it (and the configuration),
// and tells which pictures (wanted) have changed. A member without a replica could be served the same feed from afar.
//
// Nothing is wanted before the root has said which session is this life's. The state alone cannot tell: while a node
// catches up it walks through the sessions of its earlier lives, and their open acts look like its own.
//
// Maintenance (of the cluster, this node, the resource or its group) rests the recurring monitors: an operator works on
// the service by hand, and what a monitor finds meanwhile is no failure to recover from afterwards. A resource that is
// just not managed goes on being watched. Acts are not judged here: what is open was granted by the kernel.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/cluster/stop_order/earlier_orders.hpp"
#include "actors/resource/wanted.hpp"

#include <set>

namespace troupe::resource {

enum class standing : std::uint8_t {
  none,     // no session, or another one than ours is the present one
  active,   // joined, detached or under suspicion: acts count and reports are heard
  cast_out, // the cluster has lost us: nothing we say is heard before we join anew
  dead,     // our boot is taken for dead, for ever and with or without a session: what we hold may run elsewhere
};

struct picture {
  instance what;
  wanted now;
};
struct holding { // what may be active here, on this start of the machine
  instance what;
  blueprint how;
};
struct earlier_orders { // see actors/cluster/stop_order/earlier_orders.hpp
  std::vector<cluster::earlier_configuration> configurations{};
  std::map<resource_name, log_index> apply_from{}; // by resource; all apply to one that is missing
};

class node_view {
public:
  // `any_session` is a plant: what an earlier life was told is taken for our own.
  node_view(node_name self, boot_id boot, bool any_session = false)
    : self_(std::move(self))
    , boot_(boot)
    , any_session_(any_session) {}

  void take(const cluster::state& whole);
  void take(const cluster::delta& news);
  void session_is(session_id ours); // 0: none

  // One after the other, each resource that is neither held here nor to be is glanced at (glances.hpp); a cleanup asks
  // for the same.
  void glance_at_all(bool with_units = true);
  void glance_now(const resource_name& resource); // beside such a round, because something suggests that it runs
  [[nodiscard]] bool is_worth_a_glance(const resource_name& resource) const;
  void rests(const instance& what); // if it was glanced at, that is over

  // What probes have found was reported, in the command `at`. One slot of the log may hold that report and the next
  // question, such as the end of a maintenance: then the state looks as before, and only this tells.
  void reported(const std::vector<resource_name>& probed, log_index at);

  // Instances of which something else is wanted than at the last call, each with all that is.
  std::vector<picture> changes();

  [[nodiscard]] bool follows() const { return configuration_ != nullptr; } // has been given a state
  [[nodiscard]] standing here() const;
  [[nodiscard]] bool session_is_lost() const; // a snapshot can skip `cast_out`
  [[nodiscard]] session_id session() const { return session_; }
  [[nodiscard]] log_index index() const { return index_; }
  [[nodiscard]] std::uint64_t reports() const {
    return member_ ? member_->reports : 0;
  } // accepted in the present session
  [[nodiscard]] bool is_open(const instance& what, log_index act) const;
  [[nodiscard]] std::optional<config::action> action_of(const instance& what, log_index act) const; // while it is open
  // Also of an earlier life, also without a session; and what was taken from us when our boot was declared dead, until
  // forget_taken().
  [[nodiscard]] std::vector<holding> holdings() const;
  [[nodiscard]] bool has_lease() const { return has_lease_; } // the other nodes rely on this node's watchdog
  void forget_taken() { taken_from_us_.clear(); }
  // Of these, what this node stops when it hears no leader: not what is left alone (maintenance, or managed = false).
  // Nor what such a resource depends on. But both if the others may take it for dead by time alone, counting on its end.
  [[nodiscard]] std::vector<holding> to_stop_alone(bool is_shutdown = false) const; // a shutdown keeps no dependency
  // The log, as far as it is known here, has an earlier boot of this machine and not this one. So the cluster has started
  // nothing here.
  [[nodiscard]] bool booted_anew() const;
  // What must not run here then, for it may run elsewhere: not what may run everywhere, or is left alone.
  [[nodiscard]] std::vector<holding> possible_strays() const;
  [[nodiscard]] const config::cluster& configuration() const;
  [[nodiscard]] const config::model& model() const;
  [[nodiscard]] earlier_orders ended_orders() const;
  [[nodiscard]] log_index configured_at() const { return configured_at_; }
  [[nodiscard]] std::int32_t priority_of(const resource_name& r) const;
  [[nodiscard]] bool has_looked() const { return pending_.size() <= withheld_.size(); } // for all that may be here

  [[nodiscard]] bool is_unprobed(const resource_name& resource) const; // and not known to be here
  // Of the unprobed resources, these are not probed for now. So they count as possibly active here.
  void withhold_probes(std::set<resource_name> resources);
  [[nodiscard]] bool maintained(const resource_name& resource) const;
  [[nodiscard]] const agents::systemd::resource_units& units() const { return units_; }

private:
  void row(const cluster::row_change<cluster::configuration_key>& c);
  void row(const cluster::row_change<cluster::kept_version_key>& c);
  void row(const cluster::row_change<cluster::definition_key>& c);
  void row(const cluster::row_change<cluster::member_key>& c);
  void row(const cluster::row_change<cluster::inventory_key>& c);
  void row(const cluster::row_change<cluster::holder_key>& c);
  void row(const cluster::row_change<cluster::directive_key>& c);
  void row(const cluster::row_change<cluster::notices_key>& c);
  void row(const cluster::row_change<cluster::sync_set_key>& c);
  void row(const cluster::row_change<cluster::charter_key>& c);
  void row(const cluster::row_change<cluster::lease_key>& c);
  void row(const cluster::row_change<cluster::assignment_key>& c);
  void row(const cluster::row_change<cluster::storage_key>& c);
  void row(const cluster::row_change<cluster::cleanup_key>& c);
  void row(const cluster::row_change<cluster::attribute_key>& c);
  void handed_over(const cluster::row_change<cluster::holder_key>& c); // to another node
  void track_failure(const cluster::row_change<cluster::holder_key>& c);
  void notice_death(standing before, std::vector<holding> held);

  [[nodiscard]] bool boot_is_dead() const;
  [[nodiscard]] bool awaits_secret(const config::resource& r) const;
  [[nodiscard]] bool this_boot() const;
  [[nodiscard]] bool is_being_let_in() const; // by the devices that shut nodes out of a storage
  [[nodiscard]] const cluster::holder* held(const instance& what) const;
  [[nodiscard]] std::optional<blueprint> blueprint_of(const instance& what, const cluster::holder* h) const;
  [[nodiscard]] bool left_alone(const holding& one) const;
  [[nodiscard]] bool to_run(const resource_name& resource) const;
  [[nodiscard]] bool is_leaving(const instance& what, const cluster::holder& h) const;
  [[nodiscard]] std::optional<blueprint> reload_for(const instance& what, const cluster::holder& h) const;
  void choose_glance();
  void find_units();
  void find_asked_again();
  void find_awaited_secrets();
  void find_kept_down();
  [[nodiscard]] wanted want(const instance& what) const;
  [[nodiscard]] std::set<instance> known() const;

  node_name self_;
  boot_id boot_;
  bool any_session_;
  session_id session_;
  log_index index_;

  std::optional<cluster::member> member_;                  // ours
  std::optional<cluster::storage_record> storage_;         // ours
  std::set<resource_name> pending_;                        // not yet probed
  std::map<resource_name, log_index> reported_;            // further on in the log than this view
  std::map<resource_name, log_index> asked_again_;         // pending, though they were reported there
  std::map<cluster::holder_key, cluster::holder> holders_; // of this node, whatever boot
  std::map<cluster::holder_key, log_index> holder_versions_;
  cluster::table<cluster::kept_version_key> kept_versions_;
  std::map<cluster::definition_key, std::shared_ptr<const config::resource>> definitions_;
  std::shared_ptr<const cluster::configuration> configuration_;
  log_index configured_at_;
  std::shared_ptr<const config::model> model_;
  std::set<resource_name> failed_; // it has failed or lost its node, and has not been ready since
  std::set<std::string> maintenance_; // subjects
  std::map<std::string, config::role> targets_; // an operator's words, by subject
  std::map<resource_name, bool> assigned_;      // to this node, or only elsewhere
  std::map<resource_name, node_name> arrives_at_; // on other nodes: what is handed over to them
  std::map<resource_name, node_name> comes_from_; // of what arrives here, and has left there
  std::set<node_name> present_;       // nodes that have joined
  std::map<std::string, std::set<node_name>> secret_copies_; // the nodes that have each secret
  std::set<std::string> awaited_secrets_;
  bool secrets_changed_ = false;
  std::uint32_t level_ = oldest_level;
  bool has_lease_ = false;
  struct open_round {
    std::shared_ptr<const notice_round> what;
    std::optional<telling> tell; // us, in our present session
    session_id asked;
  };
  std::map<resource_name, open_round> rounds_;
  std::map<resource_name, replication::sync_set> sync_sets_;
  std::vector<holding> taken_from_us_;
  std::optional<std::set<resource_name>> kept_down_; // worked out while something is to be probed
  std::set<resource_name> unsought_;  // nobody looks for these here
  std::set<resource_name> unglanced_; // of this round
  resource_name glanced_at_;          // just now; empty: none
  resource_name last_glanced_at_;
  std::set<resource_name> suspected_; // see glance_now()
  agents::systemd::resource_units units_;
  std::set<resource_name> withheld_;

  std::map<instance, wanted> last_; // as told; without those of which nothing is wanted
  std::set<instance> dirty_;
  bool all_dirty_ = false;
};

} // namespace troupe::resource

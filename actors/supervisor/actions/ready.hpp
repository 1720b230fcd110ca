// ready(): which acts are due now. The cheap half of planning: place() has said where everything belongs (assignments,
// in the state), this says what may be done about it at this moment, and for all else what it waits for.
//
// A pure reading of the state. There is no transition: each instance is looked at by itself, so one slow action holds
// up only what is ordered behind it. An instance
//   stays    while it is assigned there, healthy, started with the present parameters, and what it needs stays up
//   stops    otherwise, once all that needs it is gone; if it works and only moves, once its next node may start it
//   starts   once it is assigned, nothing of it may be active beyond its limit [K1], what it needs is up, and what it
//            must run with is not blocked
// The kernel checks each act again; the records it rests on go along as `if` [K5].
//
// A predecessor of which there are many instances and none is named (no interleave, no colocation): whoever starts
// waits for all of them that were not tried in vain, whoever runs needs one of them. The peer restarts dependents when
// any instance changes; its users count that among its traps.
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/supervisor/actions/answers.hpp"
#include "actors/supervisor/actions/planner_plants.hpp"
#include "actors/supervisor/actions/stop_answers.hpp"
#include "actors/supervisor/actions/wait.hpp"
#include "messages/config/ordering.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace troupe::cluster {
class former_orders;
}

namespace troupe::supervisor {

using config::edge;
using config::ordering;
class replacements;
class situation;

// What the leader knows in addition to the state.
struct planning_context {
  std::shared_ptr<const replacements> replaced{}; // null: computed from the state when needed
  std::set<node_name> late{};                     // see late_nodes.hpp
  planner_plants plants{};
  std::set<node_name> failing{};                           // see failing_nodes.hpp
  std::map<cluster::holder_key, log_index> stop_retries{}; // see stop_retry_plan.hpp
  std::optional<stamp> now{};                             // cluster time; unset: the pause after lost starts is skipped
  std::shared_ptr<const cluster::former_orders> former{}; // null: computed from the state when needed
  std::shared_ptr<const config::model> model{};           // null: that of the state
};

struct step { // a command that is due: an Act or a Withdraw; of a round of notices, whose cell has no node
  command::cell at;
  command::body what;
  reason why = reason::placement;
  std::vector<log_index> causes; // the newest facts that made it due; at most max_causes
};
struct advice {
  resource_name resource;
  std::vector<step> steps;
  std::vector<wait> waits;
  bool waits_for_what_comes =
      false; // a stop or migration does: whether that is worth it may depend on any other resource
};

// What is due for one resource.
advice advise(const cluster::state& s, const resource_name& resource);
// The same for one resource after the other of a state that does not change meanwhile: what was found out for one is
// known for all.
advice advise(situation& sees, const resource_name& resource);

// The same for a whole state that changes: looks only at what a change concerns.
class readiness {
public:
  explicit readiness(planner_plants plants = {})
    : context_{.plants = plants} {}
  void begin(const cluster::state& s);                               // everything is to be looked at
  void note(const cluster::state& s, const cluster::delta& changed); // `s` is the state after it
  void again(const resource_name& resource) { dirty_.insert(resource); }
  // For a plan, which has one wave for each member of a group: a change is followed only as far as it has an effect,
  // and what is known of the other resources is kept. Advice that is unchanged may then not be repeated.
  void skip_unaffected() { skips_unaffected_ = true; }
  // A measure of the work so far.
  [[nodiscard]] std::size_t examined() const { return examined_ + stays_.worked_out() + stops_.known.worked_out(); }
  void set_late_nodes(std::set<node_name> late);
  void set_failing_nodes(std::set<node_name> failing);
  bool set_stop_retries(const std::map<cluster::holder_key, log_index>& due); // true: they have changed
  void set_time(stamp now);
  [[nodiscard]] std::optional<stamp> next_pause_end() const { return pause_ends_; }

  // Advice for every resource that was concerned since the last call, also when nothing is due for it any more.
  std::vector<advice> take(const cluster::state& s);

  // What all that is not where it belongs waits for, as of the last look.
  [[nodiscard]] const std::map<resource_name, std::vector<wait>>& waiting() const { return waiting_; }

private:
  void all_of(const cluster::state& s);
  void note_one(const cluster::state& s, const cluster::row_change<cluster::member_key>& row);
  void note_one(const cluster::state& s, const cluster::row_change<cluster::inventory_key>& row);
  void note_leases(const cluster::state& s);

  struct seen { // of a node: what matters here
    std::size_t presence = 0;
    session_id session;
    stamp gate{}; // until then nothing may be done there; none: open
    bool cannot_launch = false;
    bool operator==(const seen&) const = default;
  };
  void know(const cluster::state& s);
  static seen seen_of(const cluster::state& s, const cluster::member& m);
  void note_replacements(const cluster::state& s);
  void note_pauses(const advice& given);
  void note_distant_waits(const advice& given);
  [[nodiscard]] std::set<resource_name> take_distant_waiters();
  std::optional<stamp> pause_ends_;
  bool skips_unaffected_ = false;
  answers<bool, instance_role> stays_; // these two are kept only if it does
  stop_answers stops_;
  std::size_t examined_ = 0;
  planning_context context_;
  const ordering* known_ = nullptr; // of context_.model
  std::map<node_name, seen> nodes_;
  std::map<node_name, std::vector<resource_name>> unprobed_;
  std::set<resource_name> changed_; // it, and whatever it concerns, is to be looked at
  std::set<resource_name> dirty_;
  std::set<resource_name> hopeful_;                                  // that wait for what comes
  std::map<resource_name, std::set<resource_name>> distant_waiters_; // by the resource that they wait for
  std::map<resource_name, std::vector<wait>> waiting_;
};

} // namespace troupe::supervisor

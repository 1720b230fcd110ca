// When place() runs, and what of its answer is committed.
//
// It runs when one of its inputs has changed, on a snapshot, one run at a time; what changes meanwhile leads to the
// next run. One input changes by time alone: a node that was fenced gets nothing new until its gate opens [K7]. Its
// answer is committed as Assigned, only where it differs.
//
// Three cases wait, so that the first placement of something is not made in the dark and then lived with:
//   - a cluster that has just been formed: until every node was seen, or is given up
//   - a resource without an assignment: until all joined nodes have looked whether it runs there already
//     (resources that are placed together with it wait too: adoption.hpp)
//   - an address without an assignment: until all joined nodes have tested its conditions (first_results.hpp)
#pragma once

#include "actors/cluster/changes.hpp"
#include "actors/scheduler/native/drawbacks.hpp"
#include "actors/supervisor/placement/adoption.hpp"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace troupe::supervisor {

// The second case, and the first: `r` has no assignment, and is given none now. What has none although it could is to be
// nowhere: that is not committed.
bool too_early_to_place(const cluster::state& s, const resource_name& r);

class placing {
public:
  void begin(const cluster::state& s);
  void note(const cluster::state& s, const cluster::delta& changed);

  // True: place() is to run now, on `s`; ended() tells that it has. The causes of this run are those of its commands.
  [[nodiscard]] bool wanted(const cluster::state& s) const;
  // False if only progress has been made since the last run, such as probes and stops. That may wait (pace.hpp).
  [[nodiscard]] bool urgent() const { return urgent_; }
  // The gate of a node with instances has opened, and no run has started since. The assignments still avoid that node, so
  // actions on them would stop instances that may now stay.
  [[nodiscard]] bool gate_has_opened() const { return gate_opened_; }
  std::vector<log_index> started();
  void ended();
  [[nodiscard]] bool running() const { return running_; }
  // For a plan, after a run that changed nothing. Until the next run, the end of an instance that is no input of place()
  // asks for none.
  void skip_plain_stops(const cluster::state& s);

  // What of the answer is to be committed; `s` may be newer than what place() saw.
  // A plan (all_goes_well) does not wait for tracking results.
  [[nodiscard]] std::vector<command::assignment> changes(const cluster::state& s,
                                                         std::vector<command::assignment> answer,
                                                         scheduler::outlook how = scheduler::outlook::as_it_is) const;

private:
  void dirty(log_index cause, bool at_once = true);
  void know(const cluster::state& s);
  bool dirty_ = false;
  bool urgent_ = false;
  bool running_ = false;
  bool gate_opened_ = false;
  std::set<cluster::holder_key> plain_; // see skip_plain_stops()
  mutable adoption adoption_;           // a cache
  std::vector<log_index> causes_; // newest last, at most max_causes
  struct seen {                   // of a node: what matters here
    std::size_t presence = 0;
    session_id session;
    stamp gate{}; // until then nothing new is placed there; none: open
    bool rests = false;
    bool cannot_launch = false;
    bool operator==(const seen&) const = default;
  };
  static seen seen_of(const cluster::state& s, const node_name& node, const cluster::member& m);
  std::map<node_name, seen> nodes_;
  std::set<resource_name> followed_; // clones: others are where their instances run
  std::set<resource_name> found_late_; // by probes or tracking, since the last run began
  std::set<resource_name> addresses_;
  std::set<node_name> expired_leases_;
  std::set<resource_name> machines_; // of guests
  std::set<std::string> spoken_of_;  // attributes in the conditions of locations
  std::optional<stamp> turns_at_;    // when a date makes one of these count otherwise; none: never
  std::optional<stamp> drains_at_;   // when a failed power cycle is tried again
  std::optional<stamp> pause_ends_at_; // of a failure or a failback delay
  std::uint32_t level_ = 0;
  bool promotion_waited(const cluster::state& s, const resource_name& r); // and does not any more
  std::set<resource_name> promotions_wait_;                               // for starts
};

} // namespace troupe::supervisor

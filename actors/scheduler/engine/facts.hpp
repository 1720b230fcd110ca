// What the engine is given: what there is, what runs where in which role, who may run, and what is wanted.
//
// Whoever fills it has resolved names to ids: the daemon from its cluster's state, another room from what it imports.
// Where these differ they say so by a value (`manner`). Arrays are in the order of the configuration, which means
// something: ties fall that way. Texts are here only to be printed and, for nodes, to break ties by name. The rejected
// alternative, to hand over configuration objects, makes each stage look things up by string and hides what it depends
// on.
//
// A unit is a configured resource or one instance of it: a clone of a group [a b] with two instances makes the units
// clone, group:0, a:0, b:0, group:1, a:1, b:1.
#pragma once

#include "actors/scheduler/engine/ids.hpp"
#include "messages/types/score.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace troupe::scheduler {

enum class role : std::uint8_t { unknown, stopped, started, unpromoted, promoted };

// --- nodes ---
enum class node_kind : std::uint8_t { cluster, remote, guest };
using amounts = std::vector<std::pair<std::int32_t, std::int32_t>>; // (kind, how much); sorted

struct node {
  std::string name{};
  node_kind kind = node_kind::cluster;
  score base{};             // added for every resource
  resource_id connection{}; // remote, guest: the resource that connects it
  resource_id container{};  // guest: what it runs in
  amounts attributes{};     // (name, value), as numbers
  amounts capacity{};
};

struct node_state {
  bool online = false;
  bool unclean = false;
  bool shutting_down = false;
  bool standby = false;
  bool maintenance = false;
  bool unseen = false; // remote: unclean only as long as its connection comes up nowhere
  [[nodiscard]] bool usable() const { return online && !unclean && !shutting_down && !standby && !maintenance; }
};

// --- resources ---
enum class resource_kind : std::uint8_t { primitive, group, clone, bundle };

struct utilization {
  std::int32_t kind = 0;
  std::int32_t amount = 0;
};

struct resource {
  std::string name{};
  resource_kind kind = resource_kind::primitive;
  std::vector<resource_id> children{}; // group: members; clone: the one child
  bool remote_connection = false;
  node_id connects{};          // the remote or guest node behind the connection
  resource_id container{};     // what it runs in
  bool scores_on_host = false; // its promotion score is that of its container's host
  std::int32_t priority = 0;
  std::optional<std::int32_t> stickiness{};
  bool critical = true; // what it is with heeds its wishes even while it runs
  std::vector<utilization> uses{};
  bool members_together = true;      // group: colocated
  std::vector<node_id> node_order{}; // empty: that of the `manner`

  // clones, and bundles as clones of their containers
  bool unique = false; // its instances have scores and failures each; those of others are exchangeable
  bool interleave = false;
  bool promotable = false;
  std::optional<std::uint32_t> clone_max{}; // unset: the number of nodes
  std::uint32_t clone_node_max = 1;
  std::uint32_t promoted_max = 1;
  std::uint32_t promoted_node_max = 1;
};

// --- units ---
struct unit {
  resource_id what{};
  unit_id parent{};
  resource_kind kind = resource_kind::primitive;
  std::int32_t number = -1; // of the instance, for it and all below it
  unit_id clone{};          // the clone it is, or is an instance of, directly or as the member of a group
  bool promotable = false, unique = false; // as that says
  std::vector<unit_id> children{};
  [[nodiscard]] bool exchangeable() const { return clone.valid() && !unique; }
};

struct replica_units { // of a bundle
  unit_id bundle{}, ip{}, container{}, connection{}, inner{};
  node_id guest{};
  std::uint32_t number = 0;
};

struct unit_state {
  role now = role::unknown;
  role next = role::unknown; // the most it may become; unknown: no limit
  const char* next_reason = "";
  std::vector<node_id> running_on{};
  node_id here{};             // of several the one that counts
  node_id migration_target{}; // where it is arriving
  bool managed = true;        // false: it stays as it is
  bool blocked = false;
  bool failed = false;
  bool orphan = false;
  std::int32_t reported_number = -1; // the instance number by which nodes know it, where it is active
};

// What runs where, by unit.
struct population {
  table<unit_id, unit> units;
  std::vector<unit_id> top{};            // without a parent; in the order of placing
  table<resource_id, unit_id> unit_of{}; // the one unit of what is not instantiated; of others the first
  std::vector<replica_units> replicas{};
  std::vector<std::uint8_t> known{}; // units x nodes: it is known whether it runs there

  [[nodiscard]] bool knows(unit_id u, node_id n) const {
    return known[u.at() * (known.size() / units.size()) + n.at()] != 0;
  }
};

// --- what is wanted; who would rather not ---
struct colocation {
  constraint_id origin{};
  resource_id dependent{}, primary{};
  role dependent_role = role::unknown, primary_role = role::unknown;
  score weight{};
  std::int32_t node_attribute = -1; // -1: the node itself
  std::optional<bool> influence{};
  resource_id primary_member{}; // if valid: `primary` is a cloned group, and only this member counts
};

// How often in a row a start failed there, or a promotion. Not a count of failures, which forbids a node: see
// avoidance.cpp, promotion.cpp.
struct failed_in_a_row {
  node_id where{};
  resource_id what{}; // a primitive
  std::uint32_t count = 0;
};

// What speaks against a node as long as another one will do, whatever the scores say, and forbids nothing: see
// avoidance.cpp. The greater one counts more.
enum class drawback : std::uint16_t {
  node_rests = 0x20,
  track_undecided = 0x40,
  track_failed = 0x80,
  needed_is_down = 0x100,
  no_carrier = 0x200,
  agent_refuses = 0x400,
};
struct discouraged {
  constraint_id origin{}; // as people are told it
  node_id where{};
  resource_id what{}; // a primitive
  drawback why{};
};

struct promotion_score {
  node_id where{};
  resource_id what{};
  std::int32_t number = -1; // of the instance; -1: of whichever is there
  std::int32_t value = 0;
};

// Resources that are placed already and are not among these facts: they count where equals are told apart by number.
struct placed_elsewhere {
  std::size_t before = 0; // position in `top`: placed before that one
  node_id where{};
  std::int32_t count = 0;
};

enum class placement : std::uint8_t { standard, utilization, minimal, balanced };

// In what callers differ.
struct manner {
  placement strategy = placement::standard;
  std::vector<node_id> node_order{}; // in which nodes are come upon, where their comparison runs in a circle
  std::vector<node_id> node_list{};  // the same, where it is asked which resource is first; empty: by name
  std::size_t wish_steps = 1'000;    // how far the wishes of one unit's colocations are followed at least
  std::size_t long_group = 8;        // from this size on, the wishes of members are summed once (group_wishes.cpp)
  bool wishes_may_forbid = false;    // a mere wish may leave a node with less than 0, and so out
  bool musts_first = true;           // who must be with something has a word before who would like to, also in a circle
  bool musts_before_wishes = false;  // whatever must be counts before whatever would rather be, on either side
  bool makes_room = false;           // who has one node left may drive away what he would rather not be with
  bool instances_stay = false;       // an instance stays on a node that gets one, though another node is better
  bool members_speak_up = false; // what a member of a group is with, its whole group is with; the same the other way
  bool full_roles = false;       // colocations by role hold for what is in a bundle, and by attributes of nodes
  bool instances_by_node = true; // who comes to where another one was has the score and the role that are there
  bool hands_off = false;        // all that has its turn stays as it is
  bool stop_all = false;
  bool strict_colocations = false; // roles, attributes and members of cloned groups count in every colocation
  bool counts_sticky = false;      // a running resource with stickiness counts for its node before its own turn
  bool reserves_unmanaged = false; // an unmanaged resource takes its capacity before any other has its turn
  bool frozen = false;             // nothing may become more than it is
  bool no_new_roles = false;       // what has a role is promoted no further
};

struct facts : population {
  manner how;
  table<node_id, node> nodes;
  table<node_id, node_state> state_of;
  table<resource_id, resource> resources;
  table<unit_id, unit_state> now;
  std::vector<std::string> constraint_names{}; // by constraint_id
  std::vector<std::string> amount_names{};     // by kind, where somebody is to be told of them
  std::vector<colocation> colocations{};
  std::vector<failed_in_a_row> failed_starts{};
  std::vector<failed_in_a_row> failed_promotes{};
  std::vector<discouraged> drawbacks{};
  std::vector<promotion_score> promotion_scores{}; // sorted by resource
  std::vector<placed_elsewhere> elsewhere{};       // sorted by `before`
};

// What it is an instance of it has from its parent. The members are added by whoever knows them.
inline unit_id add_unit_of(population& s, const resource& r, resource_id what, unit_id parent, std::int32_t number) {
  unit u{.what = what, .parent = parent, .kind = r.kind, .number = number};
  auto id = s.units.end_id();
  bool clone = r.kind == resource_kind::clone;
  u.clone = clone ? id : parent.valid() ? s.units[parent].clone : unit_id{};
  u.promotable = clone ? r.promotable : parent.valid() && s.units[parent].promotable;
  u.unique = clone ? r.unique : parent.valid() && s.units[parent].unique;
  if (!s.unit_of[what].valid()) s.unit_of[what] = id;
  if (parent.valid()) s.units[parent].children.push_back(id);
  return s.units.add(std::move(u));
}

inline bool is_clone_like(resource_kind k) {
  return k == resource_kind::clone || k == resource_kind::bundle;
}

// The outermost unit: a bundle only if asked for.
inline unit_id outermost(const population& s, unit_id u, bool through_bundle = false) {
  for (auto p = s.units[u].parent; p.valid(); p = s.units[p].parent) {
    if (!through_bundle && s.units[p].kind == resource_kind::bundle) break;
    u = p;
  }
  return u;
}

inline bool below(const population& s, unit_id inner, unit_id outer) { // strictly
  for (auto p = s.units[inner].parent; p.valid(); p = s.units[p].parent)
    if (p == outer) return true;
  return false;
}

// The role of a collective is the highest of its members. What nobody knows of is stopped.
template <class Facts>
role present_role(const Facts& s, unit_id u) {
  if (s.units[u].kind == resource_kind::primitive) return std::max(s.now[u].now, role::stopped);
  role best = role::stopped;
  for (auto c : s.units[u].children) best = std::max(best, present_role(s, c));
  return best;
}

} // namespace troupe::scheduler

// What there is to see of a cluster, in the order in which somebody wants to know it: what is wrong, the services, the
// nodes, and what it survives. `troupe status`, the console and whatever else shows a cluster draw from this view, so
// that they never disagree. Pure.
#pragma once

#include "messages/console/status_rows.hpp"
#include "tools/client/views/view.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace troupe::cli {

using console::problem;

enum class health : std::uint8_t { // the worst first
  danger,                          // its data may be at stake
  bad,
  busy, // on its way
  off,  // stopped or away, as wanted
  good,
};

health health_of(console::urgency u);

struct service_row {
  std::string name;    // of a folded one "33 resources"
  std::string group;   // whose member it is; empty: none
  std::string runs_on; // "n1, n2 (promoted)"; "-": nowhere
  std::string state;   // "running", "starting on n1"
  health is = health::good;
  std::string word;                 // "good", "waits": its state for programs
  std::vector<std::string> nodes{}; // where it runs, may run or belongs
  std::size_t folded = 0;           // how many this row stands for; 0: it is one service
  bool operator==(const service_row&) const = default;
  // The line above the members of its group. Only instances of a numbered clone have a ':' in their names.
  [[nodiscard]] std::string heading() const {
    return group + (name.starts_with(group + ":") ? " (clone)" : " (group)");
  }
};

struct held_row { // an instance that is on a node, or may be
  std::string service;
  std::uint32_t ordinal = 0; // of a clone
  std::string how;           // "running", "promoted", "starting", "unknown"
  health is = health::good;
  bool operator==(const held_row&) const = default;
};

struct node_row {
  std::string name;
  std::string state;         // "online, standby"
  std::string part;          // "voter, leader"
  std::string session, boot; // numbers; "-": none
  std::string more;          // since when, and why
  std::string why;           // the same without the date; empty: nobody said
  health is = health::good;
  std::size_t running = 0; // services
  std::vector<held_row> holds{};
  std::string site{};
  bool operator==(const node_row&) const = default;
};

struct cluster_view {
  std::string name;     // of the cluster; empty: this node belongs to none
  std::string seen_by;  // the node that says all this
  std::string leader;   // empty: none is known
  std::string survives; // one sentence: what it bears, or why nothing can be decided
  bool led = false;
  bool no_quorum = false;            // not set during a brief election
  std::string summary;               // of quorum and fencing
  std::string last_failover;         // one line; empty: none is known
  std::vector<std::string> bans;     // one line each
  std::vector<problem> problems;     // the worst first
  std::vector<service_row> services; // members of a group together
  std::vector<node_row> nodes;
};

cluster_view view_of(const console::node_status& s);

struct headline {   // the whole cluster in a few words
  std::string text; // "OK", "CRITICAL: 2 problems"
  health is = health::good;
  bool operator==(const headline&) const = default;
};
headline headline_of(const cluster_view& v);

std::vector<service_row> service_rows(const console::cluster_status& c);
std::vector<node_row> node_rows(const console::node_status& s);

// With more rows than there is room for, those that are well become a row for each place where they run, behind the
// others; where that is still too much, one row for all.
std::vector<service_row> folded(const std::vector<service_row>& rows, std::size_t room);

// Which services and nodes somebody wants to see. Empty: all.
struct selection {
  std::string node{};
  std::string name{};  // of a resource or its group, with * and ?
  std::string state{}; // as in --json; "wrong": all that is not well; "running": how people call "good"
  [[nodiscard]] bool all() const { return node.empty() && name.empty() && state.empty(); }
};
inline constexpr const char* wrong_state = "wrong";
inline constexpr const char* running_state = "running";
std::vector<std::string> state_words(); // that `state` may be
bool wanted(const selection& of, const service_row& row);
bool wanted(const selection& of, const node_row& row);
// The same of an answer: its services with what is told of them, and its members.
console::cluster_status only(const selection& of, console::cluster_status c);

// The label of a resource, node or fence device is the worse of its state and of the findings about it. Both come from
// the daemon, so nothing that `troupe status` warns of is shown as OK.
class labels {
public:
  explicit labels(const std::vector<problem>& problems);

  [[nodiscard]] health of(const resource_name& name, health state) const { return worse(resources_, name.text, state); }
  [[nodiscard]] health of(const node_name& name, health state) const { return worse(nodes_, name.text, state); }
  [[nodiscard]] health of(const device_name& name, health state) const { return worse(devices_, name.text, state); }

private:
  using by_name = std::map<std::string, health>;
  static health worse(const by_name& found, const std::string& name, health state);
  void add(const console::finding& f);

  by_name resources_, nodes_, devices_;
};

} // namespace troupe::cli

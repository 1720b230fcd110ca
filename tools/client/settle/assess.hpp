// Decides whether the cluster has reached a goal. Pure.
//
// A status alone cannot tell: just after a request, every resource is still where it was last assigned. The plan runs
// the scheduler on the same state, so it has steps for as long as anything remains to be done.
#pragma once

#include "messages/console/console.hpp"

#include <set>

namespace troupe::cli::settle {

struct goal {
  std::vector<std::string> names{};           // resources, groups or nodes; with no names and no requests: everything
  std::vector<command::directive> requests{}; // whose results are expected
  // The status before a change. Side effects on other resources are then awaited too, but not their older problems.
  std::optional<console::cluster_status> before{};
  bool repairs_all = false;           // older problems count too
  std::set<resource_name> may_stop{}; // it is no failure if these cannot run
};

enum class result_kind : std::uint8_t { reached, pending, blocked, timeout, unreachable };
std::string_view result_name(result_kind kind);

inline constexpr duration usual_patience = std::chrono::seconds{2};

struct verdict {
  result_kind kind = result_kind::reached;
  std::string reason{};
  duration patience{}; // `blocked` is final once it has lasted this long
  [[nodiscard]] bool reached() const { return kind == result_kind::reached; }
};

struct observation {
  console::plan_answer plan{}; // not newer than the status
  console::node_status status{};
  std::vector<node_name> silent{}; // see silent_nodes()
};

// `known`: the failures at the start of the wait. A resource gets at least one more attempt.
verdict assess(const goal& wanted, const observation& seen, const std::vector<console::failure_line>& known);

// It has a leader, has joined, and has applied all entries that it knows of.
verdict assess_quorum(const console::node_status& s);

inline bool is_named(const console::service_line& s, const std::string& name) {
  return !name.empty() && (s.resource.text == name || s.group == name);
}
inline bool is_named(const console::member_line& m, const std::string& name) {
  return !name.empty() && (m.node.text == name || m.site == name);
}

} // namespace troupe::cli::settle

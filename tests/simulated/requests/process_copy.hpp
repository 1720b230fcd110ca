// Runs code in a forked copy of this process. A simulated cluster cannot be copied in any other way, and preparing it
// again for each request would take most of the time.
#pragma once

#include <functional>
#include <set>
#include <string>

namespace troupe::sim::request_matrix {

enum class topic : char {
  // What the machines and the log show
  serves = 'a', // "app", or "the primary of db"
  fenced,       // a node
  interrupted,  // "app on n1": it ran when the request was sent, and has stopped or lost its role since
  setting,      // a directive, a ticket, an attribute of an operator, the configuration, or a running daemon
  lost_data,    // a node on which a lagging replica was promoted
  patched,      // a node
  // What a test has found
  violation,
  accepted, // the name of a request
  refused,
  warned,
  advice,  // the command of `status`, without its arguments
  answers, // all that is pinned of one cluster
};

struct fact {
  topic about{};
  std::string text;
  auto operator<=>(const fact&) const = default;
};
using facts = std::set<fact>;

[[nodiscard]] std::set<std::string> texts_of(const facts& all, topic about);

// An exception or a crash in the copy is returned as a violation.
[[nodiscard]] facts in_copy(const std::function<facts()>& work);

} // namespace troupe::sim::request_matrix

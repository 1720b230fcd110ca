// What the log allows as a reason for a resource to be down. An excuse names one resource. It begins with the command
// that creates its reason, and ends with the command that removes it.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <map>
#include <set>

namespace troupe::sim {

using resource_names = std::set<std::string>;

// These resources, and all that a group, an order or a mandatory colocation ties to them, in either direction: a
// dependent that cannot stop also blocks the restart of what it depends on.
[[nodiscard]] resource_names tied_to(const config::cluster& c, resource_names resources);

// The resources that the operators' present requests may stop, move or keep from starting.
[[nodiscard]] resource_names affected_by_requests(const cluster::state& s);

// Each question is about the interval from `since` to the present: was it so at any time?
class excuse_book {
public:
  void read(instant at, const cluster::state& s);

  // Stopped on request, in maintenance, after a failed stop, or waiting for a node that must be left alone.
  [[nodiscard]] bool excused(const std::string& resource, instant since) const;
  // The node was not allowed to start the resource: standby, maintenance, fencing, no storage, or failures there.
  [[nodiscard]] bool barred(const std::string& resource, const node_name& node, instant since) const;
  // The resource may have been active on the node, and only fencing could release it.
  [[nodiscard]] bool awaited_fencing(const std::string& resource, const node_name& node, instant since) const;

private:
  enum class entry_kind : std::uint8_t { excused, barred, awaits_fencing };
  using entry = std::tuple<entry_kind, std::string, node_name>;

  void read_requests(const cluster::state& s);
  void read_failures(const cluster::state& s);
  void read_member(const cluster::state& s, const node_name& node, const cluster::member& m);
  void excuse(const std::string& resource) { open({entry_kind::excused, resource, {}}); }
  void open(entry e) { until_[std::move(e)] = instant::max(); }
  [[nodiscard]] bool held(const entry& e, instant since) const;

  std::map<entry, instant> until_;
};

} // namespace troupe::sim

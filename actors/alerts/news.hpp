// What of the log is news for people: the events of alerts, made of commands. Pure.
//
// Every node makes the same of what the state keeps (cluster/kept_news.hpp), so that whoever leads next can go on where
// the last leader was.
#pragma once

#include "actors/cluster/kept_news.hpp"
#include "agents/alert/call.hpp"
#include "messages/command/command.hpp"

#include <map>
#include <vector>

namespace troupe::alerts {

using agents::alert::event;

class news {
public:
  // `nodes`: as configured, for Pacemaker's numbers of nodes.
  void configure(const std::vector<config::node>& nodes);
  std::vector<event> of(log_index at, const cluster::kept_news& kept) const;

private:
  struct maker;

  std::map<node_name, std::size_t> numbers_;
};

} // namespace troupe::alerts

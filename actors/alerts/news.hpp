// What of the log is news for people: the events of alerts, made of commands. Pure.
//
// Every node makes the same of what the state keeps (cluster/reports/kept_news.hpp), so that whoever leads next can go
// on where the last leader was.
#pragma once

#include "actors/cluster/reports/kept_news.hpp"
#include "agents/alert/call.hpp"
#include "messages/command/command.hpp"
#include "messages/findings/finding.hpp"

#include <map>
#include <set>
#include <vector>

namespace troupe::alerts {

using agents::alert::event;

class news {
public:
  void configure(const config::cluster& c);
  std::vector<event> of(log_index at, const cluster::kept_news& kept) const;
  // Without a position and a time.
  event about_node(agents::alert::event_type type, const node_name& node, const char* desc, std::string text) const;
  event about_finding(const console::finding& f, std::string_view kind, bool is_critical, bool raised) const;

private:
  struct maker;

  std::map<node_name, std::size_t> numbers_;
  std::set<resource_name> cloned_;
  std::set<node_name> stay_off_; // after they are fenced
};

} // namespace troupe::alerts

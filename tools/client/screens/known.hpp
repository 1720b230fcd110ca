// What the daemon has said so far, as the pages need it. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace troupe::screens {

inline constexpr std::size_t max_events = 2'000; // of the timeline; then the oldest go
inline constexpr std::size_t max_messages = 500; // of an actor

struct known {
  std::optional<console::node_status> status;
  std::string trouble;                     // why nothing is heard of the daemon now; empty: all is well
  std::deque<console::event> events;       // oldest first
  std::optional<console::explanation> why; // of the page's subject
  std::string why_not;                     // why there is none
  std::map<console::about, console::node_facts> facts;
  std::deque<console::passed_line> passed; // to the actor that is shown; oldest first

  void hear(const console::answer& a); // of the cluster's stream
  void hear(const console::ask_node& asked, const console::answer& a);
  void hear_why(const console::answer& a);
  void forget_subject(); // another page is shown
};

} // namespace troupe::screens

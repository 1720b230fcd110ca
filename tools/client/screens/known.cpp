#include "tools/client/screens/known.hpp"

namespace troupe::screens {

void known::hear(const console::answer& a) {
  if (const auto* no = std::get_if<console::failed>(&a)) trouble = no->why;
  if (const auto* s = std::get_if<console::node_status>(&a)) {
    status = *s;
    trouble.clear();
  }
  const auto* more = std::get_if<console::event_list>(&a);
  if (more == nullptr) return;
  for (const auto& e : more->events)
    if (events.empty() || events.back().index < e.index) events.push_back(e);
  while (events.size() > max_events) events.pop_front();
}

void known::hear(const console::ask_node& asked, const console::answer& a) {
  if (const auto* no = std::get_if<console::failed>(&a)) why_not = no->why;
  const auto* told = std::get_if<console::node_facts>(&a);
  if (told == nullptr) return;
  facts[asked.what] = *told;
  if (asked.subject.empty() || asked.what != console::about::actors) return;
  for (const auto& m : told->passed) passed.push_back(m);
  while (passed.size() > max_messages) passed.pop_front();
}

void known::hear_why(const console::answer& a) {
  why_not.clear();
  if (const auto* no = std::get_if<console::failed>(&a)) why_not = no->why;
  if (const auto* e = std::get_if<console::explanation>(&a)) why = *e;
}

void known::forget_subject() {
  why.reset();
  why_not.clear();
  facts.clear();
  passed.clear();
}

} // namespace troupe::screens

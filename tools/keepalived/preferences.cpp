#include "tools/keepalived/preferences.hpp"

#include "tools/keepalived/tracks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace troupe::keepalived {

static int priority_of(const candidate& c) {
  return c.first().priority;
}

std::vector<config::location> locations_of(const service& s, const std::string& name, notes& found) {
  std::vector<config::location> out;
  std::vector<std::string> others;
  for (const auto& c : s.candidates) {
    out.push_back({name, node_name{c.of->node}, score{std::int64_t{priority_of(c)} * score_per_priority}});
    others.push_back(fmt::format("node != '{}'", c.of->node));
    for (const auto* each : c.instances)
      if (each->priority != priority_of(c))
        found.add(note_kind::differs, each->at, "priority",
                  "a group has one priority on each node. That of " + c.first().name + " is used");
  }
  out.push_back({name, {}, score::minus_infinity(), fmt::format("{}", fmt::join(others, " and "))});
  if (s.candidates.size() == 1)
    found.add(note_kind::differs, s.candidates.front().first().at, "vrrp_instance",
              "only one node has it, so it cannot fail over. Give the files of all nodes");
  return out;
}

// A sync group takes over only if all of its instances do.
static bool preempts(const candidate& c) {
  return std::ranges::all_of(c.instances, &instance::preempts);
}

static duration preempt_delay_of(const candidate& c) {
  return std::ranges::max(c.instances, {}, &instance::preempt_delay)->preempt_delay;
}

duration failback_delay_of(const service& s, bool weighted, notes& found) {
  const auto& preferred = *std::ranges::max_element(s.candidates, {}, priority_of);
  if (!preempts(preferred)) return {};
  const int lowest = priority_of(*std::ranges::min_element(s.candidates, {}, priority_of));
  for (const auto& c : s.candidates)
    if (preempts(c) && preempt_delay_of(c) != preempt_delay_of(preferred) && (weighted || priority_of(c) > lowest))
      found.add(note_kind::differs, c.first().at, "preempt_delay",
                "the nodes disagree. The setting of the node with the highest priority is used");
  return preempt_delay_of(preferred);
}

score stickiness_of(const service& s, bool weighted, notes& found) {
  const bool fails_back = preempts(*std::ranges::max_element(s.candidates, {}, priority_of));
  const int lowest = priority_of(*std::ranges::min_element(s.candidates, {}, priority_of));
  for (const auto& c : s.candidates)
    if (preempts(c) != fails_back && (weighted || priority_of(c) > lowest))
      found.add(note_kind::differs, c.first().at, "nopreempt",
                "the nodes disagree. The setting of the node with the highest priority is used");
  return fails_back ? score{1} : nopreempt_stickiness;
}

} // namespace troupe::keepalived

// place() for a running cluster: where each configured resource belongs, as the log says it, and why.
//
//   auto placed = place_cluster(state);
//   for (auto& item : changed(placed.items, state)) ...        what has to be committed as Assigned
//   auto why = explain(placed, resource_name{"db"});           made only when somebody asks: it is as large as
//                                                              resources x nodes
// Its inputs are: configuration, members and which of them may act yet [K7], directives, failures, assignments, fence
// attempts (an open one's target is no candidate), and of the holders those whose stop failed, those without an
// assignment, those of what is unmanaged, and those of clones whose instances others must be with and come after.
// For addresses also their holders, expired leases and tracking results. The repair also reads the feature level, the
// age of failures, and the holders of resources with a failure or an asymmetrical order.
// Cost, 100 nodes x 5,000 resources: 20 ms, twice that when something moves (tools/bench scheduler).
//
// Applying what it answered and asking again answers the same, whatever part of it has been carried out. The rules
// alone do not give that: something that has just been moved may be drawn on by what moved with it, and a few
// configurations run in a circle. So the answer is asked again until it confirms itself, or comes back to an answer
// that was already given; that one is kept. Asked from there, the circle closes at the same place. Services that wander
// are worse than any of the places.
#pragma once

#include "actors/scheduler/native/proposal.hpp"
#include "messages/command/command.hpp"

namespace troupe::env {
class plant_hooks;
}

namespace troupe::scheduler {

inline constexpr std::size_t max_rounds = 16; // then the last one stands

// What the last round shows of one instance, for who asks again (standing_placement.hpp).
struct settlement {
  std::size_t resource = 0; // position in the configuration
  std::size_t turn = 0;     // position in the order of placing
  node_id where{};          // none: nowhere
  bool by_count = false;    // only the number of resources decided
  bool counted_early = false; // it counts from the first turn on
};

struct placement_result {
  facts known; // these three: of the first round that gave the answer, so that reasons tell of the change
  assignment chosen; // the engine's proposal
  repair_report repairs;
  std::vector<node_use> uses;             // by node_id
  std::vector<bool> unmanaged{};          // by position in the configuration
  std::vector<command::assignment> items; // one a resource, sorted by name; places sorted; nowhere: no places
  std::size_t rounds = 0;
  bool settled = false; // false: it wanders, and the limit was reached
  std::vector<settlement> settlements{};
  std::vector<bool> confirmed{}; // by position in the configuration: the last round assumed what it answered
};
placement_result place_cluster(const cluster::state& s, outlook how = outlook::as_it_is);
// The same for a part of its configuration; `elsewhere`: what of the rest is placed already.
placement_result place_part(const cluster::state& s, const config::cluster& part,
                            const std::vector<placed_elsewhere>& elsewhere, outlook how = outlook::as_it_is,
                            const env::plant_hooks* plants = nullptr);

// Those that are news to the state.
std::vector<command::assignment> changed(const std::vector<command::assignment>& items, const cluster::state& s);

} // namespace troupe::scheduler

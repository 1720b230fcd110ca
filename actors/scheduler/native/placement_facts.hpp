// The cluster's state as the engine's facts.
//
//   present place   The assignment counts as the present place of a resource, and its holders only where there is none
//                   (situation.hpp). So place() answers the same after every part of a plan that has been carried out:
//                   what is under way does not look as if it had changed its mind. Rejected: the holders; a
//                   resource between its stop and its start has no place then, and may get a third.
//   no waiting      A lost node is no candidate; what it holds is placed elsewhere at once. That it may not start there
//                   before the proof is ready()'s business, and the kernel's.
//   failed starts   A node where starts failed is left for another, for good only by the failure threshold
//                   (avoidance.cpp).
//   hard errors     An agent that says "not here" (not installed, no permission ...) or "nowhere" (not configured) is
//                   believed for its own node: that one comes last until its failures are forgotten (drawback,
//                   facts.hpp). A clone's instance is kept away from it, unless a start said so.
//   what is down    Where a resource must be beside a clone's instance, and after it, nodes without one that is up come
//                   last.
//   wishes          A colocation that is not binding never takes a node out.
// Not among them: orders, which only the repair reads (hard_rules.hpp), holders of resources that are no longer configured (they have
// no place, and are stopped), ageing (Tick erases failures and directives; what is in the state counts).
#pragma once

#include "actors/scheduler/engine/scores.hpp"
#include "actors/scheduler/native/address_facts.hpp"
#include "actors/scheduler/native/drawbacks.hpp"

namespace troupe::scheduler {

struct placement_facts {
  facts known;
  score_sheet scores;
};
// `now` was made from it, and so were `down` and `addresses`.
placement_facts facts_of(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
                         const address_facts& addresses, const std::vector<placed_elsewhere>& elsewhere = {});
placement_facts facts_of(const cluster::state& s);

} // namespace troupe::scheduler

// What a cloud has beside an ordinary drawn cluster; no seed draws it by itself. Each has resources of its own, which
// nothing else is tied to, so that the cluster stays feasible.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/random.hpp"

namespace troupe::sim {

// `--also guests`: the last node, if it is a light one, lives in a machine that the others run.
void add_guest(config::cluster& c, random_source& random);

// `--also capacity`: machines that fit only while all nodes are there, two resources that are never started or stopped
// at the same time, one that is not looked for on a node, and a numbered clone.
void add_scarcity(config::cluster& c, random_source& random);

} // namespace troupe::sim

// Plans that no sound planner makes. The kernel must refuse them, whoever proposes them: so a planner may be wrong,
// late or doubled, and its mistakes are seen here before it makes them. Each names what it relies on, so that it is
// refused for what it is and not accepted because the world has changed meanwhile.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/types/random.hpp"

#include <optional>

namespace troupe::sim {

// One that fits this state, if there is one of the kind that is drawn.
std::optional<command::body> wrong_plan(const cluster::state& s, random_source& random);

} // namespace troupe::sim

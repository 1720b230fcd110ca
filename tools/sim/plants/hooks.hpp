// The faulty code of the plants that do more than skip a step.
#pragma once

#include "tools/sim/plants/plant_set.hpp"

#include <memory>

namespace troupe::console {
class survival_check;
}

namespace troupe::sim {

// For one daemon, whose `wall_clock` outlives the result. Null without plants, as in trouped.
std::unique_ptr<env::plant_hooks> make_plant_hooks(const plant_set& planted, env::calendar& wall_clock);

std::shared_ptr<console::survival_check> make_survival_check(bool ignores_device_faults);

} // namespace troupe::sim

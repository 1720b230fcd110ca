// What could run, by an exhaustive search in the model of the placement check. The scheduler is not asked.
#pragma once

#include "tools/sim/judges/user/demand.hpp"

namespace troupe::sim {

// Some placement gives the service one more instance, and takes none from another service.
[[nodiscard]] bool could_grow(const situation& w, const service& s);
// Some placement keeps the service, and all that is tied to it, running without the node.
[[nodiscard]] bool could_do_without(const situation& w, const service& s, const node_name& node);
// A colocation, order or capacity that the resource or a resource tied to it breaks now. Empty: none.
[[nodiscard]] std::string broken_rule(const situation& w, const std::string& resource);

} // namespace troupe::sim

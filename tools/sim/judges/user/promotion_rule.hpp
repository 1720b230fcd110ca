// Which instance of a resource with `promotable.by-position` may be promoted. It repeats the manual's rule, and shares
// no code with the product.
#pragma once

#include "tools/sim/judges/user/situation.hpp"

namespace troupe::sim {

// By the recorded answers, and by those that the healthy instances would give if the cluster asked them.
[[nodiscard]] bool can_be_shown_complete(const situation& w, const config::resource& r, const node_name& node);

} // namespace troupe::sim

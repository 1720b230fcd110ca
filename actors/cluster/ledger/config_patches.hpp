// The log stores a configuration change as a patch of the version that it replaces. The node that
// takes the request makes the patch, and every replica expands it just before apply(). The kernel and all observers
// therefore see whole configurations, and the state does not depend on the form in which a change was logged.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// Has no effect unless `what` changes the active configuration of `s`, and keeps a part of it.
void compress_change(const state& s, command::body& what);

// A patch of another version, or one that does not fit, is left as it is. The kernel then refuses the command.
void expand_change(const state& s, command::body& what);

} // namespace troupe::cluster

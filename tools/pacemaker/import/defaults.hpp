// Pacemaker's defaults are settings too. Those that cluster.toml can express are carried over, and the others are
// reported. docs/guide/from-pacemaker.md lists them all.
#pragma once

#include "tools/pacemaker/import/draft.hpp"

namespace troupe::pacemaker::import_cib {

// Call it when all nodes are known, including a witness.
void add_pacemaker_defaults(const cib::contents& from, stamp now, draft& to);

} // namespace troupe::pacemaker::import_cib

// Imports a data directory below oldest_level (actors/cluster/ledger/importer.hpp).
//
// Old entries are applied by the current kernel. The log holds only requests, and the rules that decided them are gone,
// so each outcome is taken from the history files. The kernel decides an entry that they do not list.
//
// Rejected: a frozen copy of the old kernel, which has 19,000 lines. The nodes would still have to agree on one result.
#pragma once

#include "actors/cluster/ledger/importer.hpp"

namespace troupe::migrate {

// A cluster::importer_factory.
std::shared_ptr<cluster::importer> make_importer(std::vector<byte_buffer> history);

} // namespace troupe::migrate

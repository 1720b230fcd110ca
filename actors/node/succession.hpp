// A majority of the voters is lost for good, and an operator has one node go on (`troupe recover`): from what lies in a
// data folder to the genesis of a new lineage. Pure.
//
// The new lineage begins with the state of the old log, as far as it lies in the folder; also with what was accepted
// there and is not known to be chosen, for it may be, and somebody may have been told so. Whoever belongs to the old
// lineage can only follow (root_succession.cpp).
//
// What must not be: the old lineage goes on beside the new one. So an operator has to vouch for every other node that
// its journal is wiped, or never returns. That it is off is not enough, and who voted when this log ended says nothing:
// votes follow life, and any other may have become the only voter since.
#pragma once

#include "actors/cluster/ledger/importer.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/consensus/store.hpp"
#include "actors/node/charter_files.hpp"

#include <optional>

namespace troupe::node {

struct estate { // what a data folder has of its cluster
  genesis formed;
  consensus::journal_identity whose;
  cluster::state state;
  slot_number last;          // that is in it
  std::vector<voter> voters; // as far as is known to be chosen
  std::string told;          // what was wrong with the journal, and did no harm; empty: nothing
  bool is_copy = false;      // no daemon will be started on it, so its vote is none
};
// `names` are all files of the folder, `files` those that read_charter() and store::read(names) ask for.
// With `old_data`, data below oldest_level is imported.
result<estate> read_estate(const charter_on_disk& charter, const std::vector<std::string>& names,
                           const std::map<std::string, byte_buffer>& files, cluster::importer* old_data = nullptr);

// Empty: `h` may go on without `gone`. Else why not, and what to do.
std::string why_not_recover(const estate& e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone);

// Empty: `copy` may take the place of what the node's `own` folder has.
std::string why_not_replace(const estate& own, const estate& copy);

// The new lineage takes `boot` of the heir's machine for dead: it joins, and starts anything, only after a reboot.
bool must_reboot(const estate& e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone,
                 const boot_id& boot);

struct operator_word {
  std::string user;
  stamp at{};
  lineage_id fresh{}; // random
};
result<genesis> begin_anew(estate e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone,
                           const operator_word& by);

} // namespace troupe::node

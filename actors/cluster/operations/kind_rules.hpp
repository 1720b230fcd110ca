// What the kernel does for each kind of operation. The file KIND_rules.cpp of this directory defines a kind's rules.
//
// prepare() runs in the entry of the request, on a new record. It returns why the request is refused, which becomes the
// stored result. It may fill in the progress and reservations, and set `admitted` if the leader has nothing to check.
// Overlapping reservations are refused after it.
//
// follow() runs after every command while the operation is open, first in the entry of the request (r.id == t.at()).
// It may change other records through `t`, and its own through `r`; setting r.result ends the operation. The kernel
// stores `r` if it has changed. A cancellation only sets r.cancelled_by: follow() or the core then ends the operation.
#pragma once

#include "actors/cluster/operations/records.hpp"

namespace troupe::cluster::rules {

using objection = std::optional<operations::cause>;

objection prepare(const state& s, const operations::leave& what, operations::record& r);
objection prepare(const state& s, const operations::remove_node& what, operations::record& r);
objection prepare(const state& s, const operations::rolling_update& what, operations::record& r);
objection prepare(const state& s, const operations::restart& what, operations::record& r);
objection prepare(const state& s, const operations::switchover& what, operations::record& r);
objection prepare(const state& s, const operations::revoke_ticket& what, operations::record& r);

void follow(transaction& t, const command::command& c, const operations::leave& what, operations::record& r);
void follow(transaction& t, const command::command& c, const operations::remove_node& what, operations::record& r);
void follow(transaction& t, const command::command& c, const operations::rolling_update& what, operations::record& r);
void follow(transaction& t, const command::command& c, const operations::restart& what, operations::record& r);
void follow(transaction& t, const command::command& c, const operations::switchover& what, operations::record& r);
void follow(transaction& t, const command::command& c, const operations::revoke_ticket& what, operations::record& r);

// A client's report on an open rolling update. The kernel stores `r` after apply_report().
refusal check_report(const state& s, const command::provenance& from, const operations::record& r,
                     const operations::rolling_report& report);
void apply_report(transaction& t, const command::provenance& from, operations::record& r,
                  const operations::rolling_report& report);

// Ends each fence request of a ticket that has lost its reason. It runs after every command, before follow().
void end_needless_ticket_fencing(transaction& t);

// --- For the rules above, and for other rules that change an operation ---

// Keeps the record's times up to date. With a result, it drops the operation's claims and reservations.
void store_operation(transaction& t, operations::record r);
void end_as_cancelled(operations::record& r);
void apply_effect(transaction& t, operations::record& r, const operations::effect& e);

} // namespace troupe::cluster::rules

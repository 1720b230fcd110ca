// The part of the fencing actor that seeks proofs for half of the voters, while there is no log: it makes a round of
// split_duties from what the replica asks for and from the last state, and tells the replica what has come of it.
#pragma once

#include "actors/fencing/fencing.hpp"

namespace troupe::fencing {

struct last_contact_read { // from the disk
  std::uint64_t round = 0;
  byte_buffer file; // empty: there is none
};

void on_split(fencing_actor* self, const consensus::even_split& s);
void on_last_contact(fencing_actor* self, const last_contact_read& read);
bool on_operators_word(fencing_actor* self, vouched_for word); // false: no proof is sought for that node
void tell_of_split(fencing_actor* self, device_troubles& to);
void on_host_answer(fencing_actor* self, const node_name& node, instant at); // its machine has, its daemon has not
void on_failed_conditions(fencing_actor* self, const failed_conditions& failed);
void on_split_alarm(fencing_actor* self);
void carry_out(fencing_actor* self, split_duties::outputs all);

// What it needs of the rest of the actor.
void carry_out(fencing_actor* self, duties::outputs all);
void remark_on(fencing_actor* self, bool trouble, const std::string& text, env::log_kind kind = {});

} // namespace troupe::fencing

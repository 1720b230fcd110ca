// Which claims a directive command sets or ends. Its check() and effect() are declared in rules.hpp.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// As effect(), but it stores the directive as it is, and changes no request of another subject.
void apply_directive(transaction& t, const command::provenance& from, const command::directive& c);

void end_expired_claims(transaction& t);
std::optional<stamp> next_claim_expiry(const state& s);

} // namespace troupe::cluster::rules

// Several origins can hold the same directive, and each ends only its own claim (feature::directive_claims).
//
// The record under a directive_key is the effective claim, so its readers need not know about the others.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/directive_origin.hpp"

namespace troupe::cluster {

// nullptr: this origin has no claim on the directive.
const directive* find_claim(const state& s, const directive_key& key, const command::directive_origin& origin);

namespace rules {

// Replaces an earlier claim of the same origin. Of several moves, that of an operation is effective.
void put_claim(transaction& t, const directive_key& key, const command::directive_origin& origin, directive claim);
void drop_claim(transaction& t, const directive_key& key, const command::directive_origin& origin);
void drop_claims_of(transaction& t, const command::directive_origin& origin);

} // namespace rules
} // namespace troupe::cluster

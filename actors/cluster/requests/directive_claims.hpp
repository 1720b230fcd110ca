// Several origins can hold the same directive, and each ends only its own claim.
//
// The record under a directive_key is the effective claim, so its readers need not know about the others.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/directive_origin.hpp"

#include <functional>

namespace troupe::cluster {

// The effective claim comes first.
std::vector<const directive*> claims_of(const directive& record);

// nullptr: this origin has no claim on the directive.
const directive* find_claim(const state& s, const directive_key& key, const command::directive_origin& origin);

// The claim of an operator or a failure policy, as a request that sets it again. Its expiry is in cluster time.
std::optional<command::directive> lasting_request(const directive_key& key, const directive& record);
command::directive request_for(const directive_key& key, const directive& claim);

namespace rules {

// Replaces an earlier claim of the same origin. Of several moves, that of an operation is effective. Of several target
// roles or bans, the most restrictive one is.
void put_claim(transaction& t, const directive_key& key, const command::directive_origin& origin, directive claim);
void drop_claim(transaction& t, const directive_key& key, const command::directive_origin& origin);
void drop_claims_if(transaction& t, const directive_key& key, const std::function<bool(const directive&)>& ends);
void drop_claims_of(transaction& t, const command::directive_origin& origin);

} // namespace rules
} // namespace troupe::cluster

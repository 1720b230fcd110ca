// The claims on a directive, for `status` and for the commands that lift one.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

// The effective claim comes first. The results have no other claims.
std::vector<console::directive_line> claims_in(const console::directive_line& d);

// "by alice (1000) for site berlin"
std::string claimant_text(const console::directive_line& claim);
nlohmann::ordered_json origin_json(const command::directive_origin& origin);
nlohmann::ordered_json claim_json(const console::directive_line& claim);

// The claims that keep the subject of this lift as it was. `cluster` is the status after the lift.
std::vector<console::directive_line> claims_after(const console::cluster_status& cluster,
                                                  const command::directive& lift);
// The state, the claim and the command that ends it.
std::string remaining_claim_text(const console::directive_line& claim);

} // namespace troupe::cli

// The options that a resource must have for its agent to work: a clone, promotion, notifications and so on. Pure.
//
// Metadata tells only that an agent has roles or takes notifications. The rest is a table of the agents in the recipes.
// Unmet needs are warnings, so that a running configuration can still be changed. Only a wrong `by-position` is an
// error.
#pragma once

#include "agents/metadata.hpp"
#include "conf/toml/diagnostics.hpp"
#include "messages/config/model.hpp"

namespace troupe::agents {

// `described` is null if the agent is not installed here.
std::vector<conf::finding> unmet_needs(const config::subject& resource, const metadata* described);

// Sets the needed options of a new resource, and of its group if that is cloned. `group` may be null.
void meet_needs(config::resource& r, config::group* group, const metadata& described);

// What the promotion scores of a resource's replicas mean while it has a primary.
struct replica_scoring {
  bool elects = false;            // a replica gets its score only when the primary is gone
  bool shows_lag = true;          // a score far below the primary's means that the replica lags
  bool needs_all_but_one = false; // of the instances, for an election
};
// From the key `promotable.agent-elects`, and from what is known of the agent.
replica_scoring scoring_of(const config::resource& r);

} // namespace troupe::agents

// Keeps the votes spread over the sites while nodes fail and return. Part of wanted_voters(). Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <span>

namespace troupe::supervisor {

// `wanted`, with each offline voter replaced by another node of its site where there is one. After the loss of a site,
// quorum needs every remaining vote. `candidates` are the non-voters that follow the log.
std::vector<node_name> with_substitutes(const cluster::state& s, std::vector<node_name> wanted,
                                        std::span<const voter> candidates);

// `voting` and `newcomers` together are an even number. Removes a newcomer from the site with the most votes, unless
// only the even number keeps every site from having a majority.
void postpone_one_newcomer(const config::cluster& c, const std::vector<voter>& voting, std::vector<voter>& newcomers);

} // namespace troupe::supervisor

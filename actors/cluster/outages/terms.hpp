// The times in which the instances of one resource have served. Downtime is what they do not cover, so an observation
// that shortens a term gives the right result in any order, and however often it is applied. Times are steady. Pure.
#pragma once

#include "messages/outages/outage.hpp"

namespace troupe::cluster::outage_rules {

using term_list = std::vector<outages::term>;

// An empty name stands for any node.
[[nodiscard]] bool has_open_term(const term_list& terms, const node_name& node = {});

// Up to `now`: when an instance certainly served, and when one may have.
[[nodiscard]] outages::periods served(const term_list& terms, stamp now);
[[nodiscard]] outages::periods maybe_served(const term_list& terms, stamp now);

// The instance on `node` stopped serving between `earliest` and `latest`, and served again from `back` on. The last two
// can be term::open. Returns the downtime that this reveals.
outages::downtime cut_terms(term_list& terms, const node_name& node, stamp earliest, stamp latest, stamp back,
                            stamp now);

// Keeps the open terms, and the newest of the others.
void trim_terms(term_list& terms);

} // namespace troupe::cluster::outage_rules

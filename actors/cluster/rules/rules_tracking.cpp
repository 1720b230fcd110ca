// What nodes report about their fitness for addresses. No safety rule depends on it.
#include "actors/cluster/rules/rules.hpp"

namespace troupe::cluster::rules {

refusal check_tracking(const state&, const node_name&, const address::tracking_results& results) {
  return results.addresses.size() <= config::max_virtual_ips ? refusal::none : refusal::too_large;
}

void set_tracking(transaction& t, const node_name& node, const address::tracking_results& results) {
  t.put(tracking_key{node}, results);
}

} // namespace troupe::cluster::rules

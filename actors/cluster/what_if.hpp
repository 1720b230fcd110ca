// The assumptions of "what if" questions. They bypass the kernel's rules, so use them only on a copy of the state.
#pragma once

#include "actors/cluster/state.hpp"

#include <vector>

namespace troupe::cluster {

// A copy of the state after `assume(transaction&)`. To ask many questions of one large state, open a transaction on one
// copy for each, and do not commit it.
template <class Assume>
state what_if(state s, const Assume& assume) {
  transaction t(s, s.index().next(), s.now(), {});
  assume(t);
  t.commit();
  return s;
}

// The node has joined, and no fencing concerns it. Its instances and the operator's requests stay as they are.
inline void suppose_online(transaction& t, const node_name& node) {
  t.erase(attempt_key{node});
  t.update(member_key{node}, [](member& m) {
    m.here = joined{};
    m.acts_from = {};
    m.dead_up_to.reset();
  });
}

inline void suppose_all_online(transaction& t) {
  for (const auto& n : t.now().config().value.nodes) suppose_online(t, n.name);
}

inline void suppose_standby(transaction& t, const node_name& node) {
  t.put(directive_key{command::directive_kind::standby, node.text}, {});
}

inline void suppose_no_failures(transaction& t) {
  std::vector<failure_key> keys;
  for (const auto& [key, found] : t.now().all<failure_key>()) keys.push_back(key);
  for (const auto& key : keys) t.erase(key);
}

inline void suppose_no_lag(transaction& t) {
  while (!t.now().all<replica_scores_key>().empty())
    t.erase(replica_scores_key{t.now().all<replica_scores_key>().begin()->first});
}

} // namespace troupe::cluster

// The assumptions of "what if" questions. They bypass the kernel's rules, so use them only on a copy of the state.
#pragma once

#include "actors/cluster/holdings.hpp"
#include "messages/promotion.hpp"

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

// All requests of this kind are cancelled. False: there was none.
inline bool suppose_lifted(transaction& t, command::directive_kind kind) {
  std::vector<directive_key> keys;
  for (const auto& [key, found] : t.now().all<directive_key>())
    if (key.kind == kind) keys.push_back(key);
  for (const auto& key : keys) t.erase(key);
  return !keys.empty();
}

// Nothing has failed, and all nodes but `except` are online with replicas that have caught up. The operator's requests
// stay, unless they are for fencing.
inline void suppose_healthy(transaction& t, const node_name& except = {}) {
  const auto& s = t.now();
  suppose_no_failures(t);
  suppose_lifted(t, command::directive_kind::fence);
  while (!s.all<replica_scores_key>().empty()) t.erase(replica_scores_key{s.all<replica_scores_key>().begin()->first});
  for (const auto& [key, h] : std::map(s.all<holder_key>()))
    if (key.node != except && (!acting_session(s, key.node) || std::holds_alternative<stop_failed>(h.value.now)))
      t.erase(key);
  for (const auto& n : s.config().value.nodes) {
    if (n.name == except) continue;
    if (!acting_session(s, n.name)) t.erase(inventory_key{n.name});
    if (has_own_standby(s, n.name)) t.erase(directive_key{command::directive_kind::standby, n.name.text});
    suppose_online(t, n.name);
    for (const auto& r : s.config().value.resources)
      for (const auto lasts : {command::lifetime::reboot, command::lifetime::forever})
        if (r.promotable) t.put(attribute_key{n.name, lasts, promotion_attribute(r.name)}, {"1"});
  }
}

} // namespace troupe::cluster

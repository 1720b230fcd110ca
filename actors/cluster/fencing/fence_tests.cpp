#include "actors/cluster/fencing/fence_tests.hpp"

#include "actors/cluster/holdings.hpp"

namespace troupe::cluster {

std::optional<stamp> test_from_of(const state& s, const command::directive& request) {
  if (request.kind != command::directive_kind::fence || request.mode == command::fence_mode::until_fenced) return {};
  const node_name node{request.subject};
  if (!acting_session(s, node) || (fencing_ordered(s, node) != nullptr && !is_fence_test(s, node))) return {};
  // After a power cut, a node that has not returned still has its session.
  if (const auto* absent = s.find(absence_key{node});
      absent != nullptr && member_of(s, node)->session.value < absent->value.entry.value)
    return {};
  return request.mode == command::fence_mode::test ? s.now() + fence_test_drain : stamp{};
}

bool is_fence_test(const state& s, const node_name& node) {
  const auto* request = fencing_ordered(s, node);
  return request != nullptr && request->value.test_from && request->value.other_claims.empty();
}

bool is_drained_for_test(const state& s, const node_name& node) {
  return is_fence_test(s, node) && fencing_ordered(s, node)->value.test_from != stamp{};
}

bool has_test_gate(const state& s, const node_name& node) {
  const auto* last = s.find(attempt_key{node});
  return last != nullptr && last->value.is_test && last->value.ended != attempt::end::proved &&
         last->value.boot == member_of(s, node)->boot;
}

} // namespace troupe::cluster

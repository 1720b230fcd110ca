#include "tools/sim/judges/user/promotion_rule.hpp"

#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/judges/user/demand.hpp"

namespace troupe::sim {

namespace promotion_rule_detail {

constexpr duration longest_pause = std::chrono::seconds{30}; // before a failed `position` is repeated

std::optional<std::uint64_t> answer_of(const situation& w, const replication::sync_set& set, const node_name& node) {
  const auto& resource = set.resource.text;
  const auto result = std::ranges::find(set.positions, node, &replication::position::node);
  const bool has_result = result != set.positions.end();
  if (has_result && result->error.empty()) return result->value;
  const auto* instance = w.find(resource, node);
  const auto* database = w.database(resource);
  if (instance == nullptr || database == nullptr || instance->broken || !w.quorum().contains(node) ||
      is_gated(w, node) || is_left_alone(w, resource, node) ||
      !w.health().agent_ok(resource, node, w.now() - (has_result ? longest_pause : duration{})))
    return std::nullopt;
  const auto& server = database->on(machine_of(node));
  return server.can_answer(set.promotion.value) ? std::optional(server.log.size()) : std::nullopt;
}

} // namespace promotion_rule_detail

bool can_be_shown_complete(const situation& w, const config::resource& r, const node_name& node) {
  using promotion_rule_detail::answer_of;
  const auto* set = w.log().find(cluster::sync_set_key{r.name});
  if (set == nullptr) return false;
  if (node == set->last_primary) return true;
  const auto own = answer_of(w, *set, node);
  if (!own || std::ranges::count(set->members, node) == 0) return false;
  std::size_t may_have_more = 0;
  for (const auto& member : set->members) {
    const auto other = answer_of(w, *set, member);
    if (other && *other > *own && member != set->last_primary) return false;
    if (!other || *other > *own) ++may_have_more;
  }
  const auto heard = set->members.size() - may_have_more;
  if (set->promotion == log_index{}) return may_have_more == 0 || heard >= most_instances(w.config(), r.name.text);
  return set->members.size() > 1 && may_have_more <= 1;
}

} // namespace troupe::sim

#include "actors/operations/core.hpp"

#include "actors/cluster/operations/kind_rules.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations {

decision waiting(cause why) {
  return {.next = {.waits_for = std::move(why)}};
}

decision ending_with(final_result r) {
  return {.next = {.result = std::move(r)}};
}

std::optional<final_result> interruption(const context& c) {
  const auto& r = c.operation;
  if (!r.cancelled_by.empty())
    return final_result{ending::cancelled, {.kind = name_of(cause_kind::cancelled), .name = r.cancelled_by}};
  if (!r.deadline || c.seen.now < *r.deadline) return std::nullopt;
  return final_result{ending::timed_out, r.waits_for.value_or(cause{name_of(cause_kind::deadline)}), r.admitted};
}

duration waited_for(const context& c, std::string_view kind) {
  const auto& r = c.operation;
  return r.waits_for && r.waits_for->kind == kind ? span_within(r.waits_since, c.seen.now, {}, max_timeout)
                                                  : duration{};
}

cluster::state supposing(const context& c, const std::vector<effect>& effects) {
  auto s = c.state;
  auto r = c.operation;
  cluster::transaction t(s, s.index().next(), c.seen.now, {});
  for (const auto& e : effects) cluster::rules::apply_effect(t, r, e);
  t.commit();
  return s;
}

supervisor::plan plan_of(const context& c, cluster::state s) {
  return supervisor::make_plan(std::move(s), {.now = c.seen.now, .with_reasons = false}, c.seen.self);
}

} // namespace troupe::operations

#include "actors/operations/evaluation.hpp"

#include "actors/cluster/rules/apply.hpp"
#include "actors/operations/request_warnings.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/events/text.hpp"
#include "messages/operations/codec.hpp"
#include "messages/operations/text.hpp"

#include <new>

namespace troupe::operations {

namespace evaluation_detail {

constexpr std::size_t max_warnings = 256;

std::vector<check_request> missing_from(const observations& seen, std::vector<check_request> wanted) {
  if (wanted.size() > max_checks) wanted.resize(max_checks);
  std::erase_if(wanted, [&](const check_request& each) { return seen.checks.contains(each); });
  return wanted;
}

command::command in_log(const cluster::state& s, const observations& seen, command::principal by, command::body what) {
  return {{.level = s.constitution().level, .at = seen.now, .by = std::move(by)}, std::move(what)};
}

change failed_with(const record& r, cause_kind kind, std::string detail) {
  const auto how = r.admitted ? ending::failed : ending::refused;
  return {.result = final_result{how, limited({.kind = name_of(kind), .detail = std::move(detail)}), r.admitted}};
}

// Leaves only what differs from the record.
change difference(const record& r, change next) {
  if (next.waits_for) next.waits_for = limited(std::move(*next.waits_for));
  if (next.result) next.result->why = limited(std::move(next.result->why));
  if (next.step == r.step && r.admitted) next.step.reset();
  if (next.reserved == r.reserved) next.reserved.reset();
  return next;
}

evaluation run_core(const context& c, command::operation_advanced advance) {
  const auto& r = c.operation;
  auto decided = visit_kind(r, [&](const auto& what, const auto& p) { return decide(c, what, p); });
  evaluation out{.missing_checks = missing_from(c.seen, std::move(decided.checks))};
  if (!out.missing_checks.empty()) decided = {.next = {.waits_for = std::move(decided.next.waits_for)}};
  advance.next = difference(r, std::move(decided.next));
  advance.configuration = std::move(decided.configuration);
  const auto& next = advance.next;
  if (!advance.configuration && next == change{.relies_on = next.relies_on, .waits_for = next.waits_for}) {
    if (next.waits_for == r.waits_for) return out;
    out.is_minor = next.waits_for && r.waits_for && next.waits_for->kind == r.waits_for->kind;
  }
  TROUPE_ASSERT(is_encodable(next), "a step is within the limits of its schema");
  if (const auto bad = cluster::check(c.state, in_log(c.state, c.seen, {c.seen.self}, advance)); bad != refusal::none)
    advance = {advance.id, advance.version, failed_with(r, cause_kind::rejected, std::string(plain_text(bad)))};
  out.advance = std::move(advance);
  return out;
}

} // namespace evaluation_detail

evaluation evaluate(const cluster::state& s, log_index id, const observations& seen) {
  using namespace evaluation_detail;
  const auto* r = cluster::find_operation(s, id);
  TROUPE_ASSERT(r != nullptr && !r->result, "only an open operation is evaluated");
  command::operation_advanced advance{id, s.version_of(cluster::operation_key{id})};
  try {
    return run_core({s, *r, seen}, advance);
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) { // otherwise its claims and reservations would stay for ever
    advance.next = failed_with(*r, cause_kind::internal_error, e.what());
    return {std::move(advance)};
  }
}

dry_run rehearse(cluster::state s, const request& what, const command::principal& by, const observations& seen) {
  using namespace evaluation_detail;
  const auto refuse = [&](const cause& why) { return dry_run{.judged = {.refusal = explained(what, why)}}; };
  const auto id = s.index().next();
  const auto asked = in_log(s, seen, by, command::operation_requested{what});
  auto warnings = warnings_for(s, asked, seen);
  const auto applied = cluster::apply(s, id, asked);
  if (applied.answer.refused != refusal::none)
    return refuse({.kind = name_of(cause_kind::rejected), .detail = std::string(plain_text(applied.answer.refused))});
  const auto r = *cluster::find_operation(s, id);
  dry_run out{.judged = {.warnings = std::move(warnings), .supposed = r}};
  if (r.result) {
    if (r.result->how != ending::succeeded) out.judged.refusal = explained(what, r.result->why);
    out.supposed = std::move(s);
    return out;
  }
  const context c{s, r, seen};
  auto expected = visit_kind(r, [&](const auto& kind, const auto& p) { return preview(c, kind, p); });
  out.missing_checks = missing_from(seen, std::move(expected.checks));
  out.judged.checks_pending = !out.missing_checks.empty();
  if (expected.refusal) out.judged.refusal = explained(what, *expected.refusal);
  for (const auto& warning : expected.warnings)
    if (out.judged.warnings.size() < max_warnings) out.judged.warnings.push_back(explained(what, warning));
  if (expected.step) out.judged.supposed->step = *expected.step;
  if (out.judged.checks_pending || seen.only_target) return out;
  if (!out.judged.refusal) out.course = play_through(s, id, seen);
  out.supposed = std::move(s);
  return out;
}

} // namespace troupe::operations

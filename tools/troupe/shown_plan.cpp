#include "tools/troupe/shown_plan.hpp"

#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/troupe/change_flags.hpp"

namespace troupe::cli {

static std::string shortened_plan(const talk_options& o, const console::plan_answer& plan, plan_length length) {
  if (shows_details(o) || !plan.refused.empty()) return plan_text(plan);
  if (!leaves_problems(plan)) return short_plan_text(plan, {}, length);
  // Without an answer, every problem counts as new.
  return short_plan_text(plan, answer_to<console::plan_answer>(o, console::ask_plan{}).value_or(console::plan_answer{}),
                         length);
}

std::string plan_to_confirm(const talk_options& o, const console::plan_answer& plan) {
  return shortened_plan(o, plan, plan_length::all_actions);
}

std::string plan_summary(const talk_options& o, const console::plan_answer& plan) {
  return shortened_plan(o, plan, plan_length::summary);
}

void show_plan_if_verbose(const talk_options& o, const std::vector<console::change_request>& changes) {
  if (!o.verbose || o.json) return;
  // A trial waits for quorum, which must not delay a request that restores it.
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  if (!status || status->unled) return;
  if (const auto plan = try_changes(o, changes, true)) std::puts(plan_text(*plan).c_str());
}

talk_options without_verbose(talk_options o) {
  o.verbose = false;
  return o;
}

} // namespace troupe::cli

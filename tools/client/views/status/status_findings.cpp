#include "tools/client/views/status/status_findings.hpp"

#include "messages/console/status_rows.hpp"
#include "messages/findings/catalog.hpp"
#include "messages/findings/queries.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

console::health_report health_report_of(const console::node_status& s) {
  if (s.health) return *s.health;
  const auto unknown = console::describe({.kind = console::finding_kind_named("status-unavailable")});
  return {{{unknown, {}, urgency_of(unknown)}}};
}

std::vector<problem> problems(const console::node_status& s) {
  return health_report_of(s).problems;
}

std::vector<console::finding> findings(const console::node_status& s) {
  return console::flattened(problems(s));
}

bool is_healthy(const console::node_status& s) {
  return console::has_only_notices(problems(s));
}

std::vector<std::string> notices(config::fencing_policy p, bool fails_over_by_lease) {
  std::vector<std::string> out;
  for (auto& f : console::policy_findings(p, fails_over_by_lease)) out.push_back(text_of(describe(f)));
  return out;
}

namespace problem_detail {

using console::urgency;

constexpr std::size_t max_consequences_shown = 8;

std::string with_period(const std::string& text) {
  return text.ends_with('.') ? text : text + ".";
}

std::string quorum_text(const console::quorum_view& q) {
  switch (q.state) {
  case console::quorum_state::yes: return fmt::format("yes ({} of {} votes)", q.votes, q.total);
  case console::quorum_state::starting:
  case console::quorum_state::electing: return "electing a leader";
  case console::quorum_state::no: break;
  }
  return q.votes < q.needed ? fmt::format("NO ({} of {} votes, {} needed)", q.votes, q.total, q.needed)
                            : "NO (no leader)";
}

std::string_view fencing_text(console::fencing_state state) {
  using enum console::fencing_state;
  switch (state) {
  case ok: return "OK";
  case not_configured: return "not configured";
  case off: return "OFF";
  case failing: return "FAILING";
  case degraded: return "DEGRADED";
  case pending: return "pending";
  case needs_quorum: return "needs quorum";
  case in_progress: return "in progress";
  case unknown: break;
  }
  return "unknown";
}

} // namespace problem_detail

std::string_view urgency_word(console::urgency u) {
  switch (u) {
  case console::urgency::danger:
  case console::urgency::critical: return "critical";
  case console::urgency::warning: return "warning";
  case console::urgency::progress: return "in-progress";
  case console::urgency::notice: break;
  }
  return "notice";
}

std::string_view urgency_label(console::urgency u) {
  return u <= console::urgency::critical ? "CRITICAL" : u == console::urgency::warning ? "WARNING" : "";
}

std::vector<std::string> detail_lines(const problem& p, bool verbose) {
  using namespace problem_detail;
  std::vector<std::string> out;
  if (!p.cause.impact.empty()) out.push_back(with_period(p.cause.impact));
  for (const auto& f : p.consequences)
    if (is_impact(f)) out.push_back(with_period(f.what));
  if (!p.cause.way_out.empty()) out.push_back(with_period(p.cause.way_out));
  std::size_t listed = 0;
  for (const auto& f : p.consequences) {
    if (is_impact(f)) continue;
    if (verbose)
      out.push_back(fmt::format("- {} [{}]", text_of(f), entry_of(f.kind).name));
    else if (!is_repetition(p, f) && ++listed <= max_consequences_shown)
      out.push_back("- " + (needs_own_fix(p, f) ? text_of(f) : f.what));
  }
  if (listed > max_consequences_shown)
    out.push_back(fmt::format("- {} more: see `troupe status --verbose`", listed - max_consequences_shown));
  return out;
}

console::urgency worst_urgency(const std::vector<problem>& all) {
  return all.empty() ? console::urgency::notice : std::ranges::min_element(all, {}, &problem::label)->label;
}

std::string_view health_text(const std::vector<problem>& all) {
  const auto worst = worst_urgency(all);
  return worst == console::urgency::notice     ? "OK"
         : worst == console::urgency::progress ? "IN PROGRESS"
                                               : urgency_label(worst);
}

std::string summary_text(const console::node_status& s, console::fencing_state fencing) {
  const bool not_needed = fencing == console::fencing_state::not_configured && s.cluster->fails_over_by_lease;
  return fmt::format("Quorum: {}    Fencing: {}", problem_detail::quorum_text(quorum_of(s)),
                     not_needed ? "not needed" : problem_detail::fencing_text(fencing));
}

} // namespace troupe::cli

#include "tools/client/views/status/status_findings.hpp"

#include "messages/findings/catalog.hpp"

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

} // namespace troupe::cli

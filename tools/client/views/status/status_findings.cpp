#include "tools/client/views/status/status_findings.hpp"

#include "tools/client/views/status/finders.hpp"
#include "tools/client/views/status/quorum.hpp"

#include <map>

namespace troupe::cli {

namespace status_detail {

using console::finding_kind;

bool is_failure(const console::finding& f) {
  return f.kind == finding_kind::start_failed || f.kind == finding_kind::promote_failed ||
         f.kind == finding_kind::resource_failed;
}

// A failure that has not been recovered may also follow from the rows of the status.
void merge(finding_list& found, const console::finding& from_daemon) {
  auto has_same_resource = [&](const console::finding& f) { return f.resource == from_daemon.resource; };
  if (is_failure(from_daemon) &&
      std::ranges::any_of(found, [&](const auto& f) { return is_failure(f) && has_same_resource(f); }))
    return;
  found.push_back(from_daemon);
}

finding_list collect_findings(const console::node_status& s) {
  auto found = s.findings;
  add_local_findings(s, found);
  if (s.cluster) {
    add_node_findings(s, found);
    add_site_findings(s, found);
    add_fencing_findings(*s.cluster, found);
    add_resource_findings(*s.cluster, found);
    for (const auto& f : s.cluster->findings) // a daemon up to level 8 sends its device errors in both lists
      if (f.kind != finding_kind::other || std::ranges::count(s.fence_troubles, f.what) == 0) merge(found, f);
  }
  for (auto& f : found) f = describe(std::move(f));
  return found;
}

std::vector<problem> limited(std::vector<problem> all) {
  std::vector<problem> out;
  std::map<finding_kind, std::size_t> seen;
  const problem* worst_omitted = nullptr;
  for (auto& p : all)
    if (++seen[p.cause.kind] <= max_problems_of_a_kind)
      out.push_back(std::move(p));
    else if (worst_omitted == nullptr)
      worst_omitted = &p;
  if (worst_omitted == nullptr) return out;
  auto omitted = static_cast<std::uint32_t>(all.size() - out.size());
  problem rest{console::describe({.kind = finding_kind::truncated, .count = omitted}), {}, worst_omitted->label};
  rest.cause.how = worst_omitted->cause.how;
  out.insert(std::ranges::upper_bound(out, rest.label, {}, &problem::label), rest);
  return out;
}

} // namespace status_detail

std::vector<problem> problems(const console::node_status& s) {
  auto current = without_stale_reports(s);
  return status_detail::limited(group_by_cause(current, status_detail::collect_findings(current)));
}

std::vector<console::finding> findings(const console::node_status& s) {
  finding_list out;
  for (auto& p : problems(s)) {
    out.push_back(std::move(p.cause));
    out.insert(out.end(), p.consequences.begin(), p.consequences.end());
  }
  return out;
}

bool is_healthy(const console::node_status& s) {
  return std::ranges::all_of(problems(s), [](const problem& p) { return p.label == console::urgency::notice; });
}

std::string why_no_cluster(const console::node_status& s) {
  using enum console::finding_kind;
  return text_of(console::describe({.kind = s.replica.as == console::part::none ? no_cluster : status_unavailable}));
}

std::vector<std::string> notices(config::fencing_policy p) {
  std::vector<std::string> out;
  for (auto& f : policy_findings(p)) out.push_back(text_of(describe(f)));
  return out;
}

} // namespace troupe::cli

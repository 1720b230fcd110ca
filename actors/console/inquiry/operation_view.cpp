#include "actors/console/inquiry/operation_view.hpp"

#include "actors/cluster/calendars.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/operations/text.hpp"

namespace troupe::console {

namespace operation_view_detail {

operations::summary line_of(const cluster::state& s, const operations::record& r, stamp now) {
  return operations::summary_of(r, now, cluster::date_of(s, r.began));
}

finding finding_of(const operations::summary& line) {
  const auto state = line.why ? line.why->text : line.step_text;
  return {.kind = line.ended ? finding_kind::operation_failed : finding_kind::operation_running,
          .node = line.node,
          .resource = line.resource,
          .name = std::to_string(line.id.value),
          .cause = line.title + ": " + state};
}

} // namespace operation_view_detail

operation_list list_operations(const cluster::state& s, log_index only, stamp now) {
  operation_list out;
  for (const auto& [key, found] : s.all<cluster::operation_key>()) {
    if (only != log_index{} && key.id != only) continue;
    out.lines.push_back(operation_view_detail::line_of(s, found.value, now));
    if (key.id == only) out.full = found.value;
  }
  return out;
}

void add_operations(cluster_status& out, const cluster::state& s, stamp now) {
  using namespace operation_view_detail;
  for (const auto& [key, found] : s.all<cluster::operation_key>()) {
    const auto& r = found.value;
    if (r.result && !r.result->needs_attention) continue;
    out.operations.push_back(line_of(s, r, now));
    if (!std::visit([](const auto& what) { return what.has_findings; }, r.what)) continue;
    add(out.findings, finding_of(out.operations.back()));
    // Monitoring knows `troupe leave` by this kind. After the drain, the node's own standby causes it.
    if (std::holds_alternative<operations::leave>(r.what) && r.admitted && !r.result && !r.shutdown)
      out.findings.back().kind = finding_kind::node_leaving;
  }
}

} // namespace troupe::console

#include "tools/troupe/request_warnings.hpp"

#include "tools/client/views/json_values.hpp"
#include "tools/client/views/operation_text.hpp"
#include "tools/troupe/change_flags.hpp"

#include <algorithm>

namespace troupe::cli {

static std::vector<operations::explained_cause>& warnings_so_far() {
  static std::vector<operations::explained_cause> all;
  return all;
}

void report_warnings(const std::vector<operations::explained_cause>& warnings) {
  for (const auto& each : warnings) {
    if (std::ranges::count(warnings_so_far(), each) > 0) continue;
    warnings_so_far().push_back(each);
    fail("warning: " + each.text + ".");
  }
}

nlohmann::ordered_json reported_warnings() {
  auto out = nlohmann::ordered_json::array();
  for (const auto& each : warnings_so_far())
    out.push_back({{"kind", each.what.kind},
                   {"node", text_or_null(each.what.node.text)},
                   {"resource", text_or_null(each.what.resource.text)},
                   {"subjects", subjects_json(each.what)},
                   {"text", each.text}});
  return out;
}

// Without quorum there is no dry run, and the real request says why.
bool warn_before_confirmation(const talk_options& o, const console::change_request& change) {
  if (!asks_for_confirmation(o)) return false;
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  if (!status || status->unled) return false;
  const auto trial = try_changes(o, {change}, false);
  if (trial) report_warnings(trial->tried.front().warnings);
  return trial && !trial->tried.front().warnings.empty();
}

} // namespace troupe::cli

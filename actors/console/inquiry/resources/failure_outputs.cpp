#include "actors/console/inquiry/resources/failure_outputs.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>
#include <array>

namespace troupe::console {

std::vector<output_line> failure_outputs(const cluster::state& s, const std::string& subject) {
  static constexpr std::array operations{"action", "start", "stop", "promote", "demote", "monitor", "probe"};
  std::vector<output_line> out;
  for (const auto& [key, row] : s.all<cluster::failure_key>()) {
    const auto& failure = row.value;
    if (failure.output.empty()) continue;
    if (subject != key.resource.text && subject != key.node.text && subject != cluster::group_of(s, key.resource))
      continue;
    out.push_back({.node = key.node,
                   .resource = key.resource,
                   .call = operations.at(static_cast<std::size_t>(failure.operation)),
                   .age = span_within(failure.last, s.now(), {}, std::chrono::years{1}),
                   .exit_code = failure.exit_code,
                   .text = failure.output});
  }
  std::ranges::stable_sort(out, {}, &output_line::age);
  if (out.size() > max_failure_outputs) out.resize(max_failure_outputs);
  return out;
}

} // namespace troupe::console

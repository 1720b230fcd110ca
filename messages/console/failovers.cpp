#include "messages/console/failovers.hpp"

#include "messages/outages/text.hpp"

#include <algorithm>

namespace troupe::console {

failover chart_of(const outages::account& a) {
  using outages::step_result;
  const auto& o = a.what;
  failover out{.node = o.why.node.text, .lost = o.entry, .from = o.began, .to = a.as_of, .over = o.is_over()};
  for (const auto& s : o.steps) {
    const bool is_open = s.result == step_result::in_progress;
    const bool went_well = s.result == step_result::done || s.result == step_result::rejoined;
    out.steps.push_back({outages::step_text(s), std::max(s.from, o.began), is_open ? a.as_of : s.to,
                         is_open     ? failover_step::how::under_way
                         : went_well ? failover_step::how::done
                                     : failover_step::how::failed});
  }
  return out;
}

std::optional<failover_summary> last_failover_of(const std::vector<outages::account>& accounts) {
  const auto last =
      std::find_if(accounts.rbegin(), accounts.rend(), [](const auto& a) { return a.what.is_failover(); });
  if (last == accounts.rend()) return std::nullopt;
  const auto& o = last->what;
  const auto not_recovered = std::min(o.down + o.given_up, o.affected);
  return failover_summary{.node = o.why.node,
                          .from = o.began,
                          .to = o.began + last->downtime(),
                          .over = o.is_over(),
                          .recovered = o.affected - not_recovered,
                          .not_recovered = not_recovered,
                          .resource = o.why.resource,
                          .outage = o.id};
}

} // namespace troupe::console

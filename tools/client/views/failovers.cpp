#include "tools/client/views/failovers.hpp"

#include "conf/timers.hpp"
#include "messages/types/for_people.hpp"
#include "tools/client/views/outages.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace failovers_detail {

std::string resources(std::size_t count) {
  return fmt::format("{} resource{}", count, count == 1 ? "" : "s");
}

std::string origin_and_result(const console::failover_summary& f) {
  auto head = "from " + f.node.text + (f.resource.empty() ? "" : ", where " + f.resource.text + " failed");
  if (!f.over) return head + " is not complete";
  if (f.not_recovered > 0) return head + ": " + resources(f.not_recovered) + " did not start at once";
  if (f.recovered == 0) return head + ": no resource was started";
  auto took = std::chrono::floor<std::chrono::duration<std::int64_t, std::centi>>(span(f.from, f.to));
  return head + ": " + resources(f.recovered) + " recovered in " + conf::to_text(took);
}

} // namespace failovers_detail

std::string last_failover_text(const console::node_status& s) {
  if (!s.last_failover) return {};
  if (s.cluster)
    for (const auto& a : s.cluster->outages)
      if (a.what.id == s.last_failover->outage)
        return "Last failover: " + date_text(a.what.began) + ", " + outage_text(a);
  return last_failover_text(*s.last_failover);
}

std::string last_failover_text(const console::failover_summary& f) {
  return "Last failover: " + date_text(f.from) + ", " + failovers_detail::origin_and_result(f);
}

} // namespace troupe::cli

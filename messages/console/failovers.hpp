// An outage as `Last failover` and the charts of the web page show it. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <string>
#include <vector>

namespace troupe::console {

struct failover_step {
  enum class how : std::uint8_t { done, failed, under_way };
  std::string what;   // "mail started on n1"; only a finished step has a text in the past tense
  stamp from{}, to{}; // of one that is under way: the newest that is known
  how end = how::under_way;
  bool operator==(const failover_step&) const = default;
};

struct failover {
  std::string node; // that was lost
  log_index lost{}; // the command that says so, or the earlier expiry of its lease
  stamp from{}, to{};
  bool over = false;                  // nothing of it is under way
  std::vector<failover_step> steps{}; // by their beginning
  bool operator==(const failover&) const = default;
};

failover chart_of(const outages::account& a);
// `accounts`: oldest first.
std::optional<failover_summary> last_failover_of(const std::vector<outages::account>& accounts);

} // namespace troupe::console

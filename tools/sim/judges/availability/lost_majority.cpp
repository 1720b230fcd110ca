#include "tools/sim/judges/availability/lost_majority.hpp"

#include <algorithm>

namespace troupe::sim {

void lost_majority::forgets(const node_name& who) {
  for (const auto& v : voters_)
    if (v.node == who) forgotten_.insert(v);
}

void lost_majority::struck(instant /*at*/, const fault& f) {
  if (const auto* replaced = std::get_if<faults::disk_replaced>(&f.what)) forgets(replaced->node);
}

void lost_majority::logged(const log_line& line) {
  if (line.signal.kind == env::log_kind::journal_discarded) forgets(name_of(line.machine));
}

void lost_majority::see(const truth_event& event) {
  if (event.kind == truth_kind::power_off) standing_.erase(name_of(event.machine));
}

void lost_majority::fact(instant /*at*/, const command::command& what, const cluster::state& after) {
  if (voters_ != after.constitution().voters) voters_ = after.constitution().voters;
  if (const auto* joined = std::get_if<command::node_joined>(&what.what)) standing_.insert(joined->node);
}

std::vector<voter> lost_majority::voters_left() const {
  auto left = voters_;
  std::erase_if(left, [&](const voter& v) { return forgotten_.contains(v); });
  return left;
}

bool lost_majority::for_good() const {
  auto left = voters_left();
  bool all_stand = std::ranges::all_of(left, [&](const voter& v) { return standing_.contains(v.node); });
  return !voters_.empty() && (2 * left.size() < voters_.size() || (2 * left.size() == voters_.size() && !all_stand));
}

} // namespace troupe::sim

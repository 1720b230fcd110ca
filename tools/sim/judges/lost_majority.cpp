#include "tools/sim/judges/lost_majority.hpp"

namespace troupe::sim {

void lost_majority::forgets(const node_name& who) {
  for (const auto& v : voters_)
    if (v.node == who) forgotten_.insert(v);
}

void lost_majority::struck(instant /*at*/, const fault& f) {
  if (const auto* replaced = std::get_if<faults::disk_replaced>(&f.what)) forgets(replaced->node);
}

void lost_majority::logged(const log_line& line) {
  if (line.where == "replica" && line.text.find("cannot be trusted") != std::string_view::npos)
    forgets(name_of(line.machine));
}

void lost_majority::see(const truth_event& event) {
  if (event.kind == truth_kind::power_off) standing_.erase(name_of(event.machine));
}

void lost_majority::fact(instant /*at*/, const command::command& what, const cluster::state& after) {
  if (voters_ != after.constitution().voters) voters_ = after.constitution().voters;
  if (const auto* joined = std::get_if<command::node_joined>(&what.what)) standing_.insert(joined->node);
}

bool lost_majority::for_good() const {
  std::size_t left = 0;
  bool all_stand = true;
  for (const auto& v : voters_) {
    if (forgotten_.contains(v)) continue;
    ++left;
    all_stand = all_stand && standing_.contains(v.node);
  }
  return !voters_.empty() && (2 * left < voters_.size() || (2 * left == voters_.size() && !all_stand));
}

} // namespace troupe::sim

// I7 as well: a voter that has lost its journal votes again, with the new one. Until it does, the cluster counts a vote
// that nobody can give, and bears one loss less than everybody believes. Judged by disks that were replaced: what a
// node does not trust may be trusted once more when the mark that said so is lost with its power.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration elected_within = std::chrono::seconds{40};

class vote_observer final : public log_observer {
public:
  void struck(instant at, const fault& f) override {
    auto* replaced = std::get_if<faults::disk_replaced>(&f.what);
    if (!replaced) return;
    for (auto& v : voters_)
      if (v.node == replaced->node) lost_.try_emplace(v, at);
  }
  void at_end(instant end) override {
    if (std::ranges::any_of(lost_, [&](auto& l) { return l.second + elected_within <= end; })) count_case();
    for (auto& v : voters_)
      if (auto gone = lost_.find(v); gone != lost_.end() && gone->second + elected_within <= end)
        report(end, "I7",
               fmt::format("the vote of {} is that of a journal which it lost at {}", v.node.text,
                           show_time(gone->second)));
  }

private:
  void fact(instant, const command::command&, const cluster::state& after) override {
    voters_ = after.constitution().voters;
  }

  std::vector<voter> voters_;
  std::map<voter, instant> lost_;
};

} // namespace

std::unique_ptr<observer> new_votes() {
  return std::make_unique<vote_observer>();
}

} // namespace troupe::sim

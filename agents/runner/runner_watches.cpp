// The runner hears when a process of a service ends: its pidfd becomes readable. So a service that dies is looked at
// now and not at its next monitor. Rejected: the cgroup's own news (cgroup.events), which only say that nobody is left:
// a database may die and leave a helper behind.
#include "agents/runner/runner.hpp"

#include <algorithm>
#include <sys/syscall.h>
#include <unistd.h>
#include <utility>

namespace troupe::agents {

void process_runner::watch(const watched& what, gone on_end) {
  loop_.post([this, what, on_end = std::move(on_end)]() mutable { begin_watch(what, std::move(on_end)); });
}

// The oldest are the service itself; the youngest its clients' and workers', which come and go.
std::vector<process_stat> process_runner::oldest_of(const watched& what) const {
  std::vector<process_stat> all;
  auto add = [&](const result<std::vector<process_stat>>& found) {
    if (found) all.insert(all.end(), found->begin(), found->end());
  };
  if (enclosure_->exact()) add(enclosure_->members({what.slice, std::nullopt}));
  auto top = what.units.empty() ? std::nullopt : cgroup2_mount();
  for (const auto& unit : what.units)
    if (top) add(members_of_cgroup(*top + unit));
  std::erase_if(all, [](const auto& p) { return !p.alive(); });
  std::ranges::sort(all, {}, &process_stat::started);
  all.resize(std::min(all.size(), watched_processes_ < max_watched_here / 2 ? max_watched : max_watched_in_need));
  return all;
}

// True: there were some. Of whom it cannot be told lives. The like of one that has ended are originals no more: the
// same program, and children of the same original. If the service is well they are its workers, and would each cost a
// monitor.
static bool drop_the_dead(std::vector<process_stat>& originals) {
  auto before = originals;
  for (const auto& p : before) {
    auto now = stat_of(p.pid);
    if (!now || (*now && (*now)->same_process(p) && (*now)->alive())) continue;
    bool has_master = std::ranges::count(before, p.parent, &process_stat::pid) > 0;
    std::erase_if(originals, [&](const process_stat& other) {
      return other.same_process(p) || (has_master && other.parent == p.parent && other.program == p.program);
    });
  }
  return originals.size() < before.size();
}

void process_runner::begin_watch(const watched& what, gone on_end) {
  auto& one = watched_[what.slice];
  watched_processes_ -= one.processes.size();
  one.processes.clear();
  auto there = what.originals_only && !what.anew ? one.originals : oldest_of(what);
  if (what.anew) one.originals = there;
  for (const auto& p : there) {
    if (watched_processes_ + one.processes.size() >= max_watched_here) break;
    descriptor pidfd{static_cast<int>(::syscall(SYS_pidfd_open, p.pid, 0))};
    if (!pidfd) continue;
    auto now = stat_of(p.pid);
    if (!now || !*now || !(*now)->same_process(p)) continue; // the number is another's by now
    auto fd = pidfd.get();
    one.processes.push_back({std::move(pidfd), nullptr});
    one.processes.back().ended =
        std::make_unique<loop::readable_watch>(loop_, fd, [this, slice = what.slice] { watched_one_ended(slice); });
  }
  watched_processes_ += one.processes.size();
  one.on_end = std::move(on_end);
  // After the pidfds are open, so that none ends in between.
  if (drop_the_dead(one.originals)) return tell_of_end(one, generation::original);
  if (what.originals_only) return;
  // What its start has left running may have ended before this first watch.
  const auto left = leftovers_.lower_bound({what.slice, {}});
  const bool was_started = what.anew && enclosure_->exact() && left != leftovers_.end() && left->slice == what.slice;
  bool had_some = std::exchange(one.had_some, !one.processes.empty()) || was_started;
  if (one.had_some) return;
  if (had_some) tell_of_end(one, generation::later);
  watched_.erase(what.slice);
}

void process_runner::watched_one_ended(std::string slice) { // not the watcher's: that is gone in a moment
  auto& one = watched_.at(slice);
  tell_of_end(one, drop_the_dead(one.originals) ? generation::original : generation::later);
}

void process_runner::tell_of_end(watched_service& one, generation of) {
  watched_processes_ -= one.processes.size();
  one.processes.clear(); // the watcher that may have called with them
  if (auto on_end = std::exchange(one.on_end, {})) on_end(of);
}

} // namespace troupe::agents

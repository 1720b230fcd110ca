// How far a node had read the log when it began to stop by itself what it holds. It cannot heed what came later.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace troupe::sim {

class last_read {
public:
  void reached(machine_index who, log_index index) { read_[who] = std::max(read_[who], index); }

  void fact(log_index index, const command::command& what) {
    if (const auto* away = std::get_if<command::detach>(&what.what)) last_word_[machine_of(away->node)] = index;
  }

  // A daemon that ends in order has written down what it had read by its last word. Another one reads again what its
  // journal has.
  void see(const truth_event& event) {
    if (event.kind != truth_kind::daemon_down) return;
    if (auto word = last_word_.extract(event.machine))
      read_[event.machine] = std::min(read_[event.machine], word.mapped());
    if (event.cause != truth_cause::left) read_.erase(event.machine);
  }

  void logged(const log_line& line) {
    auto kind = line.signal.kind;
    // Without its journal it reads the log from the beginning, and its executor may be anywhere in that.
    if (kind == env::log_kind::journal_discarded) begins_anew_.insert(line.machine);
    if (kind == env::log_kind::leave_failed) last_word_[line.machine] = read_[line.machine];
    if (kind == env::log_kind::joined) begins_anew_.erase(line.machine);
    if (begins_self_stop(kind) || kind == env::log_kind::leave_failed)
      when_alone_[line.machine] = begins_anew_.contains(line.machine) ? log_index{} : read_[line.machine];
  }

  [[nodiscard]] bool knew(machine_index who, log_index index) const {
    auto found = when_alone_.find(who);
    return found == when_alone_.end() || index <= found->second;
  }

private:
  std::map<machine_index, log_index> read_, when_alone_, last_word_;
  std::set<machine_index> begins_anew_;
};

} // namespace troupe::sim

#include "actors/cluster/requests/restart_steps.hpp"

#include "actors/cluster/operations/progress_directives.hpp"
#include "actors/cluster/requests/restarts.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace restart_detail {

using command::restart_instance, command::restart_progress, command::restart_state;

// Returns false when it is complete.
bool advance_one(const state& s, restart_progress& p) {
  note_restart_progress(s, p);
  if (p.state != restart_state::running || std::ranges::any_of(p.remaining, &restart_instance::due)) return true;
  if (first_not_back(s, p) != nullptr) return true;
  if (p.remaining.empty()) return false;
  take_restart_step(s, p);
  return true;
}

// Its directive only shows the progress of an operation.
bool has_operation(const state& s, const directive_key& key) {
  return open_operation_behind(s, key) != nullptr;
}

} // namespace restart_detail

void rules::advance_restarts(transaction& t) {
  using namespace restart_detail;
  for (const auto& key : all_restarts(t.now())) {
    if (progress_of(t.now(), key).state != restart_state::running || has_operation(t.now(), key)) continue;
    auto record = t.now().find(key)->value;
    if (advance_one(t.now(), *record.restart))
      t.put(key, std::move(record));
    else
      t.erase(key);
  }
}

} // namespace troupe::cluster

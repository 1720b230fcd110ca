// Retries that depend on the leader's clock: of a failed stop, and of a start during which nodes were lost.
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

bool situation::retries_stop(const cluster::holder_key& key) const {
  const auto found = context_.stop_retries.find(key);
  return found != context_.stop_retries.end() && found->second == s_.version_of(key);
}

std::optional<wait> situation::lost_start_waits(const command::cell& at, config::action action) const {
  const auto until = context_.now ? cluster::lost_start_pause(s_, at, action) : std::nullopt;
  if (until && context_.now < until) return wait{at, hold::serial, {}, {}, until};
  if (auto other = cluster::suspect_in_progress(s_, at, action)) return wait{at, hold::serial, *other, {}};
  return std::nullopt;
}

bool readiness::set_stop_retries(const std::map<cluster::holder_key, log_index>& due) {
  if (due == context_.stop_retries) return false;
  for (const auto& [key, version] : context_.stop_retries) dirty_.insert(key.resource);
  for (const auto& [key, version] : due) dirty_.insert(key.resource);
  context_.stop_retries = due;
  return true;
}

void readiness::set_time(stamp now) {
  context_.now = now;
  if (!pause_ends_ || now < *pause_ends_) return;
  pause_ends_.reset();
  for (const auto& [name, waits] : waiting_) dirty_.insert(name);
}

void readiness::note_pauses(const advice& given) {
  for (const auto& w : given.waits)
    if ((w.why == hold::serial || w.why == hold::demotion_notice) && w.until)
      pause_ends_ = std::min(pause_ends_.value_or(*w.until), *w.until);
}

} // namespace troupe::supervisor

#include "tools/sim/machines/replicated_database.hpp"

#include "tools/sim/scenarios/dice.hpp"

#include <algorithm>

namespace troupe::sim {

namespace database_detail {

constexpr duration tick_time = std::chrono::milliseconds{100}; // the client writes one commit in each
constexpr std::size_t max_waiting_commits = 3;                 // the client's connections
constexpr std::uint64_t ticks_to_rewind = 15;                  // on average

bool is_prefix(const commit_log& part, const commit_log& whole) {
  return part.empty() || contains(whole, {part.size(), part.back()});
}

void cut_back(database_server& server, std::size_t position) {
  if (std::exchange(server.is_intact, false) || server.log.size() > server.acknowledged.size())
    server.acknowledged = server.log;
  server.log.resize(position);
  server.applied = std::min(server.applied, position);
}

} // namespace database_detail

bool contains(const commit_log& log, const commit& wanted) {
  return wanted.position == 0 || (wanted.position <= log.size() && log[wanted.position - 1] == wanted.id);
}

replicated_database::replicated_database(kernel& k, const std::string& resource)
  : kernel_(k)
  , random_(k.random_for("database " + resource))
  , servers_(k.machine_count()) {
  tick();
}

void replicated_database::see(const truth_event& event) {
  auto& server = on(event.machine);
  if (event.kind == truth_kind::service_started) server.runs = true;
  if (event.kind == truth_kind::demoted) server.is_primary = false;
  if (event.kind == truth_kind::service_stopped) {
    database_detail::cut_back(server, server.applied);
    server.runs = server.is_primary = server.is_connected = false;
    server.source.reset();
  }
  if (event.kind == truth_kind::promoted) {
    server.is_primary = server.waits = true;
    server.applied = server.confirmed = server.log.size();
    server.is_connected = false;
    server.source.reset();
  }
}

std::vector<machine_index> replicated_database::primaries() const {
  std::vector<machine_index> found;
  for (machine_index m{0}; m.value < servers_.size(); ++m.value)
    if (on(m).is_primary) found.push_back(m);
  return found;
}

std::vector<machine_index> replicated_database::connected_to(machine_index primary) const {
  std::vector<machine_index> found;
  for (machine_index m{0}; m.value < servers_.size(); ++m.value)
    if (on(m).is_connected && on(m).source == primary) found.push_back(m);
  return found;
}

void replicated_database::tick() {
  for (machine_index m{0}; m.value < servers_.size(); ++m.value) {
    on(m).is_connected = false;
    if (on(m).runs && kernel_.answers(m)) on(m).is_primary ? write(m) : replicate(m);
  }
  kernel_.after(database_detail::tick_time, kernel_.world(), [this] { tick(); });
}

void replicated_database::write(machine_index primary) {
  auto& server = on(primary);
  if (server.log.size() < server.confirmed + database_detail::max_waiting_commits) server.log.push_back(++newest_id_);
  server.applied = server.log.size();
  if (!server.waits) confirm(server, server.log.size());
}

bool replicated_database::reaches_source(machine_index replica) const {
  const auto source = on(replica).source;
  return source && on(*source).is_primary && kernel_.answers(*source) && !kernel_.faults().link(replica, *source).cut &&
         !kernel_.faults().link(*source, replica).cut;
}

// A replica skips steps at random, so the copies of a healthy database differ by a few commits.
void replicated_database::replicate(machine_index replica) {
  using namespace database_detail;
  auto& server = on(replica);
  if (kernel_.now() >= server.applies_from && one_in(random_, 2)) server.applied = server.log.size();
  if (!reaches_source(replica)) return;
  auto& primary = on(*server.source);
  if (!is_prefix(server.log, primary.log)) {
    const auto fork = std::ranges::mismatch(server.log, primary.log).in1 - server.log.begin();
    if (one_in(random_, ticks_to_rewind)) cut_back(server, static_cast<std::size_t>(fork));
    return;
  }
  server.is_connected = true;
  server.followed = server.source_promotion;
  if (kernel_.now() < server.receives_from || one_in(random_, 2)) return;
  server.log.insert(server.log.end(), primary.log.begin() + std::ssize(server.log), primary.log.end());
  server.is_intact = true;
  server.acknowledged.clear();
  confirm(primary, server.log.size());
}

void replicated_database::confirm(database_server& primary, std::size_t position) {
  if (position <= primary.confirmed) return;
  primary.confirmed = position;
  last_confirmed_ = {position, primary.log[position - 1]};
  confirmed_at_ = kernel_.now();
}

} // namespace troupe::sim

#include "tools/postgresql/replica.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/postgresql/data_directory.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/limits.hpp"
#include "tools/postgresql/rebuild.hpp"
#include "tools/postgresql/server.hpp"
#include "tools/postgresql/server_files.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::postgresql {

namespace replica_detail {

using agent_call::monotonic_now, agent_call::wait_until;

constexpr duration compare_again_after = 5s; // without streaming
constexpr duration failover_time = 30s;      // for which a primary that does not answer is no obstacle
constexpr duration recovery_patience = 2s;   // of a monitor
constexpr duration answer_within = 5s;       // so that a server that hangs does not hold up a failover

// The server pauses its recovery when the primary has higher limits, and would end if it were resumed.
void restart_if_limits_are_low(instance& self, session& db) {
  if (db.rows("SELECT pg_is_wal_replay_paused()", answer_within).at(0).at(0) != "t") return;
  const auto is_low = [&](const auto& limit) {
    return db.number(fmt::format("SELECT current_setting('{}')", limit.first)) < limit.second;
  };
  if (std::ranges::none_of(needed_limits(self.set), is_low)) return;
  stop_server(self.set, self.set.deadline);
  start_server(self, 0s);
  throw fault("the server is restarting with the higher limits of the primary");
}

// Ends the replication, and waits until all that was received is applied. Until then, the server reports too low a
// position after a restart. A reader can delay that by max_standby_streaming_delay.
bool apply_all(instance& self, session& db, instant deadline, bool ends_readers) {
  constexpr auto is_idle = "SELECT current_setting('primary_conninfo') = '' AND count(*) = 1 AND "
                           "bool_and(wait_event = 'RecoveryRetrieveRetryInterval') FROM pg_stat_activity "
                           "WHERE backend_type IN ('startup', 'walreceiver')";
  self.known.source.clear();
  for (const char* name : {"primary_conninfo", "recovery_min_apply_delay"}) remove_override(self.set, name);
  apply_settings(self);
  restart_if_limits_are_low(self, db);
  db.rows("SELECT pg_wal_replay_resume()", answer_within);
  const auto readers_end_at = monotonic_now() + 100ms;
  return wait_until(deadline, [&] {
    if (db.rows(is_idle, answer_within).at(0).at(0) == "t") return true;
    restart_if_limits_are_low(self, db);
    if (ends_readers && monotonic_now() > readers_end_at)
      db.rows("SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
              "WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()",
              answer_within);
    return false;
  });
}

lsn applied(session& db) {
  return db.number("SELECT pg_last_wal_replay_lsn() - '0/0'");
}

// Only a replication connection tells the timeline of a replica.
local_copy describe_own(const instance& self, session& db) {
  const auto& set = self.set;
  const auto identity = session(local_conninfo(set) + " replication=database").rows("IDENTIFY_SYSTEM").at(0);
  return {parse_integer(identity.at(0)).value(), parse_integer<std::uint32_t>(identity.at(1)).value(), applied(db),
          read_text(set.data / "pg_wal" / history_file(newest_timeline(set))),
          origin_of(set).value_or(origin{}).last_break == self.record.last_break};
}

void follow(instance& self, session& db) {
  auto& known = self.known;
  if (!apply_all(self, db, self.set.began + recovery_patience, false)) {
    known.activity = "recovering";
    return known.obstacle.clear();
  }
  const auto own = describe_own(self, db);
  const auto fix = needed_repair(own, describe_primary(self, newest_timeline(self.set)));
  if (fix.needed != repair::kind::none) return begin_rebuild(self, fix, own.end);
  record_origin(self.set, self.set.data, {self.record.promotion, self.record.last_break});
  known = {.has_server = true, .source = source_of(self), .streamed_at = milliseconds_from_now()};
  apply_settings(self);
}

// A replica that stays disconnected is compared again, because the primary may have removed the WAL that it needs.
bool is_following(instance& self, session& db) {
  auto& known = self.known;
  if (known.source != source_of(self) || remove_override(self.set, "primary_conninfo")) return false;
  if (db.holds("EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')"))
    known.streamed_at = milliseconds_from_now();
  return known.streamed_at > milliseconds_from_now(-compare_again_after);
}

void keep_following(instance& self) {
  auto& known = self.known;
  if (known.has_server && !await_connections(self.set, self.set.began + recovery_patience)) {
    known.activity = "recovering";
    return;
  }
  // This also shows whether the server hangs.
  auto db = known.has_server ? std::optional(connect_locally(self.set)) : std::nullopt;
  if (db) restart_if_limits_are_low(self, *db);
  if (self.record.primary.empty() || self.record.primary == self.set.node) return known.obstacle.clear();
  if (known.retry_at > milliseconds_from_now()) return;
  if (!db) return begin_rebuild(self, {repair::kind::copy, "this node has no copy"}, 0);
  if (!is_following(self, *db)) return follow(self, *db);
  known.obstacle.clear();
}

} // namespace replica_detail

void print_position(instance& self) {
  using namespace replica_detail;
  const auto& [set, record, known] = self;
  const bool is_new_node = !record.exists() && set.node != set.first_primary;
  if (is_new_node && !has_user_data(set)) return fmt::print("troupe-position: 0\n");
  if (is_rebuilding(set)) throw fault("its data is being replaced");
  if (!known.has_server)
    throw fault(has_user_data(set) ? set.data.string() + " has data that the cluster does not know"
                                   : "it has no copy of the data");
  // A server that is still recovering must not hold up the others. The call is repeated.
  if (!await_connections(set, set.began + answer_within)) throw fault("the server is still recovering");
  if (!is_own_server(set)) throw fault("the server was started outside the cluster");
  session db(local_conninfo(set) + " connect_timeout=5 replication=database"); // readers may have all other connections
  if (!apply_all(self, db, set.deadline - 1s, true)) throw fault("the server is still applying its WAL");
  fmt::print("troupe-position: {}\n", applied(db));
  if (is_new_node) throw fault("its data cannot be compared without the cluster's record");
  if (record.exists() && origin_of(set).value_or(origin{}).promotion != record.promotion)
    throw fault("it has not followed the last primary");
}

// A server that runs has not failed, even if it cannot follow.
void monitor_replica(instance& self) {
  self.known.activity.clear();
  self.known.percent = -1;
  write_settings(self);
  try {
    replica_detail::keep_following(self);
  } catch (const std::exception& e) {
    if (self.known.has_server && !server_pid(self.set)) throw;
    const auto streamed_at = self.known.streamed_at;
    if (streamed_at == 0 || streamed_at < milliseconds_from_now(-replica_detail::failover_time))
      self.known.obstacle = e.what();
  }
  if (self.known.worker >= 0) self.save();
}

} // namespace troupe::postgresql

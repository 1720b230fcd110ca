#include "tools/postgresql/primary.hpp"

#include "messages/types/digest.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/postgresql/data_directory.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/rebuild.hpp"
#include "tools/postgresql/server.hpp"
#include "tools/postgresql/server_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>

namespace troupe::postgresql {

namespace primary_detail {

using agent_call::monotonic_now, agent_call::wait_until;

constexpr duration drop_after = 10s;    // a member that has made no progress
constexpr duration time_to_follow = 3s; // for which the commits of a new primary wait for the first replica
constexpr duration time_to_keep_up = 300ms;
constexpr duration monitor_patience = 1s;   // what takes longer is left to the next monitor
constexpr duration shutdown_patience = 10s; // it waits for each WAL sender, also that of a backup client that hangs
constexpr const char* flushed_sql = "SELECT pg_current_wal_flush_lsn() - '0/0'";

void set_names(memory& known, const node_set& named, bool waits) {
  if (named != known.named) known.mark = 0;
  known.named = named;
  known.waits = waits;
  if (!named.empty() || waits) return;
  known.needs_checkpoint = true;
  known.checkpoint_from = 0;
}

// The replicas take their names only after a comparison, so all of them can be named at once. After a break they need a
// new copy or are far behind, and nothing waits for them.
void begin_promotion(instance& self) {
  auto& [set, record, known] = self;
  record_origin(set, set.data, {record.promotion, record.last_break});
  const auto expected = record.promotion == record.last_break ? node_set{} : record.others;
  known = {.has_server = true, .promotion = record.promotion, .needs_checkpoint = !known.waits};
  for (const auto& node : expected) known.replicas[node].counts_until = milliseconds_from_now(time_to_follow);
  set_names(known, expected, set.needs_replica);
  remove_override(set, "synchronous_standby_names");
  apply_settings(self);
}

// The role can read the data directory, as pg_rewind needs.
void keep_role(instance& self, session& db) {
  const auto digest = [&] {
    const auto role = db.value(
        fmt::format("SELECT max((rolcanlogin, rolreplication, rolpassword)::text) FROM pg_authid WHERE rolname = '{}'",
                    replication_role));
    return to_hex(digest_of({view_of(self.set.password), view_of(role)}));
  };
  if (self.known.role_password == digest()) return;
  if (!db.holds(fmt::format("to_regrole('{}') IS NOT NULL", replication_role)))
    db.rows(fmt::format("CREATE ROLE {}", replication_role));
  db.rows("SET log_statement = none; SET log_min_duration_statement = -1; SET log_min_error_statement = panic");
  db.rows(fmt::format("ALTER ROLE {0} LOGIN REPLICATION PASSWORD '{1}'; GRANT CONNECT ON DATABASE postgres TO {0}; "
                      "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), "
                      "pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO {0}",
                      replication_role, db.scram_verifier(self.set.password)));
  self.known.role_password = digest();
  self.save();
}

// It can outlast the action.
void request_checkpoint(const settings& set, session& db) {
  if (!db.holds("EXISTS (SELECT FROM pg_stat_activity WHERE application_name = 'troupe-checkpoint')"))
    connect_locally(set, "troupe-checkpoint").send("CHECKPOINT");
}

struct sender {
  lsn flushed = 0, applied = 0;
};

// By node. A replica that has just reconnected can have two.
std::map<std::string, sender> senders_of(const instance& self, session& db) {
  std::map<std::string, sender> out;
  for (const auto& each : db.rows("SELECT application_name, flush_lsn - '0/0', coalesce(replay_lsn - '0/0', 0) "
                                  "FROM pg_stat_replication WHERE flush_lsn IS NOT NULL ORDER BY flush_lsn"))
    for (const auto& node : self.record.others)
      if (each[0] == application_name(self.known.promotion, node))
        out[node] = {parse_integer(each[1]).value(), parse_integer(each[2]).value()};
  return out;
}

sync_view observe(instance& self, session& db) {
  auto& [set, record, known] = self;
  const auto position = db.number(flushed_sql);
  const bool is_new = known.last_position == 0 && !known.named.empty();
  std::map<std::string, sender> senders;
  wait_until(monotonic_now() + (is_new ? monitor_patience : time_to_keep_up), [&] {
    senders = senders_of(self, db);
    return (!is_new || senders.size() == record.others.size()) &&
           std::ranges::all_of(senders, [&](const auto& each) { return each.second.applied >= position; });
  });
  const auto earlier = std::exchange(known.last_position, position);
  sync_view view{record.members, known.named, {}, {}, known.is_void, set.needs_replica};
  std::erase_if(known.replicas, [&](const auto& each) { return !record.others.contains(each.first); });
  for (const auto& [node, now] : senders) {
    fmt::print("troupe-lag: {} {} bytes\n", node, position - std::min(position, now.applied));
    if (now.flushed >= (earlier != 0 ? earlier : position)) view.current.insert(node);
    auto& progress = known.replicas[node];
    if (view.current.contains(node) || now.flushed > progress.flushed)
      progress = {now.flushed, milliseconds_from_now(drop_after)};
  }
  for (const auto& [node, progress] : known.replicas)
    if (progress.counts_until > milliseconds_from_now()) view.recent.insert(node);
  return view;
}

// Each WAL sender reads the setting by itself.
bool has_names(const memory& known, session& db) {
  const auto names = standby_names(known.promotion, known.named, known.waits);
  return db.holds(fmt::format("current_setting('synchronous_standby_names') = '{0}' AND NOT EXISTS (SELECT FROM "
                              "pg_stat_replication WHERE sync_priority > 0 AND "
                              "strpos('{0}', '\"' || application_name || '\"') = 0)",
                              names));
}

// Commits begin to wait only when the checkpointer has read the setting. A checkpoint that began later shows that.
bool commits_wait(instance& self, session& db) {
  auto& known = self.known;
  if (!known.needs_checkpoint) return true;
  if (known.checkpoint_from == 0) known.checkpoint_from = db.number("SELECT pg_create_restore_point('troupe') - '0/0'");
  known.needs_checkpoint = !wait_until(monotonic_now() + monitor_patience, [&] {
    if (db.number("SELECT redo_lsn - '0/0' FROM pg_control_checkpoint()") >= known.checkpoint_from) return true;
    request_checkpoint(self.set, db);
    return false;
  });
  return !known.needs_checkpoint;
}

bool is_proven(instance& self, session& db) {
  auto& known = self.known;
  if (!wait_until(monotonic_now() + monitor_patience, [&] { return has_names(known, db); }) || !commits_wait(self, db))
    return false;
  if (known.mark == 0) known.mark = db.number(flushed_sql);
  return wait_until(monotonic_now() + time_to_keep_up, [&] {
    return std::ranges::any_of(senders_of(self, db), [&](const auto& each) {
      return known.named.contains(each.first) && each.second.flushed >= known.mark;
    });
  });
}

// Empty if commits are confirmed, or will be within seconds.
std::string why_commits_block(const instance& self, session& db, const sync_view& view, const sync_step& step) {
  if (step.request || !view.recorded || !view.recent.empty()) return {};
  if (self.set.needs_replica) return "it has no replica, and min_copies is 2. Bring a replica back, or set it to 1";
  if (wait_until(monotonic_now() + monitor_patience, [&] { return has_names(self.known, db); })) return {};
  return "it waits for a replica that has left, because it cannot reload its configuration. See the server's log";
}

void follow_replicas(instance& self, session& db) {
  auto& [set, record, known] = self;
  if (remove_override(set, "synchronous_standby_names")) {
    self.log("removed synchronous_standby_names from postgresql.auto.conf, because the cluster sets it");
    known.is_void = known.needs_checkpoint = true;
    known.checkpoint_from = known.mark = 0;
  }
  if (record.members == node_set{}) known.is_void = false;
  const auto view = observe(self, db);
  const auto step = next_step(view);
  set_names(known, step.named, set.needs_replica);
  self.save();
  if (write_settings(self) || !has_names(known, db)) apply_settings(self);
  const bool may_request = step.request && (!step.needs_proof || is_proven(self, db));
  known.obstacle = why_commits_block(self, db, view, step);
  self.save();
  if (may_request) fmt::print("troupe-sync-set: {} {}\n", set.node, join_names(*step.request, " "));
}

} // namespace primary_detail

void promote(instance& self) {
  using namespace primary_detail;
  const auto& set = self.set;
  if (is_rebuilding(set) || fs::exists(rewind_marker(set)) || !has_data(set))
    throw fault("this node has no usable copy of the data. Promote another one");
  if (self.known.has_server && is_standby(set) && (has_raised_limits(set) || !is_own_server(set))) {
    stop_server(set, set.deadline);
    self.known.has_server = false;
  }
  if (!self.known.has_server) {
    require_no_other_server(set);
    start_for_promotion(self);
  }
  begin_promotion(self);
  if (is_standby(set)) {
    wait_until(set.deadline, [&] {
      const auto pid = server_pid(set);
      if (!pid || !is_standby(set)) return true;
      replace_text(set.data / "promote", "", durability::until_boot);
      ::kill(*pid, SIGUSR1);
      return false;
    });
  }
  if (!await_connections(set, set.deadline)) throw fault("the server is still recovering");
  auto db = connect_locally(set);
  if (!wait_until(set.deadline, [&] { return !db.holds("pg_is_in_recovery()"); }))
    throw fault("the server is still recovering");
  fs::remove(set.data / "promote");
  // Another promotion may have chosen the same timeline, at the same position.
  const auto history = set.data / "pg_wal" / history_file(newest_timeline(set));
  if (const auto text = read_text(history), tag = "# promotion " + self.record.promotion + "\n"; !text.ends_with(tag))
    replace_text(history, text + tag, durability::synced);
  keep_role(self, db);
  export_configuration(set);
  request_checkpoint(set, db); // pg_rewind learns the timeline from it
}

// The first checkpoint shortens the one of the shutdown, during which no client is served.
void demote(instance& self) {
  const auto& set = self.set;
  if (!server_pid(set) || (is_standby(set) && self.known.promotion.empty())) return;
  try {
    session(local_conninfo(set) + " connect_timeout=2")
        .rows("CHECKPOINT", std::min<duration>(10s, (set.deadline - set.began) / 4));
  } catch (const fault& e) {
    self.log(std::string("no checkpoint before the demotion: ") + e.what());
  }
  stop_server(set, set.deadline - 2s, primary_detail::shutdown_patience);
  self.known = {};
  start_server(self, 0s);
}

void monitor_primary(instance& self) {
  using namespace primary_detail;
  const auto& set = self.set;
  std::optional<session> db;
  try {
    db = connect_locally(set);
  } catch (const fault& e) {
    // All connections may be taken. That is no reason for a failover.
    if (ping(local_conninfo(set)) == readiness::accepts) return self.log(std::string("cannot monitor: ") + e.what());
    throw;
  }
  if (self.record.last_primary != set.node) return;
  if (self.known.promotion != self.record.promotion) begin_promotion(self); // the cluster has adopted this primary
  follow_replicas(self, *db);
  try {
    keep_role(self, *db);
    export_configuration(set);
  } catch (const std::exception& e) {
    self.log(std::string("cannot prepare for new replicas: ") + e.what());
  }
}

} // namespace troupe::postgresql

#include "tools/postgresql/rebuild.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_call/clock.hpp"
#include "tools/postgresql/data_directory.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/programs.hpp"
#include "tools/postgresql/server.hpp"
#include "tools/postgresql/server_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace troupe::postgresql {

namespace rebuild_detail {

using agent_call::monotonic_now, agent_call::wait_until;

constexpr duration first_retry = 2s, longest_retry = 1min;
constexpr duration stop_within = 10min, checkpoint_within = 30min;
constexpr duration remote_answer_within = 5s;

// A dead primary is noticed within 5 seconds.
std::string remote_conninfo(const instance& self) {
  return fmt::format("host={} port={} user={} passfile={} connect_timeout=2 keepalives_idle=2 keepalives_interval=1 "
                     "tcp_user_timeout=5000 gssencmode=disable",
                     self.record.primary_address, self.set.port, replication_role, password_file(self.set).string());
}

// Commits that wait for this replica may have taken all ordinary connections.
session connect_to_primary(const instance& self) {
  return session(remote_conninfo(self) + " dbname=postgres replication=database");
}

// The descriptor, or -1 while a rebuild has the lock.
int lock_rebuild(const settings& set) {
  const int file = ::open((set.runtime / "rebuild.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) throw fault("cannot write to " + set.runtime.string());
  if (::flock(file, LOCK_EX | LOCK_NB) == 0) return file;
  ::close(file);
  return -1;
}

class worker {
public:
  explicit worker(instance& self)
    : self_(self)
    , set_(self.set) {}

  void run(const repair& fix, lsn end) {
    self_.known.worker = ::getpid();
    self_.save();
    try {
      if (fix.needed != repair::kind::rewind || !rewind(fix, end)) copy(fix.why);
      self_.known = {.has_server = true, .source = self_.known.source, .streamed_at = milliseconds_from_now()};
    } catch (const std::exception& e) {
      self_.log(std::string("cannot become a replica: ") + e.what());
      auto& known = self_.known;
      known.obstacle = e.what();
      known.activity.clear();
      known.percent = -1;
      known.retry_pause = std::clamp(2 * known.retry_pause, first_retry / 1ms, longest_retry / 1ms);
      known.retry_at = milliseconds_from_now() + known.retry_pause;
    }
    self_.save();
  }

private:
  // The obstacle of the last attempt is shown until this one has come further.
  void show(const char* activity, int percent = -1) {
    self_.known.obstacle.clear();
    self_.known.activity = activity;
    self_.known.percent = percent;
    self_.save();
  }

  // Both programs print "1024/4096 kB (25%)".
  void run_with_progress(const char* activity, const command_line& command) {
    run_program(command, [&](const std::string& line) {
      std::uint64_t done = 0, total = 0;
      if (std::sscanf(line.c_str(), "%lu/%lu kB", &done, &total) != 2) return self_.log(line);
      show(activity, static_cast<int>(100 * std::min(done, total) / std::max<std::uint64_t>(total, 1)));
      if (command[0].ends_with("pg_rewind")) return;
      self_.known.copy_size = total << 10U;
      require_room((total - std::min(done, total)) << 10U);
    });
  }

  void require_room(std::uint64_t bytes) const {
    if (const auto room = free_room(set_); room < bytes + spare_room)
      throw fault(fmt::format("{} needs {} more free space. Free it, or enlarge the filesystem",
                              set_.data.parent_path().string(), size_text(bytes + spare_room - room + (1U << 20U))));
  }

  void stop() {
    if (!std::exchange(self_.known.has_server, false)) return require_no_other_server(set_);
    self_.save();
    stop_server(set_, monotonic_now() + stop_within);
  }

  void start_as_replica() {
    self_.known.source = source_of(self_);
    start_server(self_, 0s);
  }

  // pg_rewind deletes these files.
  void keep_wal(lsn from, lsn to, std::uint64_t segment_size) const {
    const auto draft = set_.beside_data("wal-new");
    fs::remove_all(draft);
    require_room(to - from + 2 * segment_size);
    fs::create_directory(draft);
    for (const auto& each : fs::directory_iterator(set_.data / "pg_wal")) {
      const auto name = each.path().filename();
      const auto begin = segment_begin(name.string(), segment_size);
      if (name.extension() != ".history" && !(begin && *begin + segment_size > from && *begin < to)) continue;
      fs::copy_file(each, draft / name);
      sync_path(draft / name);
    }
    sync_path(draft);
    fs::rename(draft, next_kept_path(set_, "wal"));
    const auto all = kept_paths(set_, "wal");
    for (std::size_t i = 0; i + max_kept_wal < all.size(); ++i) fs::remove_all(all[i]);
  }

  // Until the primary has made a checkpoint on its timeline, pg_rewind succeeds and does nothing.
  std::uint64_t await_checkpoint() const {
    auto primary = connect_to_primary(self_);
    const auto has_checkpoint = [&] {
      return primary.holds("timeline_id = ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int "
                           "FROM pg_control_checkpoint()");
    };
    if (!wait_until(monotonic_now() + checkpoint_within, has_checkpoint))
      throw fault("the primary has made no checkpoint since its promotion");
    return primary.number("SELECT bytes_per_wal_segment FROM pg_control_init()");
  }

  // pg_rewind also succeeds if the primary lacks the WAL that the recovery needs.
  void require_wal_for_recovery() const {
    const auto label = read_text(set_.data / "backup_label");
    const auto words = split_fields(label, " \n"); // START WAL LOCATION: 0/2000028
    const auto from = words.size() > 3 ? parse_lsn(words[3]) : std::nullopt;
    if (!from) throw fault("pg_rewind has changed nothing");
    if (*from < describe_primary(self_, 1).oldest) throw fault("the primary no longer has the WAL that it needs");
  }

  // False: the data directory is useless now.
  bool rewind(const repair& fix, lsn end) {
    self_.log("rewinding, because " + fix.why);
    keep_wal(fix.fork, end, await_checkpoint());
    show("rewinding");
    stop();
    replace_text(rewind_marker(set_), "", durability::synced);
    try {
      run_with_progress("rewinding",
                        {set_.bindir / "pg_rewind", "--progress", "--no-ensure-shutdown", "--target-pgdata", set_.data,
                         "--source-server", remote_conninfo(self_) + " dbname=postgres"});
      require_wal_for_recovery();
      record_origin(set_, set_.data, {self_.record.promotion, self_.record.last_break});
      start_as_replica();
      show("recovering");
      while (!await_connections(set_, monotonic_now() + 1s)) require_primary();
    } catch (const std::exception& e) {
      self_.log(std::string("the rewind has failed: ") + e.what());
      stop();
      return false;
    }
    fs::remove(rewind_marker(set_));
    sync_path(set_.data.parent_path());
    return true;
  }

  void require_primary() const { std::ignore = describe_primary(self_, 1); }

  // True: it is a copy of the same database that was made by hand, so it is compared like any other.
  bool adopts_data() {
    if (!has_data(set_) || fs::exists(rewind_marker(set_))) return false;
    const bool is_same = system_identifier(set_) == describe_primary(self_, 1).system;
    if (!is_same && has_user_data(set_))
      throw fault(set_.data.string() + " has another database. Stop its server, and move the directory away");
    if (!is_same || self_.known.has_server) return false;
    require_no_other_server(set_);
    record_origin(set_, set_.data, origin_of(set_).value_or(origin{}));
    start_server(self_, 0s);
    return true;
  }

  [[nodiscard]] bool has_old_directory() const { return fs::exists(set_.data) && !fs::is_empty(set_.data); }

  void copy(const std::string& why) {
    if (adopts_data()) return;
    const auto fresh = set_.beside_data("new");
    fs::remove_all(fresh);
    if (const auto kept = kept_paths(set_, "kept"); has_old_directory() && kept.size() >= max_kept_directories)
      throw fault(fmt::format("it needs a new copy, and keeps {} earlier ones. Delete one, such as {}", kept.size(),
                              kept.front().string()));
    require_room(self_.known.copy_size);
    self_.log("copying the primary's data, because " + why);
    self_.known.activity = "copying";
    self_.save();
    try {
      run_with_progress("copying", {set_.bindir / "pg_basebackup", "--progress", "--checkpoint=fast", "--no-manifest",
                                    "--no-password", "--pgdata", fresh, "--dbname", remote_conninfo(self_)});
      record_origin(set_, fresh, {self_.record.promotion, self_.record.last_break});
      replace_text(fresh / "standby.signal", "", durability::synced);
      stop();
      import_configuration(set_, fresh);
    } catch (...) {
      std::error_code left; // the next attempt removes the rest
      fs::remove_all(fresh, left);
      throw;
    }
    if (has_old_directory()) fs::rename(set_.data, next_kept_path(set_, "kept"));
    sync_path(set_.data.parent_path());
    fs::remove(rewind_marker(set_));
    fs::rename(fresh, set_.data);
    sync_path(set_.data.parent_path());
    start_as_replica();
  }

  instance& self_;
  const settings& set_;
};

} // namespace rebuild_detail

// A graceful shutdown of the primary waits for its WAL senders, until they time out.
std::string source_of(const instance& self) {
  return fmt::format("{} application_name={} options=--wal_sender_timeout=5s", rebuild_detail::remote_conninfo(self),
                     application_name(self.record.promotion, self.set.node));
}

// pg_walfile_name() fails on a server that is no primary.
primary_copy describe_primary(const instance& self, std::uint32_t timeline) {
  using namespace rebuild_detail;
  const auto history = [](const std::string& name) {
    return fmt::format("convert_from(pg_read_binary_file('pg_wal/' || {}, 0, 1e8::bigint, true), 'SQL_ASCII')", name);
  };
  try {
    const auto found =
        connect_to_primary(self)
            .rows(
                fmt::format("SELECT system_identifier, timeline, pg_current_wal_lsn() - '0/0', bytes_per_wal_segment, "
                            "(SELECT file FROM pg_ls_dir('pg_wal', false, false) AS file WHERE length(file) = 24 "
                            "ORDER BY right(file, 16) COLLATE \"C\" LIMIT 1), {}, {} FROM pg_control_system(), "
                            "pg_control_init(), left(pg_walfile_name(pg_current_wal_lsn()), 8) AS timeline",
                            history("timeline || '.history'"), history("'" + history_file(timeline) + "'")),
                remote_answer_within)
            .at(0);
    return {static_cast<std::uint64_t>(parse_integer<std::int64_t>(found[0]).value()),
            parse_integer<std::uint32_t>(found[1], 16).value(),
            parse_integer(found[2]).value(),
            segment_begin(found[4], parse_integer(found[3]).value()).value(),
            found[5],
            found[6]};
  } catch (const fault& e) {
    throw fault(fmt::format("cannot ask the primary on {}: {}", self.record.primary, e.what()));
  }
}

void begin_rebuild(instance& self, const repair& fix, lsn end) {
  const int lock = rebuild_detail::lock_rebuild(self.set);
  self.known.activity = fix.needed == repair::kind::rewind ? "rewinding" : "copying";
  self.known.worker = 0;
  self.save();
  run_in_background([&] { rebuild_detail::worker(self).run(fix, end); });
  ::close(lock);
  self.known.worker = -1;
}

bool is_rebuilding(const settings& set) {
  const int lock = rebuild_detail::lock_rebuild(set);
  return lock < 0 || ::close(lock) != 0;
}

void cancel_rebuild(instance& self) {
  const bool has_ended = agent_call::wait_until(self.set.deadline, [&] {
    if (!is_rebuilding(self.set)) return true;
    if (self.load() && self.known.worker > 0) ::kill(-self.known.worker, SIGKILL);
    return false;
  });
  if (!has_ended) throw fault("the rebuild cannot be killed");
}

void require_no_other_server(const settings& set) {
  if (server_pid(set)) throw fault("a server that Troupe has not started runs in " + set.data.string() + ". Stop it");
}

} // namespace troupe::postgresql

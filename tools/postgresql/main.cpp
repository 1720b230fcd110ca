// troupe-postgresql ACTION: the actions of the OCF agent ocf:troupe:postgresql. See docs/reference/postgresql.md.
#include "agents/ocf/operation.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_call/variables.hpp"
#include "tools/postgresql/data_directory.hpp"
#include "tools/postgresql/files.hpp"
#include "tools/postgresql/primary.hpp"
#include "tools/postgresql/programs.hpp"
#include "tools/postgresql/rebuild.hpp"
#include "tools/postgresql/replica.hpp"
#include "tools/postgresql/server.hpp"
#include "tools/postgresql/validate.hpp"

#include <fmt/format.h>

#include <csignal>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::postgresql {

constexpr duration start_patience = 3s; // a long recovery goes on after the start, which would hold up a failover

// Without a record, the first primary brings its data into the cluster.
bool owns_data(const instance& self) {
  const auto& set = self.set;
  return origin_of(set) || (has_data(set) && !self.record.exists() && set.node == set.first_primary);
}

// A server with another database is left alone.
bool may_stop_server(const instance& self) {
  return owns_data(self) || !has_user_data(self.set);
}

// If the server only ended, its unit would stop the next one, and a boot would start it.
void stop_unit_of_server(const instance& self) {
  const auto pid = server_pid(self.set);
  if (!pid || !may_stop_server(self)) return;
  const auto cgroups = read_text(fmt::format("/proc/{}/cgroup", *pid));
  for (const auto name : split_fields(cgroups, "/\n"))
    if (name.starts_with("postgresql") && name.ends_with(".service"))
      return void(run_program({"systemctl", "disable", "--now", std::string(name)}));
}

// The server's user owns all files that the agent touches, so root must not follow its links.
void become_user(const instance& self, const passwd& user, bool starts) {
  if (::geteuid() != 0) return;
  const auto& runtime = self.set.runtime;
  if (starts) {
    stop_unit_of_server(self);
    fs::create_directories(runtime);
    fs::permissions(runtime, fs::perms::owner_all);
    if (::lchown(runtime.c_str(), user.pw_uid, user.pw_gid) != 0) throw fault("cannot prepare " + runtime.string());
  }
  if (::initgroups(user.pw_name, user.pw_gid) != 0 || ::setgid(user.pw_gid) != 0 || ::setuid(user.pw_uid) != 0)
    throw fault("cannot switch to user " + self.set.user, code::permission);
}

void start(instance& self) {
  const auto& set = self.set;
  if (std::getenv("TROUPE_PROMOTION") == nullptr)
    throw fault("this agent promotes by position: set `promotable = { by-position = true }`", code::configured);
  if (set.password.empty() || set.password.contains('\n') || set.first_primary.empty())
    throw fault("set the parameters `password` and `first_primary`", code::configured);
  fs::create_directories(set.runtime);
  if (self.load() && (is_rebuilding(set) || !self.known.has_server || server_pid(set))) return;
  require_installation(set);
  const bool is_usable = owns_data(self) && !fs::exists(rewind_marker(set));
  // The cluster promotes the last primary without a comparison, and its replicas would then copy an empty database.
  if (self.record.last_primary == set.node && !is_usable)
    throw fault(fmt::format("{} was the last primary, but {} is not the directory that it used. Mount or restore that "
                            "directory, or promote another node",
                            set.node, set.data.string()));
  if (may_stop_server(self)) stop_server(set, set.deadline - start_patience);
  self.known = {};
  if (!is_usable) return self.save();
  if (!origin_of(set)) record_origin(set, set.data, {});
  start_server(self, start_patience);
}

void stop(instance& self) {
  const bool is_started = self.load();
  if (is_started) cancel_rebuild(self);
  if (origin_of(self.set) || (is_started && self.known.has_server)) stop_server(self.set, self.set.deadline);
  self.forget();
}

void print_copy_state(const instance& self) {
  const auto& known = self.known;
  if (!known.obstacle.empty())
    fmt::print("troupe-obstacle: {}\n", known.obstacle);
  else if (!known.activity.empty())
    fmt::print("troupe-activity: {} {}\n", known.activity, known.percent < 0 ? "" : std::to_string(known.percent));
  for (const char* kind : {"kept", "wal"})
    for (const auto& path : kept_paths(self.set, kind)) fmt::print("troupe-kept: {}\n", path.string());
}

// Such a primary has confirmed commits without a replica, so it first becomes the only member.
code reject_foreign_server(const instance& self) {
  const auto& [set, record, known] = self;
  if (is_standby(set)) throw fault("the server was started outside the cluster");
  if (record.last_primary != set.node || record.members == node_set{})
    throw fault("the server was started outside the cluster", code::failed_promoted);
  fmt::print("troupe-sync-set: {}\n", set.node);
  return code::running_promoted;
}

code monitor(instance& self) {
  const auto& set = self.set;
  if (!self.load()) {
    if (!origin_of(set) || !server_pid(set)) return code::not_running;
    throw fault("the server was started outside the cluster", is_standby(set) ? code::generic : code::failed_promoted);
  }
  // The rebuild may have ended since the memory was read.
  const bool is_busy = is_rebuilding(set) || !self.load();
  if (!is_busy && self.known.has_server && !is_own_server(set)) {
    if (server_pid(set)) return reject_foreign_server(self);
    throw server_has_ended(set, code::not_running);
  }
  const bool is_primary = !is_busy && self.known.has_server && !is_standby(set);
  const bool is_probe = agent_call::variable("OCF_RESKEY_CRM_meta_interval") == "0";
  if (!is_busy && !is_probe) is_primary ? monitor_primary(self) : monitor_replica(self);
  print_copy_state(self);
  return is_primary ? code::running_promoted : code::success;
}

code carry_out(const std::string& action) {
  instance self;
  try {
    self.set = read_settings();
  } catch (const fault&) {
    if (action != "stop") throw;
    return code::success; // nothing has started with these parameters
  }
  self.record = read_cluster_record(self.set.node);
  const passwd* user = ::getpwnam(self.set.user.c_str());
  if (user == nullptr && action == "stop") return code::success;
  if (user == nullptr) throw fault("user " + self.set.user + " does not exist. Install PostgreSQL", code::installed);
  become_user(self, *user, action == "start");
  ::umask(077);
  fs::current_path("/");
  ::setenv("HOME", user->pw_dir, 1); // libpq looks for certificates there
  if (action == "monitor") return monitor(self);
  if (action == "validate-all") return validate(self.set), code::success;
  if (action == "start") return start(self), code::success;
  if (action == "stop") return stop(self), code::success;
  if (action == "reload-agent") return code::success; // the next monitor applies the parameters
  if (action == "demote") return self.load() ? demote(self) : stop(self), code::success;
  if (action != "promote" && action != "position")
    throw fault("unsupported action '" + action + "'", code::unimplemented);
  if (!self.load()) throw fault("the resource is not started", code::not_running);
  action == "promote" ? promote(self) : print_position(self);
  return code::success;
}

} // namespace troupe::postgresql

int main(int argc, char** argv) {
  using namespace troupe::postgresql;
  try {
    return static_cast<int>(carry_out(argc == 2 ? argv[1] : ""));
  } catch (const std::exception& e) {
    fmt::print(stderr, "{}{}\n", troupe::agents::ocf::exit_reason_prefix, e.what());
    const auto* known = dynamic_cast<const fault*>(&e);
    return static_cast<int>(known != nullptr ? known->is : code::generic);
  }
}

// env.processes for real, on an event loop of its own. An operation is one child (spawn.hpp) in an enclosure (cgroup or session),
// with files for its output (scope_files.hpp); its pidfd wakes the loop. What it leaves behind lives on in its scope:
// the service, also without us. Nobody waits for the end of output: a service may hold it open for ever.
//
// An operation ends when its own program does; one that was timed out ends when its scope is empty. Output beyond the
// cap is dropped while it is written (looked at every `look_at_output`, more often while it floods), so that neither an
// agent nor a service that inherited its output fills the disk. Of the output the first part is kept, of the errors the
// last one: it has the reason. All is done on the loop's thread, in short file operations.
//
// Nobody leaves a cgroup by himself, but pam_systemd has logind move who is given a session: with `su` or `runuser -l`, as
// many agents start their service, that would be the service. So children ask for a session of class "none"
// (pam_systemd(8)): systemd 257 then makes none; older ones refuse the word, which costs a line in the log, and go on,
// because the module is optional. Rejected: a mount namespace that hides logind (what an agent mounts would be hidden
// too, or held), moving the service back (systemd stops a session's scope at shutdown when it likes), and a change of
// the machine's PAM files.
//
// Cgroups and /proc can block behind a starved process, so the daemon does not share this loop with its heartbeats.
// Children are created on further threads (launcher.hpp), one at a time unless that is slow. The timeout of an
// operation includes its launch.
#pragma once

#include "agents/processes.hpp"
#include "agents/runner/enclosure.hpp"
#include "agents/runner/ending.hpp"
#include "agents/runner/launcher.hpp"
#include "agents/runner/spawn.hpp"
#include "transport/loop/watch.hpp"

#include <deque>
#include <set>

namespace troupe::agents {

inline constexpr std::size_t max_running = 10'000; // operations at once
inline constexpr duration slow_launch = std::chrono::milliseconds{10}; // then the next one does not wait for it
inline constexpr duration look_at_output = std::chrono::seconds{1};
inline constexpr duration look_at_flood = std::chrono::milliseconds{20}; // while a stream outgrows its cap many times
inline constexpr duration look_at_leftovers = std::chrono::seconds{10}; // scopes whose operation has ended
inline constexpr std::size_t max_watched = 64;        // processes of one slice: the oldest
inline constexpr std::size_t max_watched_here = 4096; // of all slices
inline constexpr std::size_t max_watched_in_need = 8; // of one slice, when half of that is taken
inline constexpr duration look_again = std::chrono::milliseconds{200}; // an ending that could not look, watch or signal
inline constexpr duration drain_poll = std::chrono::milliseconds{5};
inline constexpr int max_drain_polls = 200;

class process_runner final : public processes {
public:
  struct options {
    std::string folder;      // for scopes; made; on a file system that is emptied at boot
    std::string cgroup_base; // empty: do not try
    std::string why_none = "no cgroup v2 was found or configured"; // where it is empty
    std::string oom_score{}; // for the oom_score_adj of children; empty: they have ours
    std::uint64_t open_files = 0; // their soft RLIMIT_NOFILE; 0: they have ours
    std::uint32_t umask = 022;
    std::function<void()> on_thread_start{}; // see launcher
  };
  process_runner(loop::event_loop& loop, const options& where);
  // With an enclosure of the caller's making, for tests.
  process_runner(loop::event_loop& loop, const std::string& folder, std::unique_ptr<enclosure> confines,
                 duration settle_time = settle);
  ~process_runner() override; // children live on; who still waits is not called any more
  process_runner(const process_runner&) = delete;
  process_runner& operator=(const process_runner&) = delete;

  void run(const scope_name& scope, command call, done on_end) override;
  void end_slice(const std::string& slice, duration grace, done on_end) override;
  void end_scope(const scope_name& scope, duration grace, done on_end) override;
  void list(std::function<void(result<living>)> on_list) override;
  void find_busy(std::vector<std::string> slices, std::function<void(std::vector<std::string>)> on_found) override;
  // Only where nothing leaves its cgroup: whose processes have to be looked for among all is not watched.
  void watch(const watched& what, gone on_end) override;

  // "cgroups below ...", or that there are none and why: for the log and `status`.
  [[nodiscard]] std::string confinement() const { return enclosure_->describe(); }
  [[nodiscard]] bool exact() const { return enclosure_->exact(); } // nothing leaves its scope

private:
  struct operation {
    child process; // without a pidfd until it is launched
    duration grace{};
    descriptor output, error_output;
    captured kept_output, kept_error; // what is kept of a stream that was cut
    std::unique_ptr<loop::readable_watch> exit;
    std::unique_ptr<loop::timer> timeout;
    std::unique_ptr<loop::timer> drain;
    int drain_polls = 0;
    std::vector<done> waiting;
    std::optional<int> status;
    bool timed_out = false;
  };
  struct under_way { // an ending
    ending rules;
    std::vector<done> waiting;
    std::unique_ptr<enclosure::watch> changes{};
    std::unique_ptr<loop::timer> timer{};
    std::optional<int> unsent{}; // a signal
    int signal = 0;              // the latest
  };
  struct queued_launch {
    scope_name scope;
    command call;
    done on_end;
  };
  struct launch;

  struct watched_process {
    descriptor pidfd;
    std::unique_ptr<loop::readable_watch> ended;
  };
  struct watched_service {
    std::vector<watched_process> processes;
    std::vector<process_stat> originals; // but those whose end has been told
    gone on_end;
    bool had_some = false; // at the last call
  };

  // On the loop's thread:
  void begin_watch(const watched& what, gone on_end);
  [[nodiscard]] std::vector<process_stat> oldest_of(const watched& what) const;
  void watched_one_ended(std::string slice);
  void tell_of_end(watched_service& one, generation of);
  void launch_next();
  void launch_all_in(const place& where);
  bool start(queued_launch& wanted); // true: a launch has begun
  std::expected<operation, not_started> begin_launch(const scope_name& scope, command call);
  void launched(const scope_name& scope, std::expected<child, not_started> result);
  [[nodiscard]] std::vector<scope_name> launches_in(const place& where) const;
  [[nodiscard]] result<bool> occupied(const place& where) const; // also by an open launch
  void program_ended(const scope_name& scope);
  [[nodiscard]] bool is_draining(const place& where) const;
  void timed_out(const scope_name& scope);
  void late_end(const scope_name& scope, const outcome& how);
  void reap_later(child process); // somebody has to, or it stays a zombie
  void finish(const scope_name& scope, const outcome& how);
  [[nodiscard]] exited result_of(operation& op);
  static bool keep_within_cap(operation& op); // true: it floods
  void reap_in(const place& where);

  void end(const place& where, duration grace, done on_end);
  void go_on(const place& where);
  bool send(const place& where, int number); // false: not to everyone
  void ended(const place& where, const outcome& how);
  [[nodiscard]] stuck survivors(const place& where) const;
  [[nodiscard]] static stuck not_known(const place& where, const error& why);

  void find_leftovers();
  void leave_or_clear(const scope_name& scope);
  void clear(const place& where);
  void look_around();
  void arm_look();
  [[nodiscard]] result<bool> program_lives(const scope_name& scope) const;
  [[nodiscard]] result<living> now_living() const;
  [[nodiscard]] std::vector<std::string> busy_among(std::vector<std::string> slices) const;

  loop::event_loop& loop_;
  std::unique_ptr<launcher> launcher_;
  std::deque<queued_launch> queued_;
  std::unique_ptr<loop::timer> launch_is_slow_; // set while the queue waits for a launch
  std::set<scope_name> launching_;
  std::string oom_score_;
  std::uint64_t open_files_ = 0;
  std::uint32_t umask_ = 022;
  scope_files files_;
  std::unique_ptr<enclosure> enclosure_;
  duration settle_;
  std::map<scope_name, operation> running_;
  std::map<place, under_way> endings_;
  std::map<std::string, watched_service> watched_; // by slice
  std::size_t watched_processes_ = 0;
  std::map<int, std::pair<child, std::unique_ptr<loop::readable_watch>>> unreaped_; // what was told of already
  std::set<scope_name> leftovers_; // their operation is over, something lives on
  bool looked_for_leftovers_ = true; // of an earlier life
  std::unique_ptr<loop::timer> look_;
  duration look_every_{}; // of the timer that is armed
  bool flooded_ = false;  // as of the last look
};

} // namespace troupe::agents

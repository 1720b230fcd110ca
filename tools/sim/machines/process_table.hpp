// The processes of one machine: agents at work, and the services that they start. The daemon's children live on when
// it dies and go with the machine. What a service is here is the truth about it: a slice in which it runs, or none.
//
// Programs: /usr/lib/ocf/resource.d/PROVIDER/TYPE with an action (start, stop, monitor, promote, demote, meta-data,
// validate-all, notify) acts on the service of its slice; a file called fence_* is a fence agent of the power grid;
// alert_sim tells somebody; anything else does not exist. Times are the seed's, faults make agents slow, fail, hang or
// stick. An agent's effect comes half way: one that is ended before then did nothing, one ended after it did its work and
// could not say so.
// Two parameters of a resource shape its agent: `takes`, how long a start takes, in milliseconds; and `notes =
// "scores"`: like a database's agent it notes how well its instance would do if promoted, and waits until that is
// noted. Two more shape its health check: it passes `warms` milliseconds after a start or reload, and only while the service
// `needs` runs on some machine.
#pragma once

#include "agents/environment.hpp"
#include "agents/processes.hpp"
#include "messages/config/config.hpp"
#include "tools/sim/kernel.hpp"
#include "tools/sim/machines/power_grid.hpp"
#include "tools/sim/machines/replicated_database.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace troupe::sim {

inline constexpr duration slice_end_takes = std::chrono::milliseconds{20};
inline constexpr duration end_is_heard = std::chrono::milliseconds{1};
inline constexpr duration agent_computes = std::chrono::milliseconds{150}; // at most; then it only waits
inline constexpr std::size_t max_running_agents = 10'000; // on one machine

// OCF exit codes that the simulated agents use.
inline constexpr std::string_view alert_program = "/usr/share/troupe/alert_sim";
inline constexpr std::string_view tells = "tell"; // what it does: to somebody, of a command
inline constexpr std::string_view check_program = "/usr/local/bin/check_sim";
inline constexpr std::string_view hook_program = "/usr/local/bin/hook_sim"; // may be slow, or fail
// Called as `drill_program test NODE BROKEN_NODE`. It fails on the broken node.
inline constexpr std::string_view drill_program = "/usr/local/bin/drill_sim";
// A health check whose last argument ends in this port is a track. It tests a service that the cluster does not manage.
inline constexpr std::string_view tracked_port = "9000";
inline constexpr std::string_view checks = "check"; // the action of a health check
inline constexpr int ocf_success = 0, ocf_unimplemented = 3, ocf_not_running = 7, ocf_running_promoted = 8;

class sbd_disk;

class process_table {
public:
  struct service {
    bool promoted = false;
    std::string parameters; // with which it was started: "size=3 colour=red"
    instant warm_from{};    // its health check fails until then,
    std::string needs{};    // and while this service runs nowhere,
    bool broken = false;    // and after break_check()
    bool operator==(const service&) const = default;
  };

  process_table(kernel& k, machine_index machine, power_grid& grid);

  // How agents note an attribute with the daemon of this machine; `noted` is called when it has answered, or never, if
  // the daemon dies.
  using note_taker = std::function<void(std::string name, std::string value, std::function<void()> noted)>;
  void notes_go_to(note_taker taker) { note_ = std::move(taker); }

  void finds_services_by(std::function<bool(const std::string&)> runs) { runs_anywhere_ = std::move(runs); }
  // [environment] of this machine. Every agent, check command and alert program must get it.
  void requires_variables(agents::variable_map variables) { variables_ = std::move(variables); }
  void fences_by(sbd_disk& disk) { sbd_ = &disk; }
  void keeps_data_in(database_map& databases) { databases_ = &databases; } // for replicating_agent.hpp
  // From now on migrate_to itself starts the service on its target, as libvirt does, over a network of its own. A call
  // that fails or is killed afterwards leaves the service there.
  void migrates_to(std::function<process_table&(machine_index)> table_of) { table_of_ = std::move(table_of); }

  // --- for env.processes of the present daemon ---
  void run(const agents::scope_name& scope, agents::command call, agents::processes::done on_end);
  void end_slice(const std::string& slice, duration grace, agents::processes::done on_end);
  void end_scope(const agents::scope_name& scope, duration grace, agents::processes::done on_end);
  [[nodiscard]] agents::living list() const;
  [[nodiscard]] bool is_busy(const std::string& slice) const; // an operation there uses a processor
  void watch(const std::string& slice, std::function<void()> on_end);
  void forget_callbacks(); // the daemon died; its children go on

  // --- for the world ---
  [[nodiscard]] const std::map<std::string, service>& services() const { return services_; }
  void start_by_itself(const std::string& slice); // as systemd does at boot
  void start_unseen(const std::string& slice);    // the same, when the daemon may have looked already
  void kill_service(const std::string& slice, truth_detail why);
  void lose_role(const std::string& slice); // it goes on, not promoted
  void break_check(const std::string& slice);
  void fall_behind(const std::string& slice) { lagging_.insert(slice); } // as a replica, from its next call on
  void lose_power();
  // What was stuck: the storage that it waited for is back, and KILL reaches it. An empty slice means all.
  void come_loose(const std::string& slice = {});

private:
  struct operation {
    std::uint64_t number = 0; // tells this run from a later one of the same name
    program_run plan;
    agents::command call;
    std::vector<agents::processes::done> waiting;
    bool beyond_help = false; // stuck, and that was said
    bool orphaned = false;    // of an earlier life of the daemon
    bool notes = false;       // an attribute; its end waits for the answer
    bool over = false;        // but for that
    instant began{};
  };
  struct ending { // of a scope, or of a whole slice and its service
    std::string slice;
    std::optional<std::string> scope;
    agents::processes::done on_end;
    [[nodiscard]] bool holds(const agents::scope_name& s) const {
      return s.slice == slice && (!scope || *scope == s.scope);
    }
  };
  [[nodiscard]] program_run plan(const agents::scope_name& scope, const agents::command& call);
  [[nodiscard]] program_run plan_service(const std::string& slice, const agents::command& call);
  [[nodiscard]] bool passes_check(const std::string& slice);
  [[nodiscard]] bool passes_track();
  void plan_landing(program_run& run, const std::string& slice, const agents::command& call);
  void act(const std::string& slice, const std::string& action, const config::parameters& given);
  void tell(const operation& op, std::optional<int> status);
  void stop_service(const std::string& slice, truth_detail why);
  [[nodiscard]] int monitor(const std::string& slice);
  void trouble(program_run& run, const std::string& slice, const std::string& action);
  void start_operation(const operation& op);
  operation* find(std::uint64_t number);
  void half_way(std::uint64_t number);
  void note_score(std::uint64_t number, operation& op);
  void noted(std::uint64_t number);
  void ended(std::uint64_t number);
  void timed_out(std::uint64_t number, int signal);
  void finish(std::uint64_t number, const agents::outcome& how);
  void end(ending what, duration grace);
  void place_ended(std::uint64_t ticket);

  kernel& kernel_;
  machine_index machine_;
  power_grid& grid_;
  random_source random_;
  note_taker note_;
  agents::variable_map variables_;
  std::function<bool(const std::string&)> runs_anywhere_;
  sbd_disk* sbd_ = nullptr;
  database_map* databases_ = nullptr;
  std::function<process_table&(machine_index)> table_of_;
  std::map<std::string, service> services_;
  std::set<std::string> unseen_; // run, and are not among services_ before a monitor has seen them
  std::map<agents::scope_name, operation> running_;
  std::map<std::uint64_t, agents::scope_name> names_; // of what runs, by number
  std::map<std::string, std::function<void()>> watched_; // by slice, of a service that runs
  std::map<std::uint64_t, ending> ending_;            // what is being emptied
  std::set<std::string> lagging_;
  std::uint64_t last_ = 0;
};

[[nodiscard]] std::string parameter_text(const config::parameters& given); // as in service::parameters

// What a call is about: the action, and of a fence agent whom it switches.
struct call_summary {
  std::string action;
  std::string target;
  std::string notice; // "pre-start"; of an alert the number of the command that it tells of
};
call_summary about_call(const agents::command& call);

// env.processes of one life of a daemon.
class sim_processes final : public agents::processes {
public:
  sim_processes(kernel& k, machine_index machine, process_table& table)
    : kernel_(k)
    , machine_(machine)
    , table_(table) {}

  void run(const agents::scope_name& scope, agents::command call, done on_end) override;
  void end_slice(const std::string& slice, duration grace, done on_end) override;
  void end_scope(const agents::scope_name& scope, duration grace, done on_end) override;
  void list(std::function<void(result<agents::living>)> on_list) override;
  void find_busy(std::vector<std::string> slices, std::function<void(std::vector<std::string>)> on_found) override;
  void watch(const agents::watched& what, gone on_end) override;
  void shut();

private:
  kernel& kernel_;
  machine_index machine_;
  process_table& table_;
  bool shut_ = false;
  std::map<std::uint64_t, std::function<void(result<agents::living>)>> lists_;
  std::uint64_t last_list_ = 0;
};

} // namespace troupe::sim

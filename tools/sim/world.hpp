// The world: N machines, what lies between them, and the loop that runs it all in one thread from one seed. While any
// actor anywhere is ready, the seed picks a node and an actor; else time moves to the next event.
//
// A machine that is powered on boots for a while, then its daemon starts; a daemon that ends by itself is started
// again by init. Children of the daemon outlive it; nothing outlives the machine but its disk.
#pragma once

#include "tools/sim/machines/calendars.hpp"
#include "tools/sim/machines/daemon.hpp"
#include "tools/sim/machines/guest_machines.hpp"
#include "tools/sim/observer.hpp"
#include "tools/sim/scenarios/operators.hpp"
#include "tools/sim/scenarios/scenario.hpp"
#include "tools/sim/machines/ping_daemons.hpp"
#include "tools/sim/machines/sbd_disk.hpp"
#include "tools/sim/scenarios/shared_storage.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"
#include "tools/sim/scenarios/upgrades.hpp"

namespace troupe::sim {

inline constexpr duration boot_takes_least = std::chrono::seconds{3};
inline constexpr std::uint64_t boot_takes_spread_ms = 4000;
inline constexpr std::uint64_t system_starts_within_ms = 12'000; // after the daemon
// Before init starts a daemon again that ended by itself; doubles while it keeps ending within init_forgives.
inline constexpr duration init_waits = std::chrono::seconds{1};
inline constexpr duration init_waits_most = std::chrono::seconds{16};
inline constexpr duration init_forgives = std::chrono::seconds{30};
inline constexpr duration looks_every = std::chrono::seconds{2}; // at the daemons' actors, for observers
// Messages and events at one moment of virtual time: beyond it something wakes itself up without end, and would eat all
// memory before time goes on. Of up to max_machines.
inline constexpr std::uint64_t max_at_one_moment = 500'000;

struct world_options {
  std::uint64_t seed = 0;
  scenario plan{};
  plant_set plants{};
  trace::line_sink trace_sink{};
  node_factory make = node::node_main;
  std::optional<node::tuning> sizes{}; // unset: the seed draws them
  bool calm = false; // the default tolerate, and operators who seldom speak and want nothing changed
  draws drawn{};
  bool with_operators = true; // who form a cluster and speak to it; tests of the world alone do without
  // In the place of a drawn one. Its nodes are the machines of their names, and get their keys and addresses.
  std::optional<config::cluster> given{};
};

class console_users;
class old_data_upgrade;

struct internal_limits {
  std::size_t status_rows = console::max_rows;
};

class world {
public:
  explicit world(world_options options);
  ~world();
  world(const world&) = delete;
  world& operator=(const world&) = delete;

  // Reads the truth, and what the nodes say they applied. Before run().
  void watch(observer& o);

  void run_until(instant when);
  void run() { run_until(instant{options_.plan.faults_for + options_.plan.quiet_for}); }
  void begin(const fault& f); // as if the plan had said so, now

  void ask(console_call call, answer_handler then); // needs the draw "console" or "operations"
  [[nodiscard]] const internal_limits& limits() const { return limits_; }
  [[nodiscard]] const world_options& options() const { return options_; }
  [[nodiscard]] const config::cluster& installed() const { return installed_; } // where nodes and devices really are
  [[nodiscard]] const sim_watchdog* watchdog_of(machine_index m) const { return machines_[m.value]->watchdog.get(); }
  kernel& inside() { return kernel_; }
  fabric& network() { return fabric_; }
  disk_image& disk(machine_index m) { return machines_[m.value]->disk; }
  process_table& processes(machine_index m) { return machines_[m.value]->processes; }
  replicated_database* database(const std::string& resource); // null before the first call of its agent
  [[nodiscard]] const address_table& addresses(machine_index m) const; // needs a cluster with addresses
  [[nodiscard]] const daemon* daemon_of(machine_index m) const { return machines_[m.value]->running.get(); }
  [[nodiscard]] std::uint64_t resumes() const { return resumes_; }
  // Why the run ended early: time stands still, and who is to blame; empty: it did not.
  [[nodiscard]] const std::string& stuck() const { return stuck_; }
  [[nodiscard]] const sim::operators* people() const { return operators_.get(); }
  sim::operators* people() { return operators_.get(); }
  console_users& users() { return *users_; } // needs a console

  // --- what faults and fence devices do to machines ---
  void power_off(machine_index m, truth_detail why);
  void power_on(machine_index m);
  void restore_power(machine_index m); // by hand: every supply of it, too
  void kill_daemon(machine_index m, truth_detail why, duration back_after);

private:
  struct machine {
    disk_image disk;
    process_table processes;
    std::unique_ptr<sim::daemon> running;
    node::node_options options;
    instant daemon_since{};
    duration init_wait = init_waits;
    std::optional<duration> stays_away{}; // it was told to leave, and is started again so long after its end
    std::unique_ptr<sim_watchdog> watchdog{};
    bool shuts_down = false; // with stays_away: the whole machine
    instant dead_until{};    // nothing powers it on earlier
    std::unique_ptr<address_table> addresses{};
    std::int64_t natural_drift = 0; // of its clock, in parts per million
  };
  void let_operators_in();
  void let_others_in();
  void start_aimed_draws();
  void attach_sbd_disk();
  void equip_for_addresses(machine_index m);
  void learn_addresses(const cluster::state& s);
  void leave(machine_index m, duration back_after); // its daemon is told to
  void start_what_the_system_starts(machine_index m, bool late);
  void note(machine_index m, const command::attribute_item& what, std::function<void()> answered);
  void start_daemon(machine_index m);
  void daemon_ended(machine_index m);
  void boot(machine_index m, duration takes);
  void run_ready();
  void watch_the_moment();
  void look_at_actors();
  void write_down(const node::applied_command& what);
  void end(active_faults::ticket ticket, std::string_view name);
  bool strike(const fault& f);
  void heal();
  void repair(machine_index m);
  void fail_service(const faults::service_dies& how);
  [[nodiscard]] duration until_started_by_hand();
  void wake(machine_index m);
  void bend_clock(machine_index m, std::int64_t ppm);
  [[nodiscard]] duration boot_time();

  world_options options_;
  kernel kernel_;
  fabric fabric_;
  power_grid grid_;
  std::vector<machine_identity> identities_;
  std::unique_ptr<sim::operators> operators_;
  std::unique_ptr<console_users> users_;
  std::unique_ptr<guest_machines> guests_;
  std::unique_ptr<upgrades> upgrades_;
  std::unique_ptr<old_data_upgrade> old_data_;
  std::unique_ptr<sbd_disk> sbd_;
  std::unique_ptr<storage_keeper> storage_keeper_;
  std::unique_ptr<ping_daemons> ping_daemons_;
  std::vector<std::unique_ptr<observer>> stages_;
  config::cluster installed_;
  random_source random_; // of the world's own choices
  calendars calendars_;
  address_book address_book_;
  database_map databases_;
  std::optional<log_index> addresses_learned_; // the newest version of the configuration
  std::vector<std::unique_ptr<machine>> machines_;
  std::vector<daemon*> ready_;
  std::vector<observer*> observers_;
  std::uint64_t resumes_ = 0;
  instant moment_{}; // of the messages counted here
  std::uint64_t resumed_at_moment_ = 0, most_at_moment_ = 0;
  std::map<std::pair<machine_index, std::string>, std::uint64_t> handled_halfway_; // to that limit, by path
  std::string stuck_;
  log_index written_;
  internal_limits limits_;
  instant next_second_{std::chrono::seconds{1}};
};

} // namespace troupe::sim

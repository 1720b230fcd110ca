#include "tools/trouped/daemon.hpp"

#include "actors/console/service/console.hpp"
#include "actors/env/caf.hpp"
#include "actors/env/posix_basics.hpp"
#include "actors/env/posix_disk.hpp"
#include "actors/env/posix_disk_space.hpp"
#include "actors/env/posix_pacemaker.hpp"
#include "actors/env/posix_watchdog.hpp"
#include "actors/node/charter_files.hpp"
#include "actors/threads/loop_scheduler.hpp"
#include "agents/health/direct_checks.hpp"
#include "agents/address/linux_host.hpp"
#include "agents/ocf/cluster_commands.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/runner/claim.hpp"
#include "agents/runner/runner.hpp"
#include "agents/secret_processes.hpp"
#include "conf/membership/local_files.hpp"
#include "tools/trouped/free_memory.hpp"
#include "tools/trouped/keyring.hpp"
#include "tools/trouped/late_addresses.hpp"
#include "tools/trouped/name_lists.hpp"
#include "tools/trouped/precedence.hpp"
#include "tools/trouped/readiness.hpp"
#include "tools/trouped/stop_extension.hpp"
#include "tools/trouped/witness_user.hpp"
#include "tools/version/build_name.hpp"
#include "transport/loop/loop_control.hpp"
#include "transport/loop/loop_network.hpp"
#include "transport/loop/watch.hpp"

#include <fmt/format.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <map>
#include <optional>
#include <unistd.h>

namespace troupe::daemon {

namespace {

// A child of an earlier life that was killed before it became its program holds copies of that life's sockets for a
// moment. Who still listens after this long is another daemon, and the console says so.
constexpr std::chrono::milliseconds sockets_outlive_by{1000};

// Who may do everything. Their names are looked up once, at the start: what they order must not wait for a name service.
std::map<std::uint32_t, std::string> masters() {
  std::map<std::uint32_t, std::string> out;
  for (auto id : {uid_t{0}, ::geteuid()}) {
    auto name = name_of_user(id);
    out[id] = name ? fmt::format("{} ({})", *name, id) : fmt::format("({})", id);
  }
  return out;
}

// The group whose members may look: Debian's packages make one of this name.
constexpr const char* usual_viewers = "troupe";

std::optional<loop::admitted_group> viewers(const std::string& named, env::log_sink& log) {
  bool is_usual = named.empty();
  if (is_usual && ::geteuid() != 0) return std::nullopt; // a daemon of somebody's own is nobody else's business
  auto name = is_usual ? usual_viewers : named;
  auto tell = [&log, name](env::log_level how, const std::string& why) {
    log.write(how, "trouped", fmt::format("read-only access for group {} is disabled: {}", name, why));
  };
  if (auto number = number_of_group(name))
    return loop::admitted_group{*number, [tell](const std::string& why) { tell(env::log_level::warning, why); }};
  tell(is_usual ? env::log_level::info : env::log_level::warning, "no such group. Run `groupadd --system " + name + "`.");
  return std::nullopt;
}

// The first one to say so decides how the daemon ended.
class end_of_node {
public:
  void expect() { asked_ = true; }
  void node_ended() { tell(asked_ ? ending::asked : ending::failed); }
  void tell(ending how) {
    if (!told_.exchange(true)) promise_.set_value(how);
  }
  [[nodiscard]] bool has_ended() const { return told_; }
  ending wait() { return promise_.get_future().get(); }

private:
  std::atomic<bool> asked_{false}; // to end
  std::atomic<bool> told_{false};
  std::promise<ending> promise_;
};

void on_end_of(const caf::actor& one, end_of_node& end) {
  caf::actor_cast<caf::abstract_actor*>(one)->attach_functor([&end](const caf::error& why) {
    if (!why) end.expect(); // an operator had the node leave
    end.node_ended();
  });
}

// What the actors use. It ends before the actor system does: what the disk and the sockets still say must find it.
struct world {
  loop::loop_network network;
  loop::loop_control control;
  std::unique_ptr<env::posix_disk> disk;
  std::unique_ptr<env::posix_disk> runtime_disk; // may be null
  loop::event_loop runner_loop;
  agents::process_runner processes;
  agents::health::direct_checks checks{processes};
  env::posix_entropy entropy;
  env::posix_calendar calendar;
  env::posix_watchdog watchdog_device;
  env::linux_watchdog watchdog{watchdog_device};
  std::unique_ptr<agents::address::host> addresses;

  world(loop::event_loop& on, std::unique_ptr<env::posix_disk> opened, const agents::process_runner::options& places,
        const settings& what, std::optional<loop::admitted_group> others)
    : network(on)
    , control(on, std::move(others))
    , disk(std::move(opened))
    , processes(runner_loop, places)
    , watchdog_device(what.watchdog, std::filesystem::path(what.control).replace_filename("watchdog-running")) {
    runner_loop.call(precedence::try_to_raise_this_thread); // fencing and stops wait for it
  }
};

// What no other daemon may have meanwhile.
struct claims {
  agents::descriptor scopes, cgroup;
  std::optional<std::string> no_cgroup; // why this user may not have it; then it is not used
};

result<claims> claim(const std::string& scopes, const std::string& cgroup) {
  claims out;
  auto one = agents::claim_folder(scopes);
  if (!one) return failure(std::move(one.error().text));
  out.scopes = std::move(*one);
  if (cgroup.empty() || !agents::in_cgroup2(cgroup)) return out;
  auto other = agents::claim_folder(cgroup);
  if (other) {
    out.cgroup = std::move(*other);
    return out;
  }
  auto why = other.error().error_number;
  if (why != EACCES && why != EPERM && why != EROFS) return failure(std::move(other.error().text));
  out.no_cgroup = std::move(other.error().text);
  return out;
}

void write_or_warn(const std::string& path, const std::string& content, env::log_sink& log) {
  if (auto done = conf::replace_file(path, content, 0600); !done)
    log.write(env::log_level::warning, "trouped", done.error().text);
}

agents::systemd::gate_files find_gate(const settings& what) {
  const auto folder = agents::ocf::commands_beside_us();
  if (folder.empty()) return {};
  return {folder + "/" + agents::systemd::gate_program_name, what.data + "/" + agents::systemd::gate_list_name};
}

// The units of a removed node are its administrator's again.
void open_gates(agents::processes& processes, const agents::systemd::gate_files& gate, env::log_sink& log) {
  if (gate.program.empty()) return;
  auto call = agents::systemd::set_gates(gate, {});
  call.timeout = std::chrono::seconds{20};
  call.grace = std::chrono::seconds{1};
  const auto ended = std::make_shared<std::promise<agents::outcome>>();
  processes.run({"units::removal", "gates"}, std::move(call),
                [ended](agents::outcome how) { ended->set_value(std::move(how)); });
  const auto how = ended->get_future().get();
  if (const auto* said = std::get_if<agents::exited>(&how); said == nullptr || said->status != 0)
    log.write(env::log_level::warning, "trouped",
              "cannot remove the gates of the cluster's units. Run `" + gate.program + " remove`.");
}

ending live(caf::actor_system& system, loop::event_loop& on, world& real, settings& what, env::log_sink& log,
            const env::disk_space_reader& data_space, const env::pacemaker_reader& pacemaker, const readiness& ready) {
  const auto& variables = what.node.resource_agents.variables;
  keyring keys(what.node.name, conf::identity(what.node.identity_seed), variables);
  what.node.local_secrets = [&keys] { return keys.confidential(); };
  agents::secret_processes processes(
      real.checks, [&keys](const std::string& name) { return keys.find(name); }, variables, what.node.local_secrets);
  what.node.on_applied = [&keys](const node::applied_command& c) { keys.follow(c); };
  env::environment environment{real.network, *real.disk, processes, real.entropy, real.calendar, log, what.host,
                               what.watchdog.empty() ? nullptr : &real.watchdog, real.addresses.get()};
  environment.runtime_disk = real.runtime_disk.get();
  environment.has_cgroups = real.processes.exact();
  environment.has_systemd = ::access("/run/systemd/system", F_OK) == 0; // as in sd_booted(3)
  if (environment.has_systemd) what.node.unit_gate = find_gate(what);
  auto directory = std::make_shared<watching::actor_directory>();
  what.node.directory = directory;
  end_of_node end;
  std::atomic<bool> removed{false};
  what.node.on_removal = [&removed] { removed = true; };
  bool is_member = ::access((what.data + "/" + node::genesis_file).c_str(), F_OK) == 0;
  auto root = node::node_main(system, environment, what.node);
  on_end_of(root, end);
  auto talk = system.spawn(console::console, &environment, directory,
                           console::console_settings{&real.control, what.control, what.node.name, root, masters(),
                                                     {name_of_user, number_of_group}, data_space, pacemaker,
                                                     what.node.resource_agents, what.node.fence_agents,
                                                     build_name(), what.node.local_secrets});
  on_end_of(talk, end);

  // The first signal asks the node to leave, which takes as long as its services need; the second one ends it at once.
  int asked = 0; // the loop's thread's alone
  stop_extension more_time(on, ready);
  auto on_signal = [&, leaver = root] {
    if (++asked > 1) std::_Exit(1);
    log.write(env::log_level::info, "trouped", "shutting down gracefully. Send the signal again to exit at once.");
    more_time.extend();
    end.expect();
    caf::anon_send(leaver, node::leave{});
  };
  loop::signal_watch term(on, SIGTERM, on_signal), interrupt(on, SIGINT, on_signal);
  ready.report_when_serving(what.control, is_member, [&end] { return end.has_ended(); });
  auto how = end.wait();
  if (removed) write_or_warn(conf::removal_marker(what.data), "This node was removed from its cluster.\n", log);
  caf::anon_send_exit(talk, caf::exit_reason::user_shutdown);
  caf::anon_send_exit(root, caf::exit_reason::user_shutdown);
  root = talk = nullptr;
  system.await_all_actors_done();
  if (removed) open_gates(real.processes, what.node.unit_gate, log);
  return how;
}

} // namespace

// Without it some agents fail at every start. An unprivileged daemon may not make it, and then it is not our affair.
static void make_scratch_folder(env::log_sink& log) {
  std::error_code wrong;
  std::filesystem::create_directory(agents::ocf::scratch_folder, wrong);
  if (wrong && ::geteuid() == 0)
    log.write(
        env::log_level::warning, "trouped",
        fmt::format("cannot create {} for resource agents: {}", agents::ocf::scratch_folder, wrong.message()));
}

static std::unique_ptr<env::posix_disk> open_hook_directory(const settings& what, env::log_sink& log) {
  auto opened = env::posix_disk::open(std::filesystem::path(what.control).replace_filename("hooks"));
  if (opened) return std::move(*opened);
  log.write(env::log_level::warning, "trouped", opened.error().text + ". Hooks will run again after each restart.");
  return nullptr;
}

// What works all the same, but less well.
static void tell_of_shortcomings(const settings& what, const precedence& ours, env::log_sink& log) {
  if (auto missing = ours.missing(); !missing.empty())
    log.write(::geteuid() == 0 ? env::log_level::warning : env::log_level::info, "trouped",
              "trouped may be delayed or killed under high load: " + missing);
  if (auto& why = what.node.resource_agents.no_commands; !why.empty())
    log.write(env::log_level::warning, "trouped", why + ". Resources whose agents need them cannot start on this node.");
}

// An instance of troupe-witness@.service gives up root. Its alert programs stay in the cgroup of the unit.
static result<void> isolate_witness(settings& what, const std::optional<loop::admitted_group>& readers,
                                    env::log_sink& log) {
  if (what.instance.empty() || ::geteuid() != 0) return {};
  if (auto created = create_witness_directories(what.instance); !created) return created;
  if (auto why = why_witness_stays_root(what); !why.empty()) {
    log.write(env::log_level::warning, "trouped", why);
    return {};
  }
  what.cgroup.clear();
  what.cgroup_was_named = false;
  log.write(env::log_level::info, "trouped", "running as user " + witness_user(what.instance));
  return become_witness_user(what, readers ? std::optional{readers->number} : std::nullopt);
}

result<ending> run(settings what, env::posix_log& log) {
  std::signal(SIGPIPE, SIG_IGN); // a caller that goes while it is written to
  readiness ready;
  if (auto marker = conf::removal_marker(what.data); ::access(marker.c_str(), F_OK) == 0) {
    log.write(env::log_level::warning, "trouped",
              "not starting: this node was removed from its cluster. Run `troupe join` to add it again. If the "
              "cluster still lists this node, delete " + marker + " and start trouped.");
    ready.report(); // otherwise systemd counts the exit as a failure, and restarts the daemon
    return ending::asked;
  }
  precedence ours;
  auto readers = viewers(what.viewers, log);
  if (auto isolated = isolate_witness(what, readers, log); !isolated) return std::unexpected(isolated.error());
  // The event loop shares a mutex with each of these threads, so they need its priority.
  env::disk_space_reader data_space;
  env::pacemaker_reader pacemaker;
  std::jthread memory_release;
  ours.over_others([&] {
    log.start_writer();
    data_space = env::watch_disk_space(what.data);
    pacemaker = env::watch_pacemaker();
    memory_release = release_free_memory(ours.locks_all() && what.instance.empty()); // a witness has given up root
  });
  result<std::unique_ptr<env::posix_disk>> disk = failure("not opened");
  ours.over_others([&] { disk = env::posix_disk::open(what.data); });
  if (!disk) return std::unexpected(disk.error());
  if (!what.new_host_cache.empty()) write_or_warn(conf::host_cache(what.data), what.new_host_cache, log);
  loop::nobody_listens(what.control, sockets_outlive_by);
  auto scopes = std::filesystem::path(what.control).parent_path() / "scopes"; // gone at boot, as the socket is
  make_scratch_folder(log);
  auto claimed = claim(scopes, what.cgroup);
  if (!claimed) return std::unexpected(claimed.error());
  loop::event_loop on;
  on.call([&] { ours.raise_this_thread(); });
  caf::actor_system_config config;
  config.set("scheduler.max-throughput", 64u); // one flooded actor must not keep its thread
  threads::loop_scheduler::use(config, on, [&ours](const std::function<void()>& start) { ours.over_others(start); });
  caf::actor_system system(config);
  agents::process_runner::options places{scopes, what.cgroup};
  if (claimed->no_cgroup) places = {scopes, {}, *claimed->no_cgroup};
  places.oom_score = ours.usual_score();
  places.open_files = ours.usual_files();
  places.umask = what.agent_umask;
  places.on_thread_start = precedence::try_to_raise_this_thread;
  world real(on, std::move(*disk), places, what, std::move(readers)); // gone before the system
  if (what.instance.empty()) // a witness runs no hooks
    ours.over_others([&] { real.runtime_disk = open_hook_directory(what, log); });
  // Leases are renewed on its thread, so it needs the priority of the event loop.
  real.addresses = agents::address::make_linux_host(
      {agents::address::table_name(what.node.name.text, what.data), [&ours] { ours.raise_this_thread(); }});
  log.write(env::log_level::info, "trouped",
            fmt::format("starting node {}, data directory {}, {}", what.node.name.text, what.data, real.processes.confinement()));
  if (what.cgroup_was_named && !real.processes.exact())
    log.write(env::log_level::warning, "trouped",
              "cannot use the cgroup in node.toml, so processes of resources may escape tracking: " +
                  real.processes.confinement());
  tell_of_shortcomings(what, ours, log);
  late_addresses late(on, what.node.listen, log);
  auto how = live(system, on, real, what, log, data_space, pacemaker, ready);
  log.write(env::log_level::info, "trouped", how == ending::asked ? "shutdown complete" : "exiting after a fatal error");
  return how;
}

} // namespace troupe::daemon

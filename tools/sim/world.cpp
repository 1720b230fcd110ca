#include "tools/sim/world.hpp"

#include "tools/sim/scenarios/old_data.hpp"
#include "actors/attributes/attributes.hpp"
#include "actors/env/caf.hpp"
#include "actors/env/plant.hpp"
#include "actors/history/describe.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/toml/toml_text.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/assert.hpp"
#include "tools/sim/machines/gateway_monitors.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/requests/console_users.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"
#include "tools/sim/scenarios/cluster_layers.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/drawn_cloud.hpp"
#include "tools/sim/scenarios/incidents.hpp"
#include "tools/sim/scenarios/optional_draws.hpp"
#include "tools/sim/scenarios/site_draws.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::sim {

using namespace std::chrono_literals;

// Two seeds of three have small files and messages: segments end, snapshots are taken and sent in chunks.
static node::tuning draw_sizes(const kernel& k) {
  auto random = k.random_for("sizes");
  node::tuning sizes;
  if (random.below(3) == 0) return sizes;
  sizes.batch_bytes = std::size_t{8} << 10;
  sizes.message_bytes = std::size_t{16} << 10;
  sizes.chunk_bytes = 512 + random.below(4096);
  static constexpr std::array<std::uint32_t, 4> segments{16, 64, 128, 256}; // KiB; of the smallest each ends soon
  sizes.journal_segment = segments[random.below(segments.size())] << 10;
  sizes.snapshot_after = 8 + random.below(120);
  sizes.keep_behind = random.below(64);
  return sizes;
}

static bool has_console(const draws& drawn) {
  return drawn.has("console") || drawn.has("operations") || drawn.has("operations-in-faults") ||
         drawn.has("parallel-changes") || drawn.has("rolling-updates") || drawn.has("debug-starts");
}

static bool needs_watchdogs(const config::cluster& c) {
  return std::ranges::any_of(c.resources, [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); });
}

static bool adds_guarded_resource(const draws& drawn) {
  return std::ranges::any_of(drawn.also(), [](const std::string& name) { return name.starts_with("watchdog-"); });
}

static watchdog_driver watchdog_driver_of(const draws& drawn, machine_index machine) {
  if (drawn.has("watchdog-nowayout")) return {.nowayout = true};
  if (drawn.has("watchdog-no-magic-close")) return {.magic_close = false};
  if (!drawn.has("odd-watchdogs") || adds_guarded_resource(drawn)) return {};
  return {.magic_close = machine.value != 0, .nowayout = machine.value == 1};
}

static config::cluster on_machines(config::cluster c, const std::vector<machine_identity>& machines) {
  for (auto& n : c.nodes) {
    auto machine = std::ranges::find(machines, n.name, &machine_identity::name);
    TROUPE_ASSERT(machine != machines.end(), "each node of a given configuration has a machine");
    auto text = transport::to_text(machine->where);
    n.key = machine->key;
    n.addresses = {{text.substr(0, text.rfind(':')), machine->where.port}};
  }
  return c;
}

static bool uses_sbd(const draws& drawn) {
  return drawn.has("sbd") || drawn.has("sbd-missing");
}

static config::cluster draw_configuration(const kernel& k, const std::vector<machine_identity>& machines,
                                          const world_options& options) {
  const auto& drawn = options.drawn;
  auto c = draw_cluster(machines, k.random_for("cluster"), drawn);
  if (uses_sbd(drawn)) fence_by_sbd(c);
  const bool opens = opening_of(options.plan, drawn) != duration{};
  if (drawn.has(opens ? draw::always_even : draw::even_voters)) // an opening needs its voters
    draw_voters(c, forgetful_machines(options.plan), k.random_for("voters"), drawn.has(draw::always_even));
  if (has_watchdogs(k, drawn) && !adds_guarded_resource(drawn)) trust_watchdogs(c, k.random_for("watchdogs"));
  if (drawn.has(draw::storage)) rest_on_storage(c, k.random_for("storage"), drawn.has("storage-first"));
  auto cloud = k.random_for("cloud");
  if (drawn.has(draw::guests)) add_guest(c, cloud);
  if (drawn.has(draw::capacity)) add_scarcity(c, cloud);
  if (drawn.has("sites")) divide_into_sites(c);
  draw_addresses(c, drawn, k.random_for("address resources"));
  add_cluster_layers(c, drawn, k.random_for("layers"));
  if (drawn.has("site-promises"))
    for (auto& d : c.devices) d.site = drawn.has("remote-devices") ? "elsewhere" : "";
  if (options.calm) c.tolerate = config::cluster{}.tolerate;
  return c;
}

static void add_second_addresses(config::cluster& c, const kernel& k) {
  for (auto& n : c.nodes) {
    auto text = transport::to_text(on_network(address_of(k.find(n.name)), true));
    n.addresses.push_back({text.substr(0, text.rfind(':')), cluster_port});
  }
}

static void trace_configuration(kernel& k, const config::cluster& c, std::string_view who) {
  if (!k.record().written()) return;
  for (const auto& s : conf::sections_of(c))
    k.record().aside(k.now(), who, fmt::format("{} {} {}", s.kind, s.name, conf::toml_text(conf::value{{}, s.content})));
}

world::world(world_options options)
  : options_(std::move(options))
  , kernel_({options_.seed, options_.plan.machines, options_.plan.tick, std::move(options_.trace_sink)})
  , fabric_(kernel_)
  , grid_(
        kernel_, [this](machine_index m, truth_detail why) { power_off(m, std::move(why)); },
        [this](machine_index m) { power_on(m); })
  , identities_(identities(kernel_))
  , random_(kernel_.random_for("world"))
  , calendars_(kernel_, options_.with_operators && !options_.calm && !options_.drawn.has(plain_pair_draw)) {
  auto count = static_cast<std::uint32_t>(kernel_.machine_count());
  TROUPE_ASSERT(count > 0 && count <= config::max_nodes, "a world has machines, and a limit of them");
  auto times = (count + max_machines - 1) / max_machines;
  most_at_moment_ = max_at_one_moment * times * times; // all machines may apply what all have said
  if (options_.plants.contains(plant::full_size_segments)) fabric_.plant_full_size_segments();
  auto sizes = options_.sizes ? *options_.sizes : draw_sizes(kernel_);
  if (options_.drawn.has("small-limits")) {
    auto random = kernel_.random_for("limits");
    sizes.least_operations = 4 + random.below(3);
    if (one_in(random, 4)) limits_.status_rows = 4 + random.below(12);
  }
  kernel_.truth().subscribe([this](const truth_event& event) {
    if (auto* found = database(event.slice)) found->see(event);
  });
  if (options_.drawn.has(import_draw))
    old_data_ = std::make_unique<old_data_upgrade>(kernel_, [this](const fault& f) { begin(f); }, options_.plants);
  auto is_light = [this](std::uint32_t i) { return options_.given && config::is_light(*options_.given, identities_[i].name); };
  for (std::uint32_t i = 0; i < count; ++i) {
    machine_index m{i};
    node::node_options how;
    how.name = kernel_.hardware(m).name;
    how.identity_seed = identities_[i].seed;
    how.listen = {identities_[i].where};
    for (std::uint32_t other = 0; other < count; ++other)
      if (other != i && !(is_light(i) && is_light(other)))
        how.seeds.push_back({identities_[other].name, identities_[other].key, {identities_[other].where}});
    if (options_.drawn.has("second-founding") && i + 1 < count) how.seeds.pop_back();
    if (options_.drawn.has(two_networks_draw)) {
      how.listen.push_back(on_network(how.listen.front(), true));
      for (auto& seed : how.seeds) seed.addresses.push_back(on_network(seed.addresses.front(), true));
    }
    how.sizes = sizes;
    if (options_.drawn.has("raise-level")) how.founding_level = known_level - 1;
    if (options_.with_operators)
      how.resource_agents.variables = how.fence_agents.variables = {{"SIM_NODE", how.name.text}};
    how.on_applied = [this, m](const node::applied_command& what) {
      if (what.is_provisional) return; // the judges saw this entry under the old daemon
      write_down(what);
      if (what.after != nullptr) learn_addresses(*what.after);
      if (operators_) operators_->applied(what);
      if (users_) users_->applied(what);
      if (storage_keeper_) storage_keeper_->applied(what);
      for (auto* o : observers_) o->applied(kernel_.now(), m, what);
    };
    machines_.push_back(
        std::make_unique<machine>(machine{{}, process_table{kernel_, m, grid_}, nullptr, how, {}, init_waits, {}, {}}));
    machines_.back()->processes.requires_variables(how.resource_agents.variables);
    machines_.back()->processes.keeps_data_in(databases_);
    if (options_.given ? needs_watchdogs(*options_.given) || adds_guarded_resource(options_.drawn)
                       : options_.with_operators && (has_watchdogs(kernel_, options_.drawn) || adds_guarded_resource(options_.drawn)))
      machines_.back()->watchdog = std::make_unique<sim_watchdog>(kernel_, m, watchdog_driver_of(options_.drawn, m), [this, m] {
        power_off(m, truth_cause::watchdog);
        power_on(m);
      });
    if (options_.drawn.has("migration-lands") || options_.drawn.has("watchdog-migration"))
      machines_.back()->processes.migrates_to([this](machine_index to) -> process_table& { return processes(to); });
    machines_.back()->processes.finds_services_by([this](const std::string& slice) {
      return std::ranges::any_of(machines_, [&](const auto& each) { return each->processes.services().contains(slice); });
    });
    machines_.back()->processes.notes_go_to([this, m](std::string name, std::string value, auto noted) {
      note(m, {kernel_.hardware(m).name, command::lifetime::reboot, std::move(name), std::move(value)},
           std::move(noted));
    });
    equip_for_addresses(m);
    boot(m, duration{static_cast<std::int64_t>(random_.below(500'000'000))});
  }
  if (options_.with_operators) let_operators_in();
  kernel_.after(looks_every, kernel_.world(), [this] { look_at_actors(); });
  for (const auto& f : options_.plan.plan) kernel_.at(instant{f.at}, kernel_.world(), [this, &f] { begin(f); });
}

void world::start_aimed_draws() {
  for (const auto& d : aimed_draws_of(options_.plan, options_.drawn)) {
    auto s = std::make_unique<stage>(*this, d.name, instant{d.until});
    watch(*s);
    s->after(d.from, [&on = *s, begin = d.begin] { begin(on); });
    stages_.push_back(std::move(s));
  }
}

void world::equip_for_addresses(machine_index m) {
  const bool are_given = options_.given && std::ranges::any_of(options_.given->resources, config::is_address);
  if (!are_given && !has_addresses(options_.drawn)) return;
  auto& here = *machines_[m.value];
  here.addresses = std::make_unique<address_table>(kernel_, m, address_book_);
  for (std::uint32_t other = 0; other < m.value; ++other) here.addresses->connect(*machines_[other]->addresses);
  here.natural_drift = natural_drift(options_.drawn, kernel_.random_for("drift", m.value));
  bend_clock(m, here.natural_drift);
}

void world::learn_addresses(const cluster::state& s) {
  const auto version = s.version_of(cluster::configuration_key{});
  if (addresses_learned_ && version <= *addresses_learned_) return;
  addresses_learned_ = version;
  address_book_.learn(s.config().value);
}

const address_table& world::addresses(machine_index m) const {
  TROUPE_ASSERT(machines_[m.value]->addresses != nullptr, "only a run with addresses asks for them");
  return *machines_[m.value]->addresses;
}

replicated_database* world::database(const std::string& resource) {
  const auto found = databases_.find(resource);
  return found == databases_.end() ? nullptr : &found->second;
}

void world::attach_sbd_disk() {
  auto reset = [this](machine_index m) {
    power_off(m, truth_cause::fencing);
    power_on(m);
  };
  sbd_ = std::make_unique<sbd_disk>(
      kernel_, reset,
      sbd_disk::flaws{options_.drawn.has("sbd-missing"), options_.plants.contains(plant::trust_missing_sbd)});
  for (auto& m : machines_) m->processes.fences_by(*sbd_);
}

void world::let_operators_in() {
  auto root_of = [this](machine_index m) {
    auto* running = daemon_of(m);
    return running ? running->root() : caf::actor{};
  };
  auto told = [this](const told_outcome& t) {
    for (auto* o : observers_) o->told(kernel_.now(), t);
  };
  auto given_up = [this](const void_order& v) {
    for (auto* o : observers_) o->given_up(kernel_.now(), v);
  };
  auto end_service = [this](const std::string& slice) {
    for (auto& m : machines_) m->processes.kill_service(slice, truth_cause::by_hand);
  };
  if (uses_sbd(options_.drawn)) attach_sbd_disk();
  if (options_.drawn.has(draw::storage))
    storage_keeper_ = std::make_unique<storage_keeper>(kernel_, instant{options_.plan.faults_for}, [this](machine_index m) {
      power_off(m, "shut out, and rebooted");
      restore_power(m);
    });
  auto forgetful = forgetful_machines(options_.plan);
  const instant opening_ends{opening_of(options_.plan, options_.drawn)};
  installed_ = options_.given ? on_machines(*options_.given, identities_) : draw_configuration(kernel_, identities_, options_);
  auto configuration = installed_;
  if (options_.plants.contains(plant::misplaced_fence_device) && options_.drawn.has("sites"))
    for (auto& d : configuration.devices) d.site = "elsewhere";
  if (options_.drawn.has(two_networks_draw)) add_second_addresses(configuration, kernel_);
  trace_configuration(kernel_, configuration, "cluster");
  guests_ = std::make_unique<guest_machines>(
      kernel_, configuration,
      guest_machines::means{
          [this](machine_index m) { power_on(m); },
          [this](machine_index m, truth_detail why) { power_off(m, std::move(why)); },
          [this](machine_index host, const std::string& slice) {
            processes(host).kill_service(slice, truth_cause::crash);
          }});
  auto calm_from = options_.calm ? instant{} : instant{options_.plan.faults_for};
  auto switch_on = [this](machine_index m) { restore_power(m); };
  auto& drawn = options_.drawn;
  operators_ = std::make_unique<sim::operators>(
      operators::view{kernel_, root_of, told, given_up, end_service, switch_on, calm_from, forgetful, options_.calm,
                      drawn.has(draw::rare_cleanups), drawn.has(draw::lasting_orders),
                      drawn.has(draw::wrong_plans) && !options_.calm, drawn.has(draw::deadlines)},
      std::move(configuration));
  operators_->stay_away(options_.plan.unattended_from(), instant{options_.plan.faults_for});
  operators_->change_nothing_until(opening_ends);
  if (has_console(drawn)) {
    console_access access = [this](console_call call, answer_handler then) { ask(std::move(call), std::move(then)); };
    operators_->use_console(access);
    users_ = std::make_unique<console_users>(workplace{kernel_, options_.plan, access, [this](const fault& f) { begin(f); }},
                                             opening_ends, drawn);
  }
  operators_->begin();
  if (!options_.calm) let_others_in();
}

void world::let_others_in() {
  start_aimed_draws();
  auto may_upgrade = [this, from = instant{opening_of(options_.plan, options_.drawn)}] { return kernel_.now() >= from; };
  if (options_.drawn.has("raise-level") && !old_data_) // repeated, because a fault may swallow the request
    for (int quarter = 2; quarter <= 4; ++quarter)
      kernel_.at(instant{options_.plan.unattended_from().time_since_epoch() * quarter / 4}, kernel_.world(),
                 [this] { operators_->order(command::level_set{known_level}); });
  if (options_.drawn.has(draw::upgrades))
    upgrades_ = std::make_unique<upgrades>(
        kernel_,
        upgrades::means{[this, may_upgrade](command::body what) { if (may_upgrade()) operators_->order(std::move(what)); },
                        [this, may_upgrade](machine_index m, duration away) { if (may_upgrade()) leave(m, away); }},
        options_.plan.unattended_from());
  if (options_.drawn.has(draw::ping_daemons))
    ping_daemons_ = std::make_unique<ping_daemons>(kernel_, [this](machine_index m, std::string value) {
      note(m, {kernel_.hardware(m).name, command::lifetime::reboot, std::string(reach_attribute), std::move(value)}, [] {});
    });
  if (options_.drawn.has("dampening"))
    start_gateway_monitors(kernel_, [this](machine_index m, const command::attribute_item& what) { note(m, what, [] {}); });
}

world::~world() {
  for (auto& m : machines_) m->running.reset();
}

void world::watch(observer& o) {
  observers_.push_back(&o);
  o.begins(options_.plan);
  o.reads_data_from(databases_);
  kernel_.operations().subscribe([&o](const operation_event& event) { o.operation(event); });
  kernel_.logs().subscribe([&o](const log_line& line) { o.logged(line); });
  kernel_.truth().subscribe([&o](const truth_event& event) { o.see(event); });
}

void world::ask(console_call call, answer_handler then) {
  auto& running = machines_[call.where.value]->running;
  if (!running || !kernel_.answers(call.where)) return;
  running->control().ask(std::move(call), [this, then = std::move(then)](const exchange& done) {
    if (kernel_.record().written()) kernel_.record().aside(kernel_.now(), kernel_.name(done.call.where), describe(done));
    for (auto* o : observers_) o->answered(kernel_.now(), done);
    if (then) then(done);
  });
}

static std::string progress_text(const operations::record& r) {
  const auto said = operations::describe(r);
  const auto why = r.result ? r.result->why : r.waits_for.value_or(operations::cause{});
  return fmt::format("operation {} ({}): {} {} {} {}", r.id.value, said.title,
                     r.result ? name_of(r.result->how) : said.step, why.kind, why.resource.text, why.node.text);
}

// The log, among the lines of the trace.
void world::write_down(const node::applied_command& what) {
  if (what.index <= written_ || !kernel_.record().written() || !what.what) return;
  written_ = what.index;
  if (auto* change = std::get_if<command::config_set>(&what.what->what); change && what.refused == refusal::none)
    trace_configuration(kernel_, change->configuration, "config");
  auto refused = what.refused == refusal::none ? "" : fmt::format(" REFUSED: {}", name_of(what.refused));
  kernel_.record().aside(kernel_.now(), "log",
                         fmt::format("{} {} ({}){}", what.index.value, history::describe(what.what->what),
                                     name_of(what.what->from.why), refused));
  if (what.after == nullptr) return;
  for (const auto& [key, r] : what.after->all<cluster::operation_key>())
    if (r.version == what.index) kernel_.record().aside(kernel_.now(), "log", progress_text(r.value));
}

void world::look_at_actors() {
  for (std::uint32_t i = 0; i < machines_.size() && !observers_.empty(); ++i) {
    if (!machines_[i]->running) continue;
    auto rows = machines_[i]->options.directory->list();
    for (auto* o : observers_) o->actors(kernel_.now(), machine_index{i}, rows);
  }
  kernel_.after(looks_every, kernel_.world(), [this] { look_at_actors(); });
}

// --- the loop ---
void world::run_until(instant when) {
  do {
    do {
      run_ready();
      watch_the_moment();
    } while (stuck_.empty() && kernel_.step(std::min(when, next_second_)));
    if (kernel_.now() < next_second_) return;
    next_second_ += 1s;
    for (auto* o : observers_) o->each_second(kernel_.now());
  } while (stuck_.empty() && kernel_.now() < when);
}

void world::run_ready() {
  while (!ready_.empty() && stuck_.empty()) {
    auto chosen = ready_.size() > 1 ? kernel_.random().below(ready_.size()) : 0;
    auto* d = ready_[chosen];
    bool runs = !kernel_.hardware(d->machine()).paused;
    if (runs) {
      d->run_one();
      ++resumes_;
      ++resumed_at_moment_;
      if (resumed_at_moment_ > most_at_moment_ / 2) watch_the_moment();
    }
    if (runs && d->ready()) continue;
    d->listed = false;
    ready_[chosen] = ready_.back();
    ready_.pop_back();
  }
}

// Halfway it remembers what each actor has handled, so that at the limit it can name the one that handled most.
void world::watch_the_moment() {
  if (kernel_.now() != moment_) {
    moment_ = kernel_.now();
    resumed_at_moment_ = 0;
    handled_halfway_.clear();
    return;
  }
  auto count = resumed_at_moment_ + kernel_.at_this_moment();
  if (count <= most_at_moment_ / 2 || (count <= most_at_moment_ && !handled_halfway_.empty())) return;
  std::pair<std::uint64_t, std::string> most{0, "nobody"};
  bool halfway = handled_halfway_.empty();
  for (std::uint32_t i = 0; i < machines_.size(); ++i) {
    if (!machines_[i]->running) continue;
    for (auto& row : machines_[i]->options.directory->list()) {
      auto& before = handled_halfway_[{machine_index{i}, row.path}];
      if (!halfway) most = std::max(most, {row.handled - before, fmt::format("{} on n{}", row.path, i + 1)});
      before = row.handled;
    }
  }
  if (count <= most_at_moment_) return;
  stuck_ = fmt::format("time stands still: {} messages and events at one moment; of the last half {} are of {}", count,
                       most.first, most.second);
}

// --- machines ---
duration world::boot_time() {
  if (options_.drawn.has("slow-boots") && kernel_.now() < options_.plan.unattended_from())
    return time_between(random_, 20s, 90s);
  return boot_takes_least + std::chrono::milliseconds{static_cast<std::int64_t>(random_.below(boot_takes_spread_ms))};
}

void world::power_on(machine_index m) {
  if (kernel_.hardware(m).power != power::off || (guests_ && !guests_->may_have_power(m))) return;
  if (kernel_.now() < machines_[m.value]->dead_until) return;
  kernel_.effects().add(effect::booted);
  boot(m, boot_time());
}

void world::restore_power(machine_index m) {
  grid_.restored(m);
  power_on(m);
}

void world::start_what_the_system_starts(machine_index m, bool late) {
  if (operators_ && !operators_->runs_services(kernel_.hardware(m).name)) return;
  for (auto& slice : kernel_.faults().started_at_boot(m))
    if (auto& table = machines_[m.value]->processes; !operators_ || operators_->configured(slice))
      late ? table.start_unseen(slice) : table.start_by_itself(slice);
}

// What an agent's command does: it asks the daemon of its machine, and waits for the answer, whatever it is.
void world::note(machine_index m, const command::attribute_item& what, std::function<void()> answered) {
  auto* running = daemon_of(m);
  if (!running || !running->root()) return answered();
  auto noted = [this, what, since = kernel_.now(), answered] {
    for (auto* o : observers_) o->noted(kernel_.now(), {since, what});
    answered();
  };
  auto ask = [what, noted, answered = std::move(answered)](caf::event_based_actor* self, const caf::actor& root) {
    auto failed = [answered](const caf::error&) { answered(); };
    self->request(root, caf::infinite, node::ask_parts{})
        .then(
            [=](const node::node_parts& parts) {
              if (!parts.attributes) return answered();
              self->request(parts.attributes, caf::infinite, attributes::note_attribute{what, delay_of(what.name)})
                  .then([noted](const attributes::attribute_noted&) { noted(); }, failed);
            },
            failed);
  };
  auto root = running->root();
  root->home_system().spawn(std::move(ask), root);
}

void world::boot(machine_index m, duration takes) {
  auto& hardware = kernel_.hardware(m);
  ++hardware.boot;
  hardware.power = power::booting;
  hardware.clock.set(kernel_.now(), instant{1s});
  machines_[m.value]->init_wait = init_waits;
  calendars_.booted(kernel_, m);
  kernel_.tell(truth_kind::power_on, m);
  kernel_.after(takes, kernel_.boot_of(m), [this, m] {
    kernel_.hardware(m).power = power::on;
    bool late = !kernel_.faults().started_at_boot(m).empty() && random_.below(2) == 0; // after the node's first look
    if (late || options_.drawn.has("late-units"))
      kernel_.after(std::chrono::milliseconds{static_cast<std::int64_t>(random_.below(system_starts_within_ms))},
                    kernel_.boot_of(m), [this, m] { start_what_the_system_starts(m, true); });
    else
      start_what_the_system_starts(m, false);
    start_daemon(m);
  });
}

void world::start_daemon(machine_index m) {
  auto& here = *machines_[m.value];
  if (here.running) return;
  ++kernel_.hardware(m).life;
  here.stays_away.reset();
  here.shuts_down = false;
  here.daemon_since = kernel_.now();
  kernel_.tell(truth_kind::daemon_up, m);
  for (auto* o : observers_) o->starts_from(kernel_.now(), m, here.disk);
  auto list = [this](daemon& d) {
    if (std::exchange(d.listed, true)) return;
    ready_.push_back(&d);
  };
  auto on_end = [this, m] { kernel_.after({}, kernel_.life_of(m), [this, m] { daemon_ended(m); }); };
  if (old_data_) old_data_->install_version(here.options);
  here.options.directory = std::make_shared<watching::actor_directory>();
  auto* watchdog =
      here.watchdog ? here.watchdog->for_new_daemon(options_.plants.contains(plant::trust_any_watchdog)) : nullptr;
  here.running = std::make_unique<daemon>(
      daemon::place{kernel_, fabric_, here.disk, here.processes, m, watchdog, here.addresses.get(), options_.plants},
      options_.make, here.options, daemon::callbacks{list, on_end});
  if (has_console(options_.drawn)) here.running->open_console(here.options, limits_.status_rows);
}

duration world::until_started_by_hand() {
  const instant healed{options_.plan.faults_for};
  if (kernel_.now() >= healed) return 1s;
  return kernel_.now() >= options_.plan.unattended_from() ? healed - kernel_.now() : time_between(random_, 3s, 20s);
}

void world::daemon_ended(machine_index m) {
  auto& here = *machines_[m.value];
  if (here.addresses) here.addresses->finish_calls();
  if (has_console(options_.drawn) && here.running->ended_for_good() && !here.stays_away)
    here.stays_away = until_started_by_hand();
  if (auto away = std::exchange(here.stays_away, std::nullopt)) {
    kernel_.effects().add(effect::daemon_left);
    kill_daemon(m, truth_cause::left, *away);
    if (!here.shuts_down) return;
    kernel_.effects().add(effect::machine_shut_down);
    power_off(m, truth_cause::shutdown);
    return kernel_.after(*away, kernel_.world(), [this, m] { restore_power(m); });
  }
  if (kernel_.now() - here.daemon_since > init_forgives) here.init_wait = init_waits;
  kill_daemon(m, "ended by itself", here.init_wait);
  here.init_wait = std::min(here.init_wait * 2, init_waits_most);
}

void world::kill_daemon(machine_index m, truth_detail why, duration back_after) {
  auto& here = *machines_[m.value];
  if (!here.running) return;
  ++kernel_.hardware(m).life; // what it had under way is nobody's now
  std::erase(ready_, here.running.get());
  here.running.reset();
  kernel_.tell(truth_kind::daemon_down, m, {}, std::move(why));
  if (kernel_.hardware(m).power == power::on)
    kernel_.after(back_after, kernel_.boot_of(m), [this, m] { start_daemon(m); });
}

void world::power_off(machine_index m, truth_detail why) {
  auto& hardware = kernel_.hardware(m);
  if (hardware.power == power::off) return;
  hardware.power = power::off;
  hardware.paused = false;
  hardware.held.clear();
  kernel_.tell(truth_kind::power_off, m, {}, why);
  kill_daemon(m, truth_cause::power_off, {});
  machines_[m.value]->processes.lose_power();
  if (auto& table = machines_[m.value]->addresses) table->lose_power();
  auto loss = machines_[m.value]->disk.lose_power(random_);
  if (loss.write_lost) kernel_.effects().add(effect::write_lost);
  if (loss.write_torn) kernel_.effects().add(effect::write_torn);
  if (loss.name_lost) kernel_.effects().add(effect::name_change_lost);
}

} // namespace troupe::sim

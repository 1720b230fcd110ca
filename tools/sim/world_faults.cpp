// The world's side of faults: those of one moment strike here, the others act through active_faults while they last.
#include "actors/env/caf.hpp"
#include "tools/sim/overloaded.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/world.hpp"

#include <algorithm>

namespace troupe::sim {

void world::begin(const fault& f) {
  kernel_.tell(truth_kind::fault_began, {}, {}, describe(f));
  for (auto* o : observers_) o->struck(kernel_.now(), f);
  if (strike(f)) return;
  auto ticket = kernel_.faults().begin(f, kernel_.now());
  if (f.lasts != duration{})
    kernel_.after(f.lasts, kernel_.world(), [this, ticket, name = name_of(f)] { end(ticket, name); });
  if (auto* stuck = std::get_if<faults::agent_stuck>(&f.what); stuck && stuck->wakes && f.lasts != duration{})
    kernel_.after(f.lasts + options_.plan.tick, kernel_.world(), [this, slice = stuck->slice] {
      kernel_.effects().add(effect::storage_returned);
      for (auto& m : machines_) m->processes.come_loose(slice);
    });
}

void world::leave(machine_index m, duration back_after) {
  auto& here = *machines_[m.value];
  if (!here.running) return;
  here.stays_away = back_after;
  caf::anon_send(here.running->root(), node::leave{});
}

void world::end(active_faults::ticket ticket, std::string_view name) {
  if (!kernel_.faults().end(ticket)) return; // healed before
  kernel_.tell(truth_kind::fault_ended, {}, {}, std::string(name));
}

void world::bend_clock(machine_index m, std::int64_t ppm) {
  auto& clock = kernel_.hardware(m).clock;
  if (clock.drifts_by() == ppm) return;
  clock.drift(kernel_.now(), ppm);
  if (auto& table = machines_[m.value]->addresses) table->clock_changed();
  if (auto& d = machines_[m.value]->running) d->arm(true);
}

// True: it was a matter of the moment. What lasts and is not in active_faults ends by an event of its own.
bool world::strike(const fault& f) {
  auto later = [&](auto what) {
    if (f.lasts != duration{}) kernel_.after(f.lasts, kernel_.world(), std::move(what));
  };
  auto find = [&](const auto& kind) { return kernel_.find(kind.node); };
  return std::visit(overloaded{[&](const faults::power_loss& x) {
                                 auto m = find(x);
                                 if (kernel_.hardware(m).power != power::off) kernel_.effects().add(effect::power_lost);
                                 power_off(m, "power lost");
                                 auto ends = f.lasts == duration{} ? instant::max() : kernel_.now() + f.lasts;
                                 if (x.stays_off) machines_[m.value]->dead_until = ends;
                                 later([this, m] { restore_power(m); });
                                 return true;
                               },
                               [&](const faults::daemon_restart& x) {
                                 auto m = find(x);
                                 if (machines_[m.value]->running) kernel_.effects().add(effect::daemon_restarted);
                                 kill_daemon(m, "killed", f.lasts);
                                 return true;
                               },
                               [&](const faults::daemon_leaves& x) {
                                 leave(find(x), f.lasts);
                                 return true;
                               },
                               [&](const faults::pause& x) {
                                 auto m = find(x);
                                 kernel_.pause(m, x.clock_stops);
                                 later([this, m] { wake(m); });
                                 return true;
                               },
                               [&](const faults::renumbering&) {
                                 kernel_.effects().add(effect::renumbered);
                                 for (auto& m : machines_) {
                                   m->options.listen = {on_network(m->options.listen.front(), true)};
                                   for (auto& seed : m->options.seeds)
                                     seed.addresses = {on_network(seed.addresses.front(), true)};
                                 }
                                 return true;
                               },
                               [&](const faults::clock_drift& x) {
                                 auto m = find(x);
                                 kernel_.effects().add(effect::clock_drifted);
                                 bend_clock(m, x.by);
                                 later([this, m] { bend_clock(m, machines_[m.value]->natural_drift); });
                                 return true;
                               },
                               [&](const faults::calendar_jump& x) {
                                 auto m = find(x);
                                 kernel_.effects().add(effect::calendar_jumped);
                                 kernel_.hardware(m).calendar_offset += x.by;
                                 later([this, m, by = x.by] { kernel_.hardware(m).calendar_offset -= by; });
                                 return true;
                               },
                               [&](const faults::service_dies& x) {
                                 fail_service(x);
                                 return true;
                               },
                               [&](const faults::addresses_removed& x) {
                                 for (const auto& node : options_.plan.machines)
                                   if (auto& table = machines_[kernel_.find(node).value]->addresses;
                                       table && includes(x.machines, node))
                                     table->remove_all();
                                 return true;
                               },
                               [&](const faults::machine_shutdown& x) {
                                 machines_[find(x).value]->shuts_down = true;
                                 leave(find(x), f.lasts);
                                 return true;
                               },
                               [&](const faults::repair& x) {
                                 for (const auto& node : options_.plan.machines)
                                   if (includes(x.machines, node)) repair(kernel_.find(node));
                                 return true;
                               },
                               [&](const faults::disk_replaced& x) {
                                 auto m = find(x);
                                 power_off(m, "disk replaced");
                                 machines_[m.value]->disk.replace();
                                 kernel_.effects().add(effect::disk_replaced);
                                 later([this, m] { restore_power(m); });
                                 return true;
                               },
                               [&](const faults::disk_bit_flip& x) {
                                 if (machines_[find(x).value]->disk.flip_bit(random_))
                                   kernel_.effects().add(effect::bit_flipped);
                                 return true;
                               },
                               [&](const faults::heal&) {
                                 heal();
                                 return true;
                               },
                               [](const auto&) { return false; }},
                    f.what);
}

void world::wake(machine_index m) {
  if (!kernel_.hardware(m).paused) return;
  kernel_.resume(m);
  if (auto& table = machines_[m.value]->addresses) table->clock_changed();
  auto& d = machines_[m.value]->running;
  if (!d) return;
  d->arm(true);
  if (d->ready() && !std::exchange(d->listed, true)) ready_.push_back(d.get());
}

void world::fail_service(const faults::service_dies& how) {
  auto& table = processes(kernel_.find(how.node));
  if (how.role_only) {
    auto found = std::ranges::find_if(table.services(), [](auto& s) { return s.second.promoted; });
    if (found == table.services().end()) return;
    kernel_.effects().add(effect::role_lost);
    return table.lose_role(std::string(found->first));
  }
  auto slice = how.slice.empty() && !table.services().empty() ? pick(random_, table.services()).first : how.slice;
  if (!table.services().contains(slice)) return;
  kernel_.effects().add(how.check_only ? effect::check_broken : effect::service_died);
  how.check_only ? table.break_check(slice) : table.kill_service(slice, truth_cause::crash);
}

void world::repair(machine_index m) {
  auto& here = *machines_[m.value];
  here.dead_until = {};
  wake(m);
  bend_clock(m, here.natural_drift);
  restore_power(m);
  here.processes.come_loose();
  // Leaving may take most of the quiet time; no absence begins in that.
  if (here.stays_away) here.stays_away = std::min<duration>(*here.stays_away, std::chrono::seconds{1});
  if (users_ && kernel_.hardware(m).power == power::on) start_daemon(m);
}

void world::heal() {
  kernel_.faults().clear();
  for (std::uint32_t i = 0; i < kernel_.machine_count(); ++i) repair(machine_index{i});
}

} // namespace troupe::sim

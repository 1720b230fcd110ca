#include "tools/sim/active_faults.hpp"

#include <algorithm>

namespace troupe::sim {

active_faults::active_faults(std::vector<node_name> machines)
  : machines_(std::move(machines)) {
  work_out();
}

active_faults::ticket active_faults::begin(const fault& f, instant now) {
  active_.push_back({++last_, f, f.lasts == duration{} ? instant::max() : now + f.lasts});
  work_out();
  return last_;
}

bool active_faults::end(ticket which) {
  bool there = std::erase_if(active_, [&](const acting& a) { return a.number == which; }) != 0;
  if (there) work_out();
  return there;
}

void active_faults::clear() {
  active_.clear();
  work_out();
}

bool active_faults::names(const nodes& list, machine_index machine) const {
  return list.empty() || std::find(list.begin(), list.end(), machines_[machine.value]) != list.end();
}

void active_faults::each_link(const nodes& from, const nodes& to, auto&& change) {
  for (std::uint32_t a = 0; a < machines_.size(); ++a)
    for (std::uint32_t b = 0; b < machines_.size(); ++b)
      if (a != b && names(from, machine_index{a}) && names(to, machine_index{b}))
        change(links_[a * machines_.size() + b]);
}

void active_faults::work_out() {
  links_.assign(machines_.size() * machines_.size(), {});
  networks_.fill({});
  disks_.assign(machines_.size(), {});
  auto disk_of = [&](const node_name& name) -> disk_trouble& {
    auto found = std::find(machines_.begin(), machines_.end(), name);
    return disks_[static_cast<std::size_t>(found - machines_.begin())];
  };
  auto max_rate = [](rate& into, rate other) { into.ppm = std::max(into.ppm, other.ppm); };
  for (const auto& [number, f, until] : active_) {
    if (auto* p = std::get_if<faults::partition>(&f.what)) {
      each_link(p->from, p->to, [&](link_state& l) {
        l.cut = true;
        l.one_way = p->one_way;
      });
      if (!p->one_way) each_link(p->to, p->from, [](link_state& l) { l.cut = true; });
    } else if (auto* x = std::get_if<faults::loss>(&f.what)) {
      each_link(x->from, x->to, [&, until = until](link_state& l) {
        max_rate(l.loss, x->of);
        l.loss_until = std::max(l.loss_until, until);
      });
    } else if (auto* hole = std::get_if<faults::mtu_black_hole>(&f.what)) {
      for (auto& n : networks_) n.mtu = std::min(n.mtu, hole->mtu);
    } else if (auto* failed = std::get_if<faults::network_fails>(&f.what)) {
      auto& n = networks_[failed->second ? 1 : 0];
      n.drops_tcp = true;
      n.drops_udp |= !failed->only_tcp;
    } else if (auto* d = std::get_if<faults::duplication>(&f.what)) {
      each_link(d->from, d->to, [&](link_state& l) { max_rate(l.duplication, d->of); });
    } else if (auto* s = std::get_if<faults::delay>(&f.what)) {
      each_link(s->from, s->to, [&](link_state& l) { l.delay += s->by; });
    } else if (auto* r = std::get_if<faults::reordering>(&f.what)) {
      each_link(r->from, r->to, [&](link_state& l) { l.reordering += r->up_to; });
    } else if (auto* io = std::get_if<faults::disk_sync_fails>(&f.what)) {
      disk_of(io->node).sync_fails = true;
    } else if (auto* full = std::get_if<faults::disk_full>(&f.what)) {
      disk_of(full->node).full = true;
    } else if (auto* slow = std::get_if<faults::disk_slow>(&f.what)) {
      disk_of(slow->node).slower += slow->by;
    } else if (auto* hung = std::get_if<faults::disk_hangs>(&f.what)) {
      disk_of(hung->node).hangs = true;
    } else if (auto* closed = std::get_if<faults::port_closed>(&f.what)) {
      each_link(closed->from, closed->to, [](link_state& l) { l.port_closed = true; });
    } else if (auto* firewall = std::get_if<faults::tcp_blocked>(&f.what)) {
      each_link({firewall->node}, {}, [](link_state& l) { l.tcp_blocked = true; });
      each_link({}, {firewall->node}, [](link_state& l) { l.tcp_blocked = true; });
    }
  }
}

agent_trouble active_faults::agent(machine_index machine, std::string_view slice, std::string_view action) const {
  agent_trouble found;
  auto concerns = [&](const auto& kind) {
    return names(kind.on, machine) && (kind.slice.empty() || kind.slice == slice);
  };
  auto befalls = [&](const auto& kind) { return concerns(kind) && (kind.action.empty() || kind.action == action); };
  for (const auto& [number, f, until] : active_) {
    if (auto* slow = std::get_if<faults::agent_slow>(&f.what); slow && befalls(*slow)) found.slower += slow->by;
    if (auto* fails = std::get_if<faults::agent_fails>(&f.what); fails && befalls(*fails)) found.fails = fails->status;
    if (auto* hangs = std::get_if<faults::agent_hangs>(&f.what); hangs && befalls(*hangs)) found.hangs = true;
    if (auto* stuck = std::get_if<faults::agent_stuck>(&f.what); stuck && befalls(*stuck)) found.stuck = true;
    if (auto* gone = std::get_if<faults::agent_missing>(&f.what); gone && concerns(*gone)) found.missing = true;
    if (auto* host = std::get_if<faults::launch_fails>(&f.what); host && concerns(*host)) found.not_launched = true;
    if (auto* leaves = std::get_if<faults::stop_leaves>(&f.what); leaves && concerns(*leaves) && action == "stop")
      found.leaves = true;
  }
  return found;
}

std::vector<std::string> active_faults::started_at_boot(machine_index machine) const {
  std::vector<std::string> slices;
  for (const auto& [number, f, until] : active_)
    if (auto* starts = std::get_if<faults::boot_starts>(&f.what); starts && names(starts->on, machine))
      slices.push_back(starts->slice);
  return slices;
}

std::set<std::string> active_faults::without_carrier(machine_index machine) const {
  std::set<std::string> interfaces;
  for (const auto& each : active_)
    if (const auto* lost = std::get_if<faults::carrier_loss>(&each.what.what); lost && names(lost->machines, machine))
      interfaces.insert(lost->interface);
  return interfaces;
}

bool active_faults::is_cut_from_service_network(machine_index machine, bool as_asker) const {
  return std::ranges::any_of(active_, [&](const acting& each) {
    const auto* cut = std::get_if<faults::service_network_cut>(&each.what.what);
    return cut != nullptr && names(cut->machines, machine) && (as_asker || !cut->one_way);
  });
}

bool active_faults::duplicates_addresses() const {
  return std::ranges::any_of(
      active_, [](const acting& each) { return std::holds_alternative<faults::addresses_duplicated>(each.what.what); });
}

bool active_faults::tracked_service_fails(machine_index machine) const {
  return std::ranges::any_of(active_, [&](const acting& each) {
    const auto* fails = std::get_if<faults::tracked_service_fails>(&each.what.what);
    return fails != nullptr && names(fails->machines, machine);
  });
}

fence_trouble active_faults::fence(machine_index target, machine_index asked_by, bool replaceable) const {
  fence_trouble found;
  for (const auto& [number, f, until] : active_) {
    if (auto* fails = std::get_if<faults::fence_fails>(&f.what); fails && names(fails->target, target) && names(fails->asked_by, asked_by))
      if (replaceable || !fails->replaceable) found.fails = true, found.silent |= fails->silent;
    if (auto* lies = std::get_if<faults::fence_lies>(&f.what); lies && names(lies->target, target)) found.lies = true;
    if (auto* hangs = std::get_if<faults::fence_hangs>(&f.what); hangs && names(hangs->target, target))
      found.hangs = true;
    if (auto* late = std::get_if<faults::fence_late>(&f.what); late && names(late->target, target))
      found.late = late->by;
    if (auto* plug = std::get_if<faults::wrong_plug>(&f.what); plug && names(plug->target, target))
      found.wrong_plug = true;
    if (auto* on = std::get_if<faults::fence_on_fails>(&f.what); on && names(on->target, target)) found.on_fails = true;
  }
  return found;
}

} // namespace troupe::sim

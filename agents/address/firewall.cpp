#include "agents/address/firewall.hpp"

#include "agents/address/nft_rule.hpp"
#include "messages/types/assert.hpp"
#include "transport/loop/event_loop.hpp"

#include <fmt/format.h>

#include <fstream>
#include <system_error>

namespace troupe::agents::address {

using netlink::or_errno;

namespace {

constexpr std::uint32_t any_packet = 0; // the key of the timers' sets
// How long the call may take that restores a timer. It doubles with each attempt.
constexpr std::chrono::milliseconds first_allowance{10};
constexpr int max_timer_attempts = 4;
constexpr int max_rebuilds_per_call = 3;

std::uint32_t boot_fingerprint() {
  std::uint32_t first_group = 0;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> std::hex >> first_group;
  return first_group;
}

// Before Linux 6.12, inserting an element that exists does not restart its timeout, so the set is cleared first.
set_changes restart_of(std::size_t timer, duration length) {
  set_changes out;
  out.clear(gate_rules::timer_sets.at(timer));
  if (length >= nft::longest_tick)
    out.insert(gate_rules::timer_sets.at(timer), netlink::bytes_of(any_packet),
               std::chrono::floor<std::chrono::milliseconds>(length));
  return out;
}

void activate(set_changes& changes, std::size_t timer) {
  for (const auto* set : gate_rules::active_sets) changes.clear(set);
  changes.clear(gate_rules::renewed_set);
  changes.insert(gate_rules::active_sets.at(timer), netlink::bytes_of(any_packet));
}

void add_difference(set_changes& changes, const gate_map& before, const gate_map& after) {
  const auto closes = [](const gate_map& all, const ip_address& ip) {
    return all.contains(ip) && all.at(ip) == gate::closed;
  };
  for (const auto& [ip, kind] : before) {
    if (!after.contains(ip)) changes.erase(gate_rules::gated_sets.at(ip.is_v6), ip.raw());
    if (kind == gate::closed && !closes(after, ip)) changes.erase(gate_rules::closed_sets.at(ip.is_v6), ip.raw());
  }
  for (const auto& [ip, kind] : after) {
    if (!before.contains(ip)) changes.insert(gate_rules::gated_sets.at(ip.is_v6), ip.raw());
    if (kind == gate::closed && !closes(before, ip)) changes.insert(gate_rules::closed_sets.at(ip.is_v6), ip.raw());
  }
}

std::unexpected<error> cannot_use_nftables(int error_number) {
  if (error_number == EPROTONOSUPPORT || error_number == EOPNOTSUPP || error_number == EINVAL)
    return failure("cannot use nftables: this kernel does not have it. Run `modprobe nf_tables`, or use a kernel with "
                   "CONFIG_NF_TABLES");
  return netlink::cannot("use nftables", error_number);
}

// Linux has no distinct error number for a missing family or expression: it is ENOENT or EOPNOTSUPP.
std::unexpected<error> cannot_install(const std::string& table, int error_number) {
  return failure(
      fmt::format("cannot install the nftables tables {}: {}. Check that the kernel has nftables for inet and "
                  "arp, and the module nft_fib_inet",
                  table, std::generic_category().message(error_number)));
}

} // namespace

result<void> firewall::open() {
  if (tables_) return {};
  boot_ = boot_fingerprint();
  auto opened = gate_tables::open(table_);
  if (!opened) return cannot_use_nftables(opened.error());
  if (const auto adopted = adopt(*opened); !adopted) return cannot_use_nftables(adopted.error());
  tables_ = std::move(*opened);
  damaged_ = true; // nothing has watched the rules since the last daemon
  return {};
}

or_errno<void> firewall::adopt(gate_tables& from) {
  int failed = 0;
  const auto read = [&](const char* set) {
    auto found = from.read(set);
    if (!found) failed = found.error();
    return found.value_or(std::vector<gate_tables::element>{});
  };
  const auto boots = read(gate_rules::boot_set);
  if (failed != 0) return std::unexpected(failed);
  const auto is_this_boot = [&](const auto& one) { return netlink::value_of<std::uint32_t>(one.key) == boot_; };
  if (std::none_of(boots.begin(), boots.end(), is_this_boot)) return {};
  // The tables of released versions lack this set.
  const auto flags = read(gate_rules::original_set);
  const auto is_one = [](const auto& one) { return netlink::value_of<std::uint32_t>(one.key) == 1; };
  if (!flags.empty() && std::none_of(flags.begin(), flags.end(), is_one)) return {};

  gate_map found;
  for (const bool is_v6 : {false, true}) {
    const auto is_address = [is_v6](const auto& one) { return one.key.size() == ip_address{is_v6}.raw().size(); };
    for (const auto& one : read(gate_rules::gated_sets.at(is_v6)))
      if (is_address(one)) found[ip_address::from(one.key)] = gate::leased;
    for (const auto& one : read(gate_rules::closed_sets.at(is_v6)))
      if (is_address(one) && found.contains(ip_address::from(one.key))) found[ip_address::from(one.key)] = gate::closed;
  }

  // Both timers can be active if a saved ruleset was loaded over the tables. The earlier end is the safe one.
  std::optional<instant> end;
  for (std::size_t timer = 0; timer < gate_rules::timer_sets.size(); ++timer) {
    if (read(gate_rules::active_sets.at(timer)).empty()) continue;
    const auto before = loop::event_loop::now();
    const auto running = read(gate_rules::timer_sets.at(timer));
    end = std::min(end.value_or(instant::max()), running.empty() ? instant{} : before + running.front().remaining);
    active_ = timer;
  }
  const auto before = loop::event_loop::now();
  const auto renewed = read(gate_rules::renewed_set);
  if (failed != 0) return std::unexpected(failed);
  gates_ = std::move(found);
  // A saved ruleset that was loaded over the tables has started its timers again. They prove no lease.
  if (!std::all_of(flags.begin(), flags.end(), is_one)) return {};
  active_end_ = end.value_or(instant{});
  for (const auto& one : renewed) active_end_ = std::max(active_end_, before + one.remaining);
  return {};
}

bool firewall::drops(const ip_address& ip) const {
  const auto found = gates_.find(ip);
  return found != gates_.end() && (found->second == gate::closed || loop::event_loop::now() >= active_end_);
}

void firewall::notice_changes() {
  if (tables_->were_changed()) damaged_ = true;
}

result<void> firewall::repair() {
  notice_changes();
  for (int attempt = 1; damaged_; ++attempt) {
    const auto rebuilt = rebuild();
    damaged_ = false;
    notice_changes();
    // A rebuild can fail because a second reload came between its steps.
    if (!rebuilt && (!std::exchange(damaged_, true) || attempt == max_rebuilds_per_call)) return rebuilt;
    if (damaged_ && attempt == max_rebuilds_per_call)
      return failure(fmt::format("another program keeps changing the nftables tables {}. Stop that program", table_));
  }
  return {};
}

// Linux counts a timeout from the call, so a pause before the call would extend the timer. No traffic depends on the
// spare timer, and the clock afterwards shows whether there was a pause.
or_errno<void> firewall::run_spare_until(instant end) {
  auto allowance = first_allowance;
  for (int attempt = 0; attempt < max_timer_attempts; ++attempt, allowance *= 2) {
    const auto latest_start = loop::event_loop::now() + allowance;
    if (auto done = tables_->commit(restart_of(spare(), end - latest_start)); !done) return done;
    if (loop::event_loop::now() <= latest_start) return {};
  }
  return tables_->commit(restart_of(spare(), {}));
}

// The rules come last, and no step removes a working gate or a running timer. A rebuild therefore neither interrupts a
// holder nor opens a gate.
result<void> firewall::rebuild() {
  started_by_packet_ = false;
  if (gates_.empty()) {
    if (const auto removed = tables_->remove(); !removed) return cannot_use_nftables(removed.error());
    return {};
  }
  if (const auto made = tables_->create_sets(); !made) return cannot_install(table_, made.error());
  set_changes contents;
  for (const auto& sets : {gate_rules::gated_sets, gate_rules::closed_sets})
    for (const auto* set : sets) contents.clear(set);
  add_difference(contents, {}, gates_);
  contents.clear(gate_rules::boot_set);
  contents.insert(gate_rules::boot_set, netlink::bytes_of(boot_));
  activate(contents, spare());
  auto filled = run_spare_until(active_end_);
  if (filled) filled = tables_->commit(contents);
  if (!filled) return netlink::cannot("fill the nftables tables " + table_, filled.error());
  active_ = spare();
  if (const auto made = tables_->replace_rules(packets_.new_rules(length_)); !made)
    return cannot_install(table_, made.error());
  return {};
}

result<void> firewall::start_timer(duration length) {
  spare_end_.reset();
  const auto end = loop::event_loop::now() + length;
  length_ = length;
  if (!gates_.empty() && !packets_.has_rules_for(length)) damaged_ = true;
  if (auto repaired = repair(); !repaired) return repaired;
  started_by_packet_ = !gates_.empty() && packets_.start(*tables_, length);
  spare_end_ = end;
  return {};
}

or_errno<void> firewall::update(const gate_map& all, bool swap_timers) {
  set_changes changes;
  add_difference(changes, gates_, all);
  // Packets cannot shorten the active timer.
  const bool only_extends = swap_timers && changes.empty() && active_end_ <= *spare_end_;
  if (only_extends && started_by_packet_ && packets_.grant(*tables_, *spare_end_)) return {};
  if (swap_timers) {
    if (auto started = run_spare_until(*spare_end_); !started) return started;
    activate(changes, spare());
  }
  auto done = tables_->commit(changes);
  if (done && swap_timers) active_ = spare();
  return done;
}

result<void> firewall::set_gates(gate_map all, bool swap_timers) {
  TROUPE_ASSERT(!swap_timers || has_spare(), "a timer that was not started would become the active one");
  notice_changes();
  const bool had_tables = !gates_.empty();
  if (had_tables == all.empty()) damaged_ = true; // the tables have to be created or removed
  if (had_tables && !damaged_ && !update(all, swap_timers)) damaged_ = true;
  gates_ = std::move(all);
  if (swap_timers) active_end_ = *std::exchange(spare_end_, std::nullopt);
  auto repaired = repair();
  if (!repaired && !had_tables) gates_.clear(); // so that a machine that cannot have gates does not retry forever
  return repaired;
}

} // namespace troupe::agents::address

// What is done about one attempt, step by step.
#include "actors/fencing/duties.hpp"
#include "actors/fencing/last_resort.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/console/console.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace troupe::fencing {

constexpr duration longest_rejoin_wait = std::chrono::seconds{10};

bool duties::busy(const duty& d) {
  return d.at == phase::listening ||
         std::any_of(d.parts.begin(), d.parts.end(), [](const auto& each) { return each.second.outstanding; });
}

std::string duties::names_of(const duty& d) {
  std::string out;
  for (const auto& [name, part] : d.parts)
    if (part.proves) out += (out.empty() ? "" : ", ") + name.text;
  return out;
}

std::size_t duties::proving(const duty& d) {
  return static_cast<std::size_t>(
      std::count_if(d.parts.begin(), d.parts.end(), [](const auto& each) { return each.second.proves; }));
}

// An online target is read first, to tell an unused outlet from that of another machine. A lost one gets time to rejoin
// once every level has failed.
job duties::off_job(log_index id, const duty& d, const device_name& device) const {
  job off{id, aim::off, d.target};
  if (d.of.failures + 1 < routes_to(d.target)) off = before_next_route(off, devices_, device);
  off.just_read = d.parts.at(device).just_read;
  if (d.asked_for) {
    off.read_first = is_here(d.target);
    return off;
  }
  std::set<std::uint32_t> levels;
  for (const auto& each : devices_)
    if (config::switches_power_of(each, d.target)) levels.insert(each.level);
  off.read_first = d.of.failures >= levels.size();
  off.rejoin_wait = std::min(2 * tolerate_, longest_rejoin_wait);
  return off;
}

void duties::power_off(log_index id, duty& d, outputs& out) {
  TROUPE_ASSERT(!d.closed, "a power-off begins only for an open attempt");
  d.at = phase::off;
  out.push_back(remark{false, fmt::format("powering off {} (attempt {}, level {}) using {}", d.target.text, id.value,
                                          d.of.level, names_of(d))});
  order_all(id, d, aim::off, out);
}

void duties::order_all(log_index id, duty& d, aim what, outputs& out) {
  for (auto& [name, p] : d.parts) {
    if (!p.proves || (what == aim::on && !(p.reboot && p.tried))) continue;
    TROUPE_ASSERT(!p.outstanding, "an attempt gives a device one job at a time");
    p.outstanding = true;
    p.reached = false;
    // No failover waits for the reading after a withdrawn `off` either.
    job other{.attempt = id, .what = what, .target = d.target, .yields = what == aim::on || d.at == phase::looking};
    out.push_back(order{name, what == aim::off ? off_job(id, d, name) : other});
  }
}

void duties::give_up(log_index id, duty& d, outputs& out) {
  d.given_up = true;
  for (const auto& [name, p] : d.parts)
    if (p.outstanding) out.push_back(withdraw{name, id});
}

// Every order of the present phase has come to its end.
void duties::all_over(log_index id, duty& d, outputs& out) {
  bool reached = proving(d) > 0 && std::all_of(d.parts.begin(), d.parts.end(), [](const auto& each) {
                   return each.second.reached || !each.second.proves;
                 });
  if (d.at == phase::looking) {
    reached ? listen(id, d, out) : restore(id, d, out);
  } else if (d.at == phase::off || d.at == phase::confirming) {
    if (d.closed) {
      d.at = phase::settled;
      if (is_here(d.target)) take_back(id, d, out);
    } else if (reached && d.at == phase::off && proving(d) > 1) {
      d.at = phase::confirming;
      return order_all(id, d, aim::confirm_off, out);
    } else if (reached) {
      listen(id, d, out);
    } else {
      std::string why;
      for (const auto& [name, p] : d.parts)
        if (!p.reached && (p.proves || proving(d) == 0)) why += (why.empty() ? "" : "; ") + name.text + ": " + p.note;
      if (needless(d)) why = "the node has rejoined; " + why;
      fail(id, d, why, out);
    }
  }
}

void duties::listen(log_index id, duty& d, outputs& out) {
  TROUPE_ASSERT(!busy(d), "the check for silence begins after all devices have answered");
  d.at = phase::listening;
  duration longest{};
  for (const auto& [name, p] : d.parts) longest = std::max(longest, p.off_took);
  const bool plugs_proven = !is_here(d.target) && proven_levels(d.target).contains(d.of.level);
  out.push_back(orders::listen{id, d.target, longest, plugs_proven});
}

duties::outputs duties::listened(log_index attempt, silence result) {
  outputs out;
  auto found = duties_.find(attempt);
  if (found == duties_.end() || found->second.at != phase::listening) return out;
  auto& d = found->second;
  auto target = members_.find(d.target);
  bool landed_late = d.looked_at != log_index{}; // the attempt is over, and its `off` has hit this later session
  if (landed_late) d.of.boot = d.looked_at;
  bool rebooted = target != members_.end() && target->second.boot != d.of.boot;
  bool saw_power_go = result == silence::fell_silent &&
                      std::ranges::none_of(d.parts, [](const auto& each) { return each.second.was_off; });
  auto why = distrusted_plugs(d);
  if (result == silence::still_answers) {
    if (!rebooted) report_wrong_plugs(attempt, d, out);
    why = rebooted ? "the node has rejoined"
                   : fmt::format("{}: {} still answers after the power-off. Check its plug", names_of(d), d.target.text);
  } else if (d.of.tests_plugs && !saw_power_go) {
    why = fmt::format("{}: cannot test the plug of {}: the node or the plug was already off", names_of(d), d.target.text);
  }
  if (landed_late && why.empty()) {
    if (std::exchange(off_[d.target], d.looked_at) != d.looked_at) off_evidence_[d.target] = "its power is off";
    was_off_at(d.target, d.of.level, {});
  }
  if (why.empty() && !landed_late)
    prove(attempt, d, out, saw_power_go); // also if it is closed: the kernel may still need the proof for an earlier boot
  else if (d.closed || landed_late)
    restore(attempt, d, out);
  else
    fail(attempt, d, why, out);
  forget_closed(out);
  return out;
}

// A plug that was on belongs to another machine, which gets its power back whatever `action` says. A plug that was off
// stays off: if it were on, it would look right.
void duties::report_wrong_plugs(log_index id, duty& d, outputs& out) {
  off_.erase(d.target);
  for (auto& [name, p] : d.parts) {
    if (!p.proves) continue;
    bool was_unused = p.was_off && d.of.failures == 0; // an earlier attempt may have switched it
    auto event = was_unused ? command::plug_event::reads_off : command::plug_event::survived_off;
    out.push_back(say{spoken(id, command::plug_report{name, d.target, event, d.of.boot, p.identity})});
    p.reboot = !was_unused;
  }
}

void duties::prove(log_index id, duty& d, outputs& out, bool saw_power_go) {
  TROUPE_ASSERT(distrusted_plugs(d).empty(), "a wrong plug never confirms fencing");
  auto by = names_of(d);
  command::fence_proof proof{d.target, d.of.boot, config::proof_kind::power, id,
                             console::cut(by + " confirmed power off", command::max_note)};
  const bool switched_all = std::ranges::all_of(d.parts, [](const auto& each) { return each.second.off; });
  if (saw_power_go && switched_all) proof.tested_plugs = d.level_identity;
  out.push_back(say{spoken(id, std::move(proof))});
  restore(id, d, out);
}

void duties::fail(log_index id, duty& d, const std::string& why, outputs& out) {
  TROUPE_ASSERT(d.at != phase::off || !busy(d), "an attempt fails only when its `off` calls have ended");
  d.at = phase::settled;
  if (d.shutters.empty() || needless(d)) {
    const bool sent_no_off = !d.may_have_sent_off;
    out.push_back(say{spoken(id, command::fence_failed{d.target, id, console::cut(why, command::max_note), sent_no_off})});
  } else {
    d.may_have_sent_off = true;
    shut_outs_.begin({id, d.target, d.of.boot, std::move(d.shutters), why}, out);
  }
  // What is known to be off is not left so: it may be half of a node's power. And what may have gone off, if the
  // target is here again. Else the next attempt decides: an `on` now would only get into its way.
  bool back = needless(d);
  for (auto& [name, p] : d.parts) {
    if (p.reboot && p.tried && !p.off && !back) failed_offs_[{d.target, name}] = {id, d.of.boot};
    p.tried = back ? p.tried : p.off;
  }
  back ? take_back(id, d, out) : restore(id, d, out);
}

// The proof powers on only its own level. A node would stay off if a failed `off` of another level has landed.
void duties::power_on_failed_routes(outputs& out) {
  std::erase_if(failed_offs_, [&](const auto& each) {
    const auto& plug = each.first;
    const auto target = members_.find(plug.target);
    if (target == members_.end() || target->second.boot != each.second.boot) return true;
    const auto last = attempts_.find(plug.target);
    if (!std::holds_alternative<cluster::down>(target->second.here) || last == attempts_.end()) return false;
    const auto& proof = last->second.value;
    if (proof.ended != cluster::attempt::end::proved || proof.by_operator) return true;
    const auto is_covered = [&](const config::fence_device& d) {
      return d.level == proof.level && config::switches_power_of(d, plug.target) && (d.name == plug.device || !d.reboot);
    };
    if (std::ranges::none_of(devices_, is_covered) && distrust_of(plug.device, plug.target) == nullptr)
      out.push_back(
          order{plug.device, {.attempt = each.second.attempt, .what = aim::on, .target = plug.target, .yields = true}});
    return true;
  });
}

void duties::take_back(log_index id, duty& d, outputs& out) {
  auto comes_on = [](const auto& each) { return !each.second.proves || (each.second.reboot && each.second.tried); };
  if (proving(d) == 0 || !std::ranges::all_of(d.parts, comes_on)) return restore(id, d, out);
  d.at = phase::looking;
  d.looked_at = members_.at(d.target).boot;
  order_all(id, d, aim::confirm_off, out);
}

void duties::restore(log_index id, duty& d, outputs& out) {
  d.at = phase::restoring;
  order_all(id, d, aim::on, out);
}

command::command duties::spoken(log_index id, command::body what) const {
  return command::from_node(self_, std::move(what), reason::result, {id});
}

} // namespace troupe::fencing

#include "actors/fencing/split_duties.hpp"

#include "actors/fencing/last_resort.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

bool split_duties::busy(const work& w) {
  return std::ranges::any_of(w.parts, [](const auto& each) { return each.second.outstanding; });
}

std::optional<log_index> split_duties::boot_of(const node_name& target) const {
  auto w = std::ranges::find(works_, target, [](const work& each) { return each.what.target; });
  return w == works_.end() ? std::nullopt : std::optional(w->what.boot);
}

split_duties::outputs split_duties::begin(instant now, round r) {
  outputs out;
  for (auto& w : works_) {
    for (auto& each : w.survey.withdrawals()) out.emplace_back(std::move(each));
    if (w.at == phase::reading) w.parts.clear();
    for (auto& [name, p] : w.parts)
      if (p.outstanding) out.emplace_back(duties::withdraw{name, w.job});
    w.at = phase::ended;
    if (busy(w)) old_ones_.push_back(std::move(w));
  }
  works_.clear();
  round_ = std::move(r);
  failed_at_.reset();
  missed_turn_ = given_up_ = false;
  failures_.clear();
  if (round_.number != 0 && round_.chosen != refuted_at_) refuted_.clear();
  for (auto& t : round_.targets) {
    auto& w = works_.emplace_back();
    w.what = t;
    drop_distrusted_levels(w.what);
    w.pause = first_split_pause;
    if (round_.idles_for == duration{})
      take_level(now, w, out);
    else
      w.at = phase::pausing, w.again_at = now + round_.idles_for;
  }
  tell_of_shots(now, out);
  restore(out);
  return out;
}

// The devices of a level are redundant power supplies, so the others prove nothing without the distrusted one.
void split_duties::drop_distrusted_levels(wanted& w) {
  if (auto found = refuted_.find(w.target); found != refuted_.end())
    w.distrusted.insert(found->second.begin(), found->second.end());
  std::set<std::uint32_t> levels;
  for (const auto& d : w.devices) {
    if (!w.distrusted.contains(d.name)) continue;
    levels.insert(d.level);
    failures_[d.name] = duties::distrust_text(w.target);
  }
  std::erase_if(w.devices, [&](const config::fence_device& d) { return levels.contains(d.level); });
}

void split_duties::refute(const node_name& target) {
  for (const auto& w : works_) {
    if (w.what.target != target || w.at != phase::proved) continue;
    for (const auto& [name, p] : w.parts) refuted_[target].insert(name);
    refuted_at_ = round_.chosen;
  }
}

void split_duties::tell_of_shots(instant now, outputs& out) {
  for (auto at = shots_.begin(); at != shots_.end();) {
    auto& [target, s] = *at;
    auto is_its_call = [&of = target](const work& w) { return w.what.target == of && w.shoots && busy(w); };
    if (boot_of(target)) { // this round wants it dead as well
      s.tell_at.reset();
    } else if (!std::ranges::any_of(old_ones_, is_its_call)) {
      if (now < s.ended + s.margin) out.emplace_back(may_land{target});
      at = shots_.erase(at);
      continue;
    } else if (now >= s.tell_at.value_or(now)) {
      out.emplace_back(may_land{target});
      s.tell_at = now + std::max(s.margin / 2, least_between_words);
    }
    ++at;
  }
}

// Not what the present round wants dead, and not before the calls of earlier ones are over: an `off` may still land.
void split_duties::restore(outputs& out) {
  auto is_at_work = [&](const node_name& target) {
    auto same = [&](const work& w) { return w.what.target == target; };
    return std::ranges::any_of(works_, same) || std::ranges::any_of(old_ones_, same);
  };
  std::vector<work> begun;
  for (auto& [target, devices] : gone_off_) {
    if (is_at_work(target)) continue;
    auto& w = begun.emplace_back();
    w.what.target = target;
    w.job = log_index{first_job.value + ++jobs_};
    w.at = phase::ended;
    for (const auto& name : devices) {
      w.parts[name].outstanding = true;
      // If the target is off, quorum depends on the next power reading. power_on_retries repeats an interrupted call.
      out.emplace_back(duties::order{name, {.attempt = w.job, .what = aim::on, .target = target, .yields = true}});
    }
  }
  for (auto& w : begun) {
    gone_off_.erase(w.what.target);
    old_ones_.push_back(std::move(w));
  }
}

void split_duties::take_level(instant now, work& w, outputs& out) {
  w.parts.clear();
  w.reading = w.usual_reading = {};
  w.held_until.reset();
  const bool was_readable = std::exchange(w.readable, false);
  std::vector<route_option> options;
  for (const auto& d : w.what.devices)
    options.push_back({.way = {d.level},
                       .known_to_fail = w.what.failing_levels.contains(d.level),
                       .last_resort = is_last_resort(w.what.devices, w.what.target, d.level)});
  const auto next = next_route(options, w.tried);
  if (!next) return pause(now, w, was_readable, out);
  w.job = log_index{first_job.value + ++jobs_};
  w.level = next->level;
  w.tried.insert(*next);
  for (const auto& d : w.what.devices)
    if (d.level == w.level) w.parts[d.name];
  read_power(now, w, out);
}

void split_duties::pause(instant now, work& w, bool was_readable, outputs& out) {
  w.at = phase::pausing;
  w.tried.clear();
  w.survey.forget_answers();
  w.was_unreadable = !was_readable;
  w.again_at = now + w.pause;
  w.pause = next_backoff(w.pause, longest_split_pause);
  if (failed_at_) return;
  failed_at_ = now;
  out.emplace_back(duties::remark{
      true,
      fmt::format("fencing of {0} failed, and half of the voters have no quorum without it. Fix the fence device, or "
                  "power {0} off and run `troupe fence {0} --confirmed-off --reason TEXT`",
                  w.what.target.text),
      env::log_kind::split_fencing_failed});
  out.emplace_back(failed{round_.number});
  give_up_if_due(now, out);
}

void split_duties::give_up_if_due(instant now, outputs& out) {
  if (!failed_at_ || now < *failed_at_ + round_.serves_for || std::exchange(given_up_, true)) return;
  out.emplace_back(gave_up{round_.number});
}

bool split_duties::has_several_levels(const work& w) {
  return std::ranges::any_of(w.what.devices, [&](const auto& d) { return d.level != w.level; });
}

// A reading is not repeated if there is another level to try, so that this half still gets its first turn.
void split_duties::read_power(instant now, work& w, outputs& out) {
  w.at = phase::reading;
  w.since = now;
  w.shoots = false;
  w.read_early = false;
  const job reading{.attempt = w.job, .target = w.what.target};
  for (const auto& d : w.what.devices) {
    std::optional<duties::order> order;
    if (auto own = w.parts.find(d.name); own != w.parts.end() && own->second.proves) {
      own->second.outstanding = true;
      order =
          w.survey.await(d.name, has_several_levels(w) ? before_next_route(reading, w.what.devices, d.name) : reading);
    } else if (d.level != w.level && has_power_plugs(d)) {
      order = w.survey.read_ahead(d.name, reading);
    }
    if (order) out.emplace_back(std::move(*order));
  }
  take_readings(now, w, out);
}

void split_duties::take_readings(instant now, work& w, outputs& out) {
  const auto results = w.survey.take_results();
  if (results.empty()) return;
  TROUPE_ASSERT(w.at == phase::reading, "a reading was awaited in another phase");
  for (const auto& each : results) {
    record(w.parts.at(each.device), each.how);
    w.read_early = w.read_early || each.early;
    w.usual_reading = std::max(w.usual_reading, each.how.usual_reading);
  }
  if (!busy(w)) all_over(now, w, out);
}

void split_duties::record(part& p, const job_over& how) {
  p.outstanding = false;
  p.reached = how.reached;
  p.powered_on = how.opposite_state;
  p.proves = p.proves && how.proves;
  p.note = how.note;
}

// To keep the first turn, even a device that is usually slow gets only that long, if another level has answered.
std::optional<instant> split_duties::falls_back_at(const work& w) const {
  if (w.at != phase::reading || round_.turn != 0 || round_.fallback == duration{} || is_retry()) return std::nullopt;
  if (precedes_last_resort(w.what.devices, w.what.target, w.parts.begin()->first)) return std::nullopt;
  const auto has_answered = [&](const auto& d) { return d.level != w.level && w.survey.has_answer(d.name); };
  return std::ranges::any_of(w.what.devices, has_answered) ? std::optional(w.since + round_.fallback) : std::nullopt;
}

split_duties::work* split_duties::work_on(const node_name& target) {
  auto w = std::ranges::find(works_, target, [](const work& each) { return each.what.target; });
  return w == works_.end() ? nullptr : &*w;
}

// The only level is waited for, however long it takes. So are the levels before a last resort, and SBD, whose status
// waits for a pending message.
split_duties::outputs split_duties::fell_silent(instant now, const device_name& device, const job_silent& silent) {
  outputs out;
  auto* w = work_on(silent.what.target);
  const auto has_plugs = [&](const config::fence_device& d) { return d.name == device && has_power_plugs(d); };
  if (w == nullptr || !has_several_levels(*w) || std::ranges::none_of(w->what.devices, has_plugs)) return out;
  if (precedes_last_resort(w->what.devices, silent.what.target, device)) return out;
  w->survey.fell_silent(device, silent);
  take_readings(now, *w, out);
  return out;
}

void split_duties::order_all(instant now, work& w, aim what, phase at, outputs& out) {
  w.at = at;
  w.since = now;
  w.shoots = what == aim::off;
  for (auto& [name, p] : w.parts) {
    if (!p.proves) continue;
    p.outstanding = true;
    p.reached = false;
    out.emplace_back(duties::order{name, {w.job, what, w.what.target, false, retry_budget(now, w)}});
  }
}

split_duties::outputs split_duties::over(instant now, const device_name& device, const job_over& how) {
  outputs out;
  if (how.what.survey) {
    if (auto* w = work_on(how.what.target)) {
      w->survey.over(device, how);
      take_readings(now, *w, out);
    }
    return out;
  }
  for (auto* all : {&works_, &old_ones_}) {
    auto w = std::ranges::find(*all, how.what.attempt, &work::job);
    if (w == all->end() || !w->parts.contains(device)) continue;
    record(w->parts.at(device), how);
    auto has_it = [&](const config::fence_device& d) { return d.name == device && d.reboot; };
    if (how.what.what == aim::off && how.called && std::ranges::any_of(w->what.devices, has_it))
      gone_off_[w->what.target].insert(device);
    if (auto s = shots_.find(w->what.target); s != shots_.end() && how.what.what == aim::off && how.called)
      s->second.ended = now;
    if (busy(*w)) return out;
    if (all == &works_) {
      all_over(now, *w, out);
    } else {
      old_ones_.erase(w);
      tell_of_shots(now, out);
      restore(out);
    }
    return out;
  }
  return out;
}

void split_duties::all_over(instant now, work& w, outputs& out) {
  bool any = std::ranges::any_of(w.parts, [](const auto& each) { return each.second.proves; });
  bool reached =
      any && std::ranges::all_of(w.parts, [](const auto& each) { return each.second.reached || !each.second.proves; });
  bool several = std::ranges::count_if(w.parts, [](const auto& each) { return each.second.proves; }) > 1;
  auto was_read = [](const auto& each) { return each.second.reached || !each.second.proves || each.second.powered_on; };
  if (w.at == phase::reading) {
    w.reading = std::max(w.reading, now - w.since);
    w.readable = any && std::ranges::all_of(w.parts, was_read);
  }
  // Readings that did not begin together say nothing of one moment: several are read once more.
  bool is_outdated = w.at == phase::reading && w.read_early;
  if (reached && (several || is_outdated) && w.at != phase::confirming)
    return order_all(now, w, aim::confirm_off, phase::confirming, out);
  if (reached) {
    w.at = phase::proved;
    const bool powered_off_here = shots_.erase(w.what.target) > 0;
    out.emplace_back(duties::remark{false, fmt::format("{} fenced: power is off", w.what.target.text)});
    out.emplace_back(proved{round_.number, w.what.target, powered_off_here, w.level});
    return;
  }
  if (round_.only_reads) return take_level(now, w, out);
  if (any && w.at == phase::reading && w.readable) return wait_for_turn(now, w, out);
  for (const auto& [name, p] : w.parts) {
    if (p.reached) continue;
    failures_[name] = p.note;
    out.emplace_back(
        duties::remark{true, fmt::format("cannot fence {}: {}: {}", w.what.target.text, name.text, p.note)});
  }
  take_level(now, w, out);
}

turn_schedule split_duties::schedule() const {
  return {round_.turns_from.value_or(round_.shoot_from), std::max(off_at_least, round_.turn_lasts), round_.turn,
          round_.first_by_name, round_.fallback};
}

// The other half stops fencing when one of its nodes is off.
bool split_duties::takes_turns(const work& w) const {
  auto is_off = [&](const work& other) { return &other != &w && (other.at == phase::proved || other.vouched); };
  return !round_.retries_out_of_turn && std::ranges::none_of(works_, is_off);
}

// For how long the device may repeat a failed call of the present phase.
std::optional<duration> split_duties::retry_budget(instant now, const work& w) const {
  if (!takes_turns(w) || w.at != phase::off) return std::nullopt;
  const auto turns = schedule();
  if (w.held_until) return turns.start_window();
  if (is_retry()) return turns.window_end(now) - now;
  return std::clamp(first_turn(w) + (round_.turn == 0 ? round_.fallback : duration{}) + turns.start_window() - now,
                    duration{}, turns.start_window());
}

// It begins later than in the schedule if the round has begun late, or the target's daemon may be restarting.
instant split_duties::first_turn(const work& w) const {
  const auto from = std::max(round_.shoot_from, w.spared_until);
  return round_.turn == 0 ? from : from + round_.fallback + round_.turn * schedule().length;
}

// An `off` that starts later could land in the next turn. The usual reading fits if the time of an `off` was measured,
// because that includes one.
instant split_duties::first_window_end(const work& w) const {
  const auto turns = schedule();
  const auto readings = round_.is_measured ? std::ssize(works_) * w.usual_reading : duration{};
  return first_turn(w) + (round_.turn == 0 ? round_.fallback : duration{}) + turns.start_window() +
         (turns.length - round_.turn_lasts) + readings;
}

instant split_duties::may_shoot(const work& w) const {
  auto from = std::max(round_.shoot_from, w.spared_until);
  if (w.held_until && takes_turns(w)) return std::max(from, *w.held_until);
  if (is_retry() && takes_turns(w)) return std::max(from, schedule().next_turn(std::max(from, w.ready_at)));
  return first_turn(w);
}

// Each half has had its first turn by then. A restarted daemon counts from the last contact.
bool split_duties::spares_primary(instant now, const work& w) const {
  const auto turns = schedule();
  const auto since = round_.starts_late ? turns.origin : round_.shoot_from;
  const auto first_turns = turns.fallback + (last_turn(false) + 1) * turns.length;
  const auto has_primary = [](const work& each) { return each.what.holds_primary; };
  return takes_turns(w) && std::ranges::any_of(works_, has_primary) &&
         now >= since + std::max(serves_without_proof, first_turns);
}

const split_duties::work* split_duties::unread_beside(const work& w) const {
  auto other = std::ranges::find_if(works_, [&](const work& o) { return &o != &w && !o.readable && !o.vouched; });
  return other == works_.end() ? nullptr : &*other;
}

std::vector<node_name> split_duties::unproved() const {
  std::vector<node_name> out;
  for (bool readable : {false, true})
    for (const auto& w : works_)
      if (w.readable == readable && w.at != phase::proved && !w.vouched) out.push_back(w.what.target);
  return out;
}

std::string split_duties::wait_text(instant now, const work& w) const {
  return fmt::format("fencing of {0} starts in {2}s: {0} {1}", w.what.target.text,
                     round_.turn > 0 || is_retry() ? "has priority to fence first" : "may still respond",
                     std::chrono::ceil<std::chrono::seconds>(may_shoot(w) - now).count());
}

std::vector<std::string> split_duties::waits(instant now) const {
  std::vector<std::string> out;
  for (const auto& w : works_)
    if (w.at != phase::proved && w.what.holds_primary && spares_primary(now, w))
      out.push_back(fmt::format("not fencing {0}: it holds a primary, which may have accepted writes since the last "
                                "contact. If {0} does not serve, power it off",
                                w.what.target.text));
    else if ((w.at == phase::waiting || w.at == phase::reading) && !round_.only_reads && now < may_shoot(w))
      out.push_back(wait_text(now, w));
    else if (const auto* other = unread_beside(w); other != nullptr && w.at == phase::waiting)
      out.push_back(fmt::format("not fencing {} until the power state of {} can be read: quorum needs both fenced",
                                w.what.target.text, other->what.target.text));
  return out;
}

// This half does not know the other half's turns, and the devices of both have probably returned together. The other
// half notices that within its longest pause, and may then wait for three turns and need the fourth. If neither half
// knows the turns, the second by name waits twice as long.
void split_duties::wait_out_other_half(instant now, work& w) const {
  if (!std::exchange(w.was_unreadable, false) || round_.turns_from) return;
  const auto turns = schedule();
  w.held_until =
      now + (round_.first_by_name ? 1 : 2) * (longest_split_pause + turns.fallback + turns.period() + 2 * turns.length);
}

void split_duties::note_readiness(instant now, work& w) {
  w.ready_at = now;
  if (takes_turns(w) && now > first_window_end(w)) missed_turn_ = true;
}

// It may lose its power meanwhile. No reading begins that would make us miss our turn.
void split_duties::wait_for_turn(instant now, work& w, outputs& out) {
  w.at = phase::waiting;
  w.again_at = instant::max();
  note_readiness(now, w);
  wait_out_other_half(now, w);
  if ((round_.turn > 0 || is_retry()) && now + read_again + 2 * w.reading < may_shoot(w)) {
    w.again_at = now + read_again;
    out.emplace_back(duties::remark{false, wait_text(now, w)});
  }
  shoot(now, w, out);
}

bool split_duties::has_synced(instant at) const {
  return !round_.needs_sync || (sync_ && sync_->ended && at <= *sync_->ended + sync_counts_for);
}

// The `off`, or the sync before it. A slow disk begins early, so that it does not miss every turn.
instant split_duties::next_step(const work& w, instant off_at) const {
  if (unread_beside(w) != nullptr) return instant::max();
  if (has_synced(off_at)) return off_at;
  if (sync_ && !sync_->ended) return instant::max();
  return off_at - sync_margin - (sync_ ? *sync_->ended - sync_->began : duration{});
}

split_duties::outputs split_duties::synced(instant now) {
  TROUPE_ASSERT(sync_ && !sync_->ended, "a sync ends once");
  sync_->ended = now;
  outputs out;
  for (auto& w : works_)
    if (w.at == phase::waiting) wait_for_turn(now, w, out);
  return out;
}

void split_duties::shoot(instant now, work& w, outputs& out) {
  note_readiness(now, w);
  const auto off_at = std::max(now, may_shoot(w));
  if (now < next_step(w, off_at)) return;
  if (now == off_at && spares_primary(now, w)) return pause(now, w, true, out); // it may still lose its power
  if (!has_synced(off_at)) {
    sync_ = journal_sync{now};
    out.emplace_back(sync_journal{});
    return;
  }
  out.emplace_back(duties::remark{
      true, fmt::format("fencing of {} started: half of the voters are unreachable", w.what.target.text)});
  shots_[w.what.target].margin = round_.late_margin;
  w.survey.forget_answers();
  order_all(now, w, aim::off, phase::off, out);
}

split_duties::outputs split_duties::tick(instant now) {
  outputs out;
  for (auto& w : works_) {
    if (auto due = falls_back_at(w); due && now >= *due) {
      w.survey.stop_waiting(fmt::format("cannot read the power state: no answer within {}s",
                                        std::chrono::floor<std::chrono::seconds>(round_.fallback).count()));
      take_readings(now, w, out);
    }
    if (w.at == phase::waiting) shoot(now, w, out);
    if (w.at == phase::waiting && now >= w.again_at) read_power(now, w, out);
    if (w.at == phase::pausing && now >= w.again_at) take_level(now, w, out);
  }
  give_up_if_due(now, out);
  tell_of_shots(now, out);
  return out;
}

std::optional<instant> split_duties::next_deadline() const {
  std::optional<instant> at;
  if (failed_at_ && !given_up_) at = *failed_at_ + round_.serves_for;
  for (const auto& w : works_) {
    if (auto due = falls_back_at(w)) at = std::min(at.value_or(*due), *due);
    if (w.at != phase::waiting && w.at != phase::pausing) continue;
    auto due = w.at == phase::waiting ? std::min(next_step(w, may_shoot(w)), w.again_at) : w.again_at;
    if (due == instant::max()) continue;
    at = at ? std::min(*at, due) : due;
  }
  for (const auto& [target, s] : shots_)
    if (s.tell_at) at = std::min(at.value_or(*s.tell_at), *s.tell_at);
  return at;
}

void split_duties::spare_until(const node_name& target, instant until) {
  for (auto& w : works_)
    if (w.what.target == target) w.spared_until = std::max(w.spared_until, until);
}

bool split_duties::give_up_turn() {
  const auto last = last_turn(round_.first_by_name);
  if (round_.number == 0 || round_.turn >= last) return false;
  round_.turn = last;
  for (auto& w : works_) // the target may lose its power during the longer wait
    if (w.at == phase::waiting) w.again_at = std::min(w.again_at, w.ready_at + read_again);
  return true;
}

void split_duties::vouched_for(const node_name& target) {
  for (auto& w : works_)
    if (w.what.target == target) w.vouched = true;
}

} // namespace troupe::fencing

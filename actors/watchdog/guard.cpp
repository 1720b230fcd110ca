#include "actors/watchdog/guard.hpp"

#include "actors/cluster/followed_rows.hpp"
#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::watchdog {

static constexpr duration feed_unstoppable_every = std::chrono::milliseconds{500}; // its timeout may be only 1 s

// --- the state ---

void guard::row(const cluster::row_change<cluster::holder_key>& c) {
  if (c.key.node != self_) return;
  news_ = true;
  if (c.now)
    holders_[c.key] = c.now->value.definition;
  else
    holders_.erase(c.key);
  if (!c.now || std::holds_alternative<cluster::running>(c.now->value.now))
    incoming_.erase(c.key);
  else if (cluster::arrives(c.now->value) && !bugs_.ignores_migration)
    incoming_.insert(c.key);
}

void guard::row(const cluster::row_change<cluster::definition_key>& c) {
  bool accepts = c.now && c.now->value.accepts.contains(config::proof_kind::watchdog);
  accepts ? void(accepting_.insert(c.key)) : void(accepting_.erase(c.key));
}

void guard::row(const cluster::row_change<cluster::member_key>& c) {
  if (c.key.node == self_) boot_ = c.now ? c.now->value.boot : log_index{};
}

void guard::row(const cluster::row_change<cluster::configuration_key>& c) {
  if (c.now) timers_ = conf::timers_of(c.now->value.value);
}

void guard::row(const cluster::row_change<cluster::charter_key>& c) {
  if (!c.now) return;
  const auto& voters = c.now->value.voters;
  bool needed = voters.size() <= 2 && std::ranges::count(voters, self_, &voter::node) > 0 && !bugs_.ignores_voters;
  if (std::exchange(needed_for_quorum_, needed) != needed) news_ = true;
}

guard::outputs guard::whole(instant now, const cluster::state& s) {
  holders_.clear();
  accepting_.clear();
  cluster::for_each_followed_row(s, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  std::erase_if(incoming_, [this](const auto& key) { return !holders_.contains(key); });
  seen_ = s.index();
  return consider(now);
}

guard::outputs guard::changed(instant now, const cluster::delta& d) {
  cluster::for_each_followed_row(d, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  seen_ = d.at;
  return consider(now);
}

std::set<guard::instance> guard::held() const {
  std::set<instance> out;
  for (const auto& [key, defined_at] : holders_)
    if (key.boot == boot_ && accepting_.contains({key.resource, defined_at})) out.emplace(key.resource, key.ordinal);
  return out;
}

// --- the device and the lease ---

guard::outputs guard::session_is(instant now, session_id session) {
  if (session != session_) {
    gone_ = withdrawing_ = false;
    lease_ = lease::none; // the join has ended it
  }
  session_ = session;
  renew_at_ = now;
  return consider(now);
}

bool guard::wants_armed() const {
  return follows() && !gone_ && (!leaving_ || lease_ == lease::active) && !held().empty();
}

bool guard::feeds_by_timer() const {
  return device_ == device::unstoppable || (device_ == device::armed && !wants_lease() && lease_ != lease::active);
}

std::chrono::milliseconds guard::lease_time() const {
  auto margin = timers_.lease_lasts - 2 * timers_.watchdog;
  return std::chrono::ceil<std::chrono::milliseconds>((bugs_.ignores_close ? 1 : 2) * timeout_ + margin);
}

guard::outputs guard::consider(instant now) {
  outputs out;
  if (!follows()) return out;
  if (!wants_armed()) {
    if (device_ == device::armed || device_ == device::unknown) {
      device_ = device::idle;
      out.emplace_back(disarm{});
    }
  } else if (device_ == device::armed) {
    keep_lease(now, out);
  } else if (device_ != device::arming && now >= arm_at_) {
    device_ = device::arming;
    out.emplace_back(arm{std::chrono::ceil<std::chrono::seconds>(timers_.watchdog)});
  }
  if (feeds_by_timer() && now >= feed_at_) {
    feed_at_ = now + (device_ == device::armed ? pace_ : feed_unstoppable_every);
    out.emplace_back(feed{});
  }
  return out;
}

void guard::keep_lease(instant now, outputs& out) {
  if (!has_to_renew()) return;
  if (news_) renew_at_ = std::min(renew_at_, last_asked_ + timers_.tick);
  if (!asked_ && now >= renew_at_) {
    news_ = false;
    asked_ = last_asked_ = now;
    fresh_ = timers_.lease_fresh;
    withdrawing_ = !wants_lease();
    if (!withdrawing_) lease_ = lease::active;
    out.emplace_back(renew{{self_, session_, withdrawing_ ? log_index{} : seen_, lease_time()}});
  }
  if (asked_ && now >= *asked_ + timers_.lease_fresh && now >= look_at_) {
    look_at_ = now + timers_.lease_fresh / 4;
    out.emplace_back(look{});
  }
}

guard::outputs guard::armed(instant now, std::optional<std::chrono::seconds> timeout) {
  if (!timeout) {
    device_ = device::idle;
    arm_at_ = now + arm_again;
    return {disarm{}}; // opening the device has started it
  }
  TROUPE_ASSERT(timeout->count() > 0 && *timeout <= max_timeout, "the device's timeout fits into a lease");
  device_ = device::armed;
  timeout_ = *timeout;
  pace_ = std::min(timers_.lease_fresh, duration{timeout_} / 3);
  renew_at_ = now;
  feed_at_ = now + pace_;
  return consider(now);
}

void guard::cannot_disarm(instant now) {
  TROUPE_ASSERT(device_ == device::idle, "only a disarm can fail");
  if (bugs_.ignores_nowayout) return;
  device_ = device::unstoppable;
  feed_at_ = now + feed_unstoppable_every;
}

guard::outputs guard::renewed(instant now, bool taken) {
  outputs out;
  if (!asked_) return out;
  auto since = *std::exchange(asked_, std::nullopt);
  if (taken && withdrawing_) lease_ = lease::withdrawn;
  bool in_time = taken && now <= since + fresh_;
  if (device_ == device::armed && in_time) out.emplace_back(feed{});
  // A refusal means that another session is about to come.
  auto pace = std::min(fresh_, pace_);
  renew_at_ = in_time ? since + pace : now + (taken ? duration{} : pace / 2);
  auto more = consider(now);
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

guard::outputs guard::stopped(instant now, const std::set<instance>& by_itself) {
  auto all = held();
  // A stop on the target of a live migration proves nothing: the resource can land afterwards.
  bool may_land =
      std::ranges::any_of(incoming_, [&](const auto& key) { return all.contains({key.resource, key.ordinal}); });
  gone_ = gone_ || (!may_land && std::ranges::includes(by_itself, all));
  return consider(now);
}

guard::outputs guard::let_go() {
  gone_ = true;
  if (device_ != device::armed) return {};
  device_ = device::idle;
  return {disarm{}};
}

guard::outputs guard::let_go_if_unleased() {
  return lease_ == lease::active ? outputs{} : let_go();
}

guard::outputs guard::withdraw_lease(instant now) {
  if (bugs_.keeps_lease) return let_go();
  if (!std::exchange(leaving_, true)) renew_at_ = now;
  news_ = news_ || (asked_ && !withdrawing_);
  return consider(now);
}

guard::outputs guard::tick(instant now) {
  return consider(now);
}

std::optional<instant> guard::next_deadline() const {
  auto due = lease_deadline();
  if (feeds_by_timer()) due = std::min(due.value_or(feed_at_), feed_at_);
  return due;
}

std::optional<instant> guard::lease_deadline() const {
  if (!wants_armed()) return std::nullopt;
  if (device_ != device::armed) return device_ == device::arming ? std::nullopt : std::optional(arm_at_);
  if (!has_to_renew()) return std::nullopt;
  if (!asked_) return news_ ? std::min(renew_at_, last_asked_ + timers_.tick) : renew_at_;
  return std::max(*asked_ + timers_.lease_fresh, look_at_);
}

} // namespace troupe::watchdog

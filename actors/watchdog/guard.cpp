#include "actors/watchdog/guard.hpp"

#include <algorithm>

namespace troupe::watchdog {

// --- the state ---

void guard::row(const cluster::row_change<cluster::holder_key>& c) {
  if (c.key.node != self_) return;
  news_ = true;
  if (c.now)
    holders_[c.key] = c.now->value.definition;
  else
    holders_.erase(c.key);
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
  if (c.now) level_ = c.now->value.level;
}

guard::outputs guard::whole(instant now, const cluster::state& s) {
  holders_.clear();
  accepting_.clear();
  s.for_each([this](const auto& key, const auto& entry) {
    using key_type = std::remove_cvref_t<decltype(key)>;
    row(cluster::row_change<key_type>{key, entry});
  });
  seen_ = s.index();
  return consider(now);
}

guard::outputs guard::changed(instant now, const cluster::delta& d) {
  for (const auto& one : d.changes) std::visit([this](const auto& each) { row(each); }, one);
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
  if (session != session_) gone_ = false;
  session_ = session;
  renew_at_ = now;
  return consider(now);
}

guard::outputs guard::consider(instant now) {
  outputs out;
  if (!follows() || level_ < level_of_kinds) return out;
  bool wanted = !gone_ && !held().empty();
  if (!wanted && (device_ == device::armed || device_ == device::unknown)) {
    device_ = device::idle;
    out.emplace_back(disarm{});
  }
  if (!wanted) return out;
  if (device_ != device::armed) {
    if (device_ == device::arming || now < arm_at_) return out;
    device_ = device::arming;
    out.emplace_back(arm{std::chrono::ceil<std::chrono::seconds>(timers_.watchdog)});
    return out;
  }
  if (news_) renew_at_ = std::min(renew_at_, last_asked_ + timers_.tick);
  if (!asked_ && now >= renew_at_) {
    news_ = false;
    asked_ = last_asked_ = now;
    fresh_ = timers_.lease_fresh;
    auto lasts = timeout_ + timers_.lease_lasts - timers_.watchdog;
    out.emplace_back(renew{{self_, session_, seen_, std::chrono::ceil<std::chrono::milliseconds>(lasts)}});
  }
  if (asked_ && now >= *asked_ + timers_.lease_fresh && now >= look_at_) {
    look_at_ = now + timers_.lease_fresh / 4;
    out.emplace_back(look{});
  }
  return out;
}

guard::outputs guard::armed(instant now, std::optional<std::chrono::seconds> timeout) {
  device_ = timeout ? device::armed : device::idle;
  timeout_ = timeout.value_or(std::chrono::seconds{});
  pace_ = timers_.lease_fresh;
  if (!timeout) arm_at_ = now + arm_again;
  renew_at_ = now;
  return consider(now);
}

guard::outputs guard::renewed(instant now, bool taken) {
  outputs out;
  if (!asked_) return out;
  auto since = *std::exchange(asked_, std::nullopt);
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
  gone_ = gone_ || std::ranges::includes(by_itself, all);
  return consider(now);
}

guard::outputs guard::let_go() {
  gone_ = true;
  if (device_ != device::armed) return {};
  device_ = device::idle;
  return {disarm{}};
}

guard::outputs guard::tick(instant now) {
  return consider(now);
}

std::optional<instant> guard::next_deadline() const {
  if (!follows() || gone_ || held().empty()) return std::nullopt;
  if (device_ != device::armed) return device_ == device::arming ? std::nullopt : std::optional(arm_at_);
  if (!asked_) return news_ ? std::min(renew_at_, last_asked_ + timers_.tick) : renew_at_;
  return std::max(*asked_ + timers_.lease_fresh, look_at_);
}

} // namespace troupe::watchdog
